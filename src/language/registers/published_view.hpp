// SPDX-License-Identifier: Apache-2.0
// A view that a node may show to anybody, once a manager has switched it on.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "registers/condition.hpp"

namespace registers {

/// A column of one table.
struct TableColumn {
    std::string collection;
    std::string name;
};

struct PublishedView {
    std::string collection = {};
    std::string name = {};
    std::vector<std::string> columns = {};  // each can be a path, such as `holder.name`
    Conditions where = {};
    std::string sort = {};                          // one of the columns, possibly after a `-`
    std::vector<std::string> private_columns = {};  // of `columns`
    bool has_private_condition = false;
    std::set<std::string> derived = {};  // those of its columns and conditions
    // The stored columns that these two need, also through derived ones.
    std::set<std::string> shown_inputs = {};
    std::set<std::string> tested_inputs = {};  // the references that begin paths are among them
    /// The rests of the paths: for each of these references a view of its target, with the name of
    /// the reference and without conditions.
    std::vector<PublishedView> linked = {};

    /// Returns the conditions on derived columns, or the others.
    [[nodiscard]] Conditions list_conditions(bool of_derived) const;
    /// Returns the references that lead to one of `columns`, and then the column itself.
    [[nodiscard]] std::vector<TableColumn> list_steps(const std::string& column) const;
    /// Whether it shows or tests a private column of its own collection.
    [[nodiscard]] bool reads_private() const;
    bool operator==(const PublishedView&) const = default;
};

}  // namespace registers
