// SPDX-License-Identifier: Apache-2.0
// What a node says while its last block is ahead of its clock.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "api/request.hpp"
#include "engine/view.hpp"

namespace api {

/// Says how far the block is ahead, and what to do.  Requires: Pause::clock_behind applies.
std::string describe_future_block(const engine::View& view);

/// The times of blocks never decrease, so such a block can make a new transaction count as expired.
/// Returns the error of that rule with its cause, or nullopt if the token is not affected.
std::optional<Response> refuse_for_future_block(std::string_view token, const engine::View& view);

}  // namespace api
