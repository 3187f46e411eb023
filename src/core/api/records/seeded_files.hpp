// SPDX-License-Identifier: Apache-2.0
// The endpoints for the files that the node seeds, and for their torrents.
#pragma once
#include "api/endpoints.hpp"

namespace api {

Outcome list_torrents(const NodeRequest& request);

/// Names this node as the tracker, and possibly as a web seed (BEP 19), so that a BitTorrent client
/// needs only this file.
Outcome get_torrent(const NodeRequest& request);

/// Only a file that has a torrent is served, so the name cannot lead to any other file.
Outcome get_seeded_file(const NodeRequest& request);

Outcome export_blocks(const NodeRequest& request);

}  // namespace api
