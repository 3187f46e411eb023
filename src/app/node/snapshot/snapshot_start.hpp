// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "node/peers/network.hpp"
#include "node/snapshot/provisional_store.hpp"
#include "store/file_names.hpp"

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
    // Only in a closed network:
    /// Returns a link token at the first call, and whenever a new one is due.
    std::function<std::optional<std::string>()> renew_link = nullptr;
    /// Returns a wallet token, or an empty text if the wallet has no name.
    std::function<std::string()> sign_join_request = nullptr;
    std::function<void()> when_refused = nullptr;
};

/// If the node has no blocks yet, waits until a closed network has admitted it, asks the peers for
/// a snapshot, downloads it and creates store::kSnapshotFolder.  Returns without it if no peer has
/// a usable one, or if the node is stopped. The process may end at any time: the next call then
/// begins again.  Requires: there is no engine yet, and Network::join was called.
void fetch_snapshot_if_new(const NewcomerContext& context);

}  // namespace node
