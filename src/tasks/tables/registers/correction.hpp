// SPDX-License-Identifier: Apache-2.0
// A generated `update` takes the whole record and its revision, but people give only what changes.
// `import` and `submit` take the rest from the record, in the current form that lists give.
#pragma once
#include <expected>
#include <map>
#include <set>
#include <string>

#include "client/argument_fields.hpp"
#include "client/records.hpp"

namespace tables {

/// Returns the fields of a generated `update`, of which only the key is required.  Returns the
/// fields of any other action as they are.
client::ArgumentFields require_only_key(const client::ArgumentFields& fields);

/// Returns those of the selected keys that have a record.
std::map<std::string, client::ListedRecord> read_records_by_key(client::RecordReader& reader,
                                                                client::RecordSelection selection);

/// Returns the record as `make_correction` takes it.  A private value is in plain, a digest if the
/// reader cannot show it, or `[]` if it was erased.  A record with restricted values also gets
/// the member `@readers`, which has their readers by member.
base::Json describe_current_record(const client::ListedRecord& record);

/// Returns null if the cell of the field was empty.  For a private field, such a cell has become
/// `[]`, which must not erase anything.
const base::Json* find_given_value(const client::ArgumentField& field, const base::Json& given);

struct Correction {
    base::Json action;
    base::Json after;  // the record as the action would leave it, but with the old revision
};

/// Makes an action of `update` that writes the values in `given` to the record `current`.  The
/// fields in `blank` are removed, unless they are private or have a default.  `emptied` has the
/// private ones that are removed.  A revision in `given` remains.  A new private value gets the
/// readers of the old one.  If a member that names a reader changes, all private values are
/// submitted again instead.  The error names the field.
std::expected<Correction, std::string> make_correction(const client::ArgumentFields& update,
                                                       const base::Json& current,
                                                       const base::Json& given,
                                                       const std::set<std::string>& blank,
                                                       const std::set<std::string>& emptied = {});

/// Removes a field from an action, and the objects that become empty.
void erase_field(const client::ArgumentField& field, base::Json& action);

/// Gives the private values of a correction the readers of those that they replace.
void keep_readers(const client::ArgumentFields& update, const base::Json& current,
                  base::Json& action);

}  // namespace tables
