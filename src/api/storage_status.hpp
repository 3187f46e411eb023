// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "api/node_info.hpp"
#include "base/json.hpp"

namespace api {

/// The member `storage` of the status.
base::Json storage_document(const StorageInfo& storage);
/// What the operator should know about the disk and the files of the node.
std::vector<std::string> storage_advice(const NodeInfo& info);

}  // namespace api
