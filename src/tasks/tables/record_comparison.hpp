// SPDX-License-Identifier: Apache-2.0
// Compares rows with records.  Private values are in plain where they are known, and digests
// otherwise.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"

namespace tables {

/// Returns the values of an action as a record would have them: its arguments, or the members of
/// its only argument.
base::Json values_of_action(base::Json action);

/// Returns a string itself, and JSON for any other value.
std::string write_cell(const base::Json& value);

/// Returns true if one of the values is the key, or a part of it between slashes or in a JSON list.
bool is_key_from_values(const std::string& key, const base::Json& values);

/// Returns true if each value is the record's member of the same name.  Without such a member, it
/// must be in the key or be the whole record.
bool has_values(const std::string& key, const base::Json& record, const base::Json& values);

/// Returns true if `after` has a value where `before` has an erased one, at any depth.
bool restores_erased_value(const base::Json& before, const base::Json& after);

/// A value that does not exist is null.
struct ValueChange {
    std::string member;  // empty: the whole record
    base::Json before;
    base::Json after;
};

struct RecordDifference {
    std::vector<ValueChange> changes;
    std::string members;      // a list for the user; empty if the records are equal
    bool is_certain = false;  // false if only values differ that the user cannot read
};
/// Ignores the members that say who changed the record and when, unless `values` has them.
RecordDifference compare_records(const base::Json& before, const base::Json& after,
                                 const base::Json& values);

}  // namespace tables
