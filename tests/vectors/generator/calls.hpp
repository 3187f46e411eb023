// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "contract/moves_fixture.hpp"
#include "vectors.hpp"

namespace vectors {

/// Returns the payload of a function `f` with this image.  `cells` is 0 for as many as the image
/// has.
Json payload_of(const oisc::Image& image, std::int64_t cells = 0);
/// Calls the function and adds a vector with the result.  `expected` is the data of its last event
/// as JSON
/// ("-" if there is none), "refused: …", "trap" or "out of gas".  `records`: whether the records of
/// the fixture exist before the call.
contract::CallResult add_call(VectorFiles& out, const std::string& name, const Json& payload,
                              const std::string& expected, std::int64_t gas = 1'000'000,
                              bool records = true);
void add_ports(VectorFiles& out);

}  // namespace vectors
