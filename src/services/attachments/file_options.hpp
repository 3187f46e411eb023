// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "base/id.hpp"

namespace attachments {

struct FileOptions {
    std::string home;                // data directory
    std::optional<base::KeyId> key;  // of the node's wallet; without one, it keeps only a cache
    bool keeps_all = true;           // otherwise only the files of its organisation
    std::int64_t quota_bytes = 0;
    std::int64_t free_bytes_min = 0;  // that files leave on the disk
    std::int64_t upload_seconds = 0;  // until an upload that no block names is deleted
};

}  // namespace attachments
