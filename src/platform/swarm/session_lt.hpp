// SPDX-License-Identifier: Apache-2.0
// Internal to the module.
#pragma once
#include <memory>
#include <string>

#include <libtorrent/session.hpp>

#include "swarm/torrent_swarm.hpp"

namespace swarm {

/// Starts a session of libtorrent.  Throws std::runtime_error if it cannot listen.
std::unique_ptr<lt::session> open_session(const SwarmOptions& options);
/// Returns true if the node takes part in Local Service Discovery (BEP 14).
bool uses_lsd(const SwarmOptions& options);
/// Opens the sockets of Local Service Discovery again.  libtorrent stops using a socket after one
/// failure, such as an announcement while the network is down.
void restart_lsd(lt::session& session);
/// Calls fsync for a file or folder, which it opens with `flags`.  Throws std::system_error.
void sync_to_disk(const std::string& path, int flags);

}  // namespace swarm
