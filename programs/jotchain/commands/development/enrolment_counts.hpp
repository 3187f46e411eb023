// SPDX-License-Identifier: Apache-2.0
// contracts/campus.jot counts the enrolments of each id, so that no student inherits those of
// another.  Its earlier versions did not, and a contract cannot list records.
#pragma once
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"

namespace programs {

/// Whether the function with this payload gives wrong results until the counts are right.
bool needs_enrolment_counts(const base::Json& payload);

/// Returns an action for each id whose count is wrong, or none if the network keeps no counts.  The
/// contract refuses such an action if the count has changed since.  Throws as client::Node does.
std::vector<base::Json> list_count_corrections(const client::Node& node);

}  // namespace programs
