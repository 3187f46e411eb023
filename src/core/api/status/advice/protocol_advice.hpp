// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "chain/valid_block.hpp"

namespace api {

/// Tells the operator to upgrade if the network uses a protocol version that this program does not
/// support, or if its admins have announced one.  Otherwise the text is empty.
std::string protocol_advice(const chain::ValidBlock& tip);

}  // namespace api
