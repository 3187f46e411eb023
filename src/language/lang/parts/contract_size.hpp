// SPDX-License-Identifier: Apache-2.0
// How near a compiled contract is to its limits.
#pragma once
#include <cstddef>
#include <string_view>

#include "lang/compiler.hpp"

namespace lang {

// A transaction of 64 KiB encodes an action twice.  The signatures take more space with a larger
// key.
inline constexpr std::size_t kActionBytesWithAnyKey = 35'300;
inline constexpr std::size_t kActionBytesMax = 36'200;

std::size_t measure_largest_action(const Contract& contract);

/// Returns the thousandths that the contract uses of its nearest limit: that of the description,
/// of the source, or of the number of actions.  Requires: it has no parts.
std::size_t measure_usage(const Contract& contract, std::string_view source);

}  // namespace lang
