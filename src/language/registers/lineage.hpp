// SPDX-License-Identifier: Apache-2.0
// How the newest version of a table reads the records that earlier ones have written.
//
// A *member* is a name in a stored record.  A rename gives a member another name, and a change of
// type gives a *column* a new member, such as `room_2` for `room`.  People know only the column,
// which has the name of its newest member.  Removed columns have earlier names too, so a lineage
// belongs to the table.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/json.hpp"

namespace registers {

struct Lineage {
    /// By member, the newest first.
    std::map<std::string, std::vector<std::string>> former_names = {};
    /// By column: the names under which it was stored before it got its present member, the newest
    /// first.  The former names of that member are not among them.
    std::map<std::string, std::vector<std::string>> predecessors = {};
    std::map<std::string, std::string> replaced = {};  // by column: the member that is giving way
    std::vector<std::string> removed = {};
    /// What a stored record shows if it lacks a member.
    std::map<std::string, base::Json> defaults = {};

    /// Returns the names under which a member can be stored.  The first one in a record counts.
    [[nodiscard]] std::vector<std::string> stored_names(const std::string& member) const;
    /// Returns the stored names of all members of a column.  The first one in a record counts.
    [[nodiscard]] std::vector<std::string> list_all_names(const std::string& column) const;
    /// Returns the columns that have had another name or type, in the order of their names.
    [[nodiscard]] std::vector<std::string> list_changed_columns() const;
    /// Returns the name that a member has now, if this is a former one.
    [[nodiscard]] std::string current_name(const std::string& name) const;
    /// Returns the column that is or was stored under this name.
    [[nodiscard]] std::string find_column(const std::string& stored) const;
    [[nodiscard]] std::vector<std::string> list_former_names(const std::string& member) const;
    [[nodiscard]] std::vector<std::string> list_predecessors(const std::string& column) const;
    /// Returns the member whose values are being converted into this column, or an empty text.
    [[nodiscard]] std::string find_replaced(const std::string& column) const;
    /// Returns the column into which this member is being converted, or an empty text.
    [[nodiscard]] std::string find_successor(const std::string& member) const;
    [[nodiscard]] bool is_removed(const std::string& member) const;

    /// Returns a stored record as the newest version of its contract reads it.
    [[nodiscard]] base::Json current_form(base::Json record) const;
    /// Keeps only the newest member of each column that the record has, under its present name.
    [[nodiscard]] base::Json join(base::Json record) const;
    /// Joins `before`, `after`, `changed` and `erased` of an item of the change log.  Adds
    /// `converted`, the columns whose value has moved to their present member.
    [[nodiscard]] base::Json join_change(base::Json change) const;

    bool operator==(const Lineage&) const = default;
};

}  // namespace registers
