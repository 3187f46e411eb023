// SPDX-License-Identifier: Apache-2.0
// Small functions for the vectors.
#pragma once
#include "network.hpp"

namespace oisc {
struct Image;
}

namespace vectors {

/// Returns the payload of a function without arguments and roles, with the collections notes and
/// things.
Json function_of(const char* name, const oisc::Image& image, std::int64_t gas_max = 100'000);
/// The function `burn` runs until its gas is used up.
Json endless_function(std::int64_t gas_max);
/// The function `trap` reads an unknown port.
Json trapping_function();

void add_chains_at_limits(VectorFiles& out);

}  // namespace vectors
