// SPDX-License-Identifier: Apache-2.0
// What a statement takes from all versions of a description (SPEC 15, Columns and totals).
//
// A verifier has no sources, and its workbook must never change.  So it does not use the lineage
// and the columns that a node derives, and reads these parts of a description as SPEC says.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"

namespace statements {

class Versions {
  public:
    /// Takes the next description, with the height of its registration.
    void add(std::int64_t height, const base::Json& declaration);

    /// Returns the newest member of the column that has had this name.
    [[nodiscard]] std::string find_column(std::string name) const;
    /// Returns `room` for the member `room_2` that has replaced it.  Other names stay.
    [[nodiscard]] std::string name_column(const std::string& member) const;
    [[nodiscard]] bool has_former_names() const { return !successors_.empty(); }
    /// Moves the values of former members to their columns, if those are empty.
    [[nodiscard]] base::Json join_columns(const base::Json& record) const;
    /// Returns true if a write in this block has not computed all present formulas.
    [[nodiscard]] bool is_outdated(std::int64_t height) const;
    /// These two are about the newest description.
    [[nodiscard]] bool has_formula(const std::string& member) const;
    [[nodiscard]] std::int64_t count_derived() const { return derived_count_; }
    /// Those of the running numbers, the newest first.
    [[nodiscard]] const std::vector<std::string>& patterns() const { return patterns_; }

  private:
    std::map<std::string, std::string> successors_;
    /// The height since which each member has had its formula.
    std::map<std::pair<std::string, std::string>, std::int64_t> formulas_;
    std::vector<std::string> patterns_;
    std::int64_t derived_count_ = 0;
};

/// Returns the description of a collection in the record of a contract, or null.
const base::Json* find_declaration(const base::Json& contract, const std::string& collection);

/// Returns true for an absent member, and for `[]`.
bool is_empty_cell(const base::Json* cell);

}  // namespace statements
