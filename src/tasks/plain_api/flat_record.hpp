// SPDX-License-Identifier: Apache-2.0
// A flat record has one member for each column, with private and derived values in place.  A column
// without a value is null.  If it is not merely empty, `_missing` has the cause.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/lists/rows.hpp"
#include "plain_api/catalog.hpp"
#include "registers/cell.hpp"

namespace plain_api {

inline constexpr const char* kKeyMember = "_key";
inline constexpr const char* kMissingMember = "_missing";
/// It has the columns whose values a sign-off of the record does not cover.
inline constexpr const char* kUnsignedMember = "_unsigned";

/// A later version of its contract can give a signed record a value.
inline bool may_have_unsigned_columns(const Table& table) {
    return !table.sign_offs.empty() && !table.lineage.defaults.empty();
}
inline constexpr const char* kReasonMember = "_reason";  // only in a request

base::Json flatten(const Table& table, const client::ListedRecord& record);

/// Returns nullopt if nothing is missing in this column.
std::optional<registers::Cause> find_missing_cause(const base::Json& flat,
                                                   const std::string& column);
/// Returns the revision in quotes, or an empty text if the record has none.
std::string make_entity_tag(const base::Json& flat);

/// The columns follow from the contract alone, so they do not change with the rows or the rights.
std::vector<std::string> list_csv_columns(const Table& table);
/// A missing value becomes its cause, such as `#withheld`.
std::string write_csv_row(const base::Json& flat, const std::vector<std::string>& columns);

}  // namespace plain_api
