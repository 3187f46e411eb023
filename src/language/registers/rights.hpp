// SPDX-License-Identifier: Apache-2.0
// The rights of a table.  The generated actions enforce the writing rights, and each node those for
// reading.
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "registers/condition.hpp"
#include "registers/labels.hpp"

namespace registers {

/// A `read` or an `update`.  Rights add up.
struct ColumnRight {
    std::vector<std::string> roles = {};  // one suffices; only a writing right can have none
    /// Present names, or nullopt for all.  While a type changes, both members are listed.
    std::optional<std::vector<std::string>> columns = {};
    Conditions where = {};
    /// The source of the condition.  That of a writing right can be more than a view can say, and
    /// then `where` is empty.
    std::string condition = {};
    bool needs_reason = false;
    bool needs_own_key = false;
    bool is_without_history = false;  // a `read` opens only the values that a record has now

    /// `column` is a present name.  An `update` never covers a column with steps, whatever this
    /// returns.
    [[nodiscard]] bool covers(const std::string& column) const;
    [[nodiscard]] bool is_held_with(const std::vector<std::string>& wallet_roles) const;
    bool operator==(const ColumnRight&) const = default;
};

struct StepRight {
    std::string column;
    std::vector<std::string> from;
    std::string to;
    std::string name;   // of its button; it may be empty
    ColumnRight right;  // without columns
    Labels labels = {};

    bool operator==(const StepRight&) const = default;
};

/// A column with steps.
struct StateColumn {
    std::string first;                  // of a new record, and of one that lacks the column
    std::vector<std::string> creators;  // the roles that may create a record in any state

    bool operator==(const StateColumn&) const = default;
};

struct Rights {
    bool is_declared = false;  // also if all of them are malformed
    std::vector<ColumnRight> reads = {};
    std::vector<ColumnRight> updates = {};
    std::vector<StepRight> steps = {};
    std::map<std::string, StateColumn> states = {};  // by column
    /// The columns that `read` rights test from another record.
    std::vector<std::string> reached = {};
    /// If the records are certificates with `read` rights: the table whose key is in their column
    /// `record`.  The paths of these rights begin with that column.
    std::string certified = {};

    /// Returns false if the roles and the condition of the action `update` say everything.
    [[nodiscard]] bool divides_update() const { return !updates.empty() || !steps.empty(); }
    bool operator==(const Rights&) const = default;
};

}  // namespace registers
