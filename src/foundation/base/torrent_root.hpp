// SPDX-License-Identifier: Apache-2.0
// The `pieces root` of a file (BEP 52), which does not depend on its name.
#pragma once
#include "base/torrent.hpp"

namespace base {

/// Requires: a TorrentBuilder or `torrent_v2` has made the torrent.
Hash pieces_root(const TorrentV2& torrent);
/// Returns the id that `torrent_v2` gives to a file with this size and root.
TorrentId torrent_id(std::string_view name, std::uint64_t bytes, const Hash& root);

}  // namespace base
