// SPDX-License-Identifier: Apache-2.0
// A change of type gives a column a new member, such as `room_2` for `room`.  People know only the
// column, so histories and earlier days show the values of all its members under the newest one.
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

class Columns {
  public:
    /// `entry` is a member of `collections` in a contract token.  Any JSON is accepted.
    explicit Columns(const base::Json& entry = {});

    /// Returns the names under which the column was stored before it got this member, the newest
    /// first.  The names in its own `was` are not among them.
    [[nodiscard]] std::vector<std::string> earlier_names(const std::string& member) const;
    /// Returns the newest member of a column that has had several.  Other names stay.
    [[nodiscard]] std::string present_name(const std::string& stored) const;
    /// Returns the member that is giving way to this one, or an empty text.
    [[nodiscard]] std::string find_replaced(const std::string& member) const;
    /// Keeps only the newest member of each column that the record has, under its present name.
    [[nodiscard]] base::Json join(base::Json record) const;
    /// Joins `before`, `after`, `changed` and `erased` of an item of the change log.  Adds
    /// `converted`, the columns whose value has moved to their present member.
    [[nodiscard]] base::Json join_change(base::Json change) const;

  private:
    struct Column {
        std::vector<std::string> earlier;
        std::vector<std::string> all;  // the first one in a record counts
        bool is_removed = false;

        /// Returns an empty text if the record has none of the names.
        [[nodiscard]] std::string find_stored_name(const base::Json& record) const;
    };
    std::map<std::string, Column> columns_;        // those with earlier names
    std::map<std::string, std::string> replaced_;  // by successor
};

/// Returns a value of an earlier type as the present one spells it: `12,5` becomes `12.50`. Returns
/// nullopt if the type is a number, a date or a truth value, and the value is not clearly one.
std::optional<base::Json> read_in_type(const base::Json& value, const MemberType& type);

}  // namespace registers
