// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "node/peers/network.hpp"
#include "node/snapshot/provisional_store.hpp"

namespace node {

/// If this file exists, the node never looks for a snapshot.
inline constexpr const char* kFullSyncFile = "full_sync";

struct NewcomerContext {
    const Options& options;
    const store::DataDir& dir;
    EventQueue& queue;
    const logging::Logger& log;
    Network& network;
    Heartbeat& heartbeat;
    base::NetworkId network_id;
    bool has_link = false;
};

/// If the node has no blocks yet, asks the peers for a snapshot, downloads it and creates
/// kSnapshotFolder.  Returns without it if no peer has a usable one, or if the node is stopped.
/// The process may end at any time: the next call then begins again.  Requires: there is no engine
/// yet, and Network::join was called.
void fetch_snapshot_if_new(const NewcomerContext& context);

}  // namespace node
