// SPDX-License-Identifier: Apache-2.0
// The web application adds a role or a column to a right that says the same, so rights are compared
// role by role, and not as statements.
#pragma once
#include <cstddef>
#include <expected>
#include <vector>

#include "design/rights/right_list.hpp"

namespace design {

/// The rights of one table in three sources.
struct RightVersions {
    RightList earlier;  // the template from which the register began
    RightList present;
    RightList next;  // the new template
};

/// Returns `next` with the rights that `present` has beyond `earlier`.  A column that a right has
/// gained also goes to the rights that take its place.  The error has the statements of `earlier`
/// of which `present` lacks a part.
std::expected<RightList, std::vector<std::size_t>> carry_added_rights(const RightVersions& rights);

}  // namespace design
