// SPDX-License-Identifier: Apache-2.0
// The only part of the API that shows private values.
#pragma once
#include <optional>
#include <string>

#include "api/endpoints.hpp"

namespace api {

// Handlers of endpoints with Access::reader.  They check the roles.
Outcome get_private_collection(const NodeRequest& request);
Outcome get_private_record(const NodeRequest& request);
Outcome get_disclosures(const NodeRequest& request);

/// Returns "saved" or "only_here", or nullopt if the node has no private values of the transaction.
std::optional<std::string> copies_of(const engine::View& view, const std::string& token);
/// The member `private` of the status.  Requires: the view has private values.
base::Json private_status(const engine::View& view);

}  // namespace api
