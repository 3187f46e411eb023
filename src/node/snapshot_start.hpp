// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "node/network.hpp"

namespace node {

/// The provisional store in the data directory.  It gets this name when it is complete.
inline constexpr const char* kSnapshotFolder = "snapshot";
/// While this file exists, a node looks for a snapshot although it has blocks.
inline constexpr const char* kSnapshotWantedFile = "snapshot.wanted";
/// If this file exists, the node never looks for a snapshot.
inline constexpr const char* kFullSyncFile = "full_sync";

struct NewcomerContext {
    const Options& options;
    const store::DataDir& dir;
    EventQueue& queue;
    const Logger& log;
    Network& network;
    base::NetworkId network_id;
    bool has_link = false;
};

/// If the node has no blocks yet, asks the peers for a snapshot, downloads it and creates
/// kSnapshotFolder.  Returns without it if no peer has a usable one, or if the node is stopped.
/// The process may end at any time: the next call then begins again.  Requires: there is no engine
/// yet, and Network::join was called.
void fetch_snapshot_if_new(const NewcomerContext& context);

}  // namespace node
