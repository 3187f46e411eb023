// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "base/json.hpp"

namespace api {

/// The member `storage` of the status.
base::Json storage_document(const StorageInfo& storage);
/// What the operator should know about the disk and the files of the node.
std::vector<std::string> storage_advice(const NodeInfo& info);

/// The whole days until only the reserve is free.  Nullopt unless the free space shrinks steadily.
std::optional<std::int64_t> days_until_disk_is_full(const NodeInfo& info);

}  // namespace api
