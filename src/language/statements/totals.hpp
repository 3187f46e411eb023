// SPDX-License-Identifier: Apache-2.0
// The exact sums of the members that are numbers (SPEC 15, What a statement shows).
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "statements/replay.hpp"
#include "statements/scope.hpp"

namespace statements {

struct Total {
    std::string member;
    std::string sum;           // with the decimals of the member; empty if cells are missing
    std::int64_t missing = 0;  // cells
    std::string column = {};   // its name for people
};

/// Returns them in the order of the names of their members.
std::vector<Total> add_up(const Scope& scope, const Rows& rows);

}  // namespace statements
