// SPDX-License-Identifier: Apache-2.0
// Says what one wallet may read on this node and write, so that no client works that out again.
#pragma once
#include <optional>
#include <string>

#include "api/endpoints.hpp"
#include "registers/rights.hpp"

namespace api {

Outcome get_rights(const NodeRequest& request);
/// Returns the right to call the generated `create`, or nullopt if the table has none at present.
std::optional<registers::ColumnRight> find_create_right(const engine::View& view,
                                                        const std::string& collection);

}  // namespace api
