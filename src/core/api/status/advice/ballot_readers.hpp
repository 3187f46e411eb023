// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "api/status/node_info.hpp"
#include "engine/view.hpp"

namespace api {

/// Names the service accounts of this node that can read confidential ballots.  Returns an empty
/// text if there are none.
std::string warn_of_ballot_readers(const engine::View& view, const NodeInfo& info);

}  // namespace api
