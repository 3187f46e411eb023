// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"

namespace programs {

/// Two versions of a record, as `jotchain history` and `jotchain submit --dry-run` show them.
struct RecordChange {
    std::optional<base::Json> before = {};  // nullopt: the record does not exist
    std::optional<base::Json> after = {};
    /// Members that differ in the ledger, although both values may look the same to this user.
    std::vector<std::string> changed = {};

    /// Returns `created`, `changed` or `deleted`.
    [[nodiscard]] const char* verb() const;
    /// Prints an indented line for each member that has changed.
    void print_members() const;
};

}  // namespace programs
