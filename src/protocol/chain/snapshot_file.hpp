// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

#include "base/id.hpp"

namespace chain {

/// A base file that a node seeds.  It contains all records after a final block.
struct SnapshotFile {
    base::Height height;
    base::TorrentId torrent;
    std::int64_t bytes = 0;
    bool operator==(const SnapshotFile&) const = default;
};

}  // namespace chain
