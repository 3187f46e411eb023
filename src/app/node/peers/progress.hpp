// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "api/status/node_info.hpp"

namespace node {

/// Returns a line such as `Downloading... 42.00% complete (down: 512.00 kB/s, up: 10.00 kB/s,
/// peers: 3)`. 1 kB has 1000 bytes.  The prototype printed the same line.
std::string progress_line(const api::TorrentInfo& torrent);

}  // namespace node
