// SPDX-License-Identifier: Apache-2.0
#include "node/snapshot/snapshot_peers.hpp"

namespace node {

std::optional<wire::PeerUp> SnapshotPeers::take_next(const std::vector<wire::PeerUp>& connected,
                                                     Time now) {
    if (asked_.size() == kAttemptsMax) return std::nullopt;
    if (!first_peer_ && !connected.empty()) first_peer_ = now;
    std::optional<wire::PeerUp> next;
    for (const auto& peer : connected) {
        if (peer.outgoing) dialled_.insert(peer.address);
        if (!peer.has_snapshot || asked_.contains(peer.address)) continue;
        if (!next || (peer.outgoing && !next->outgoing)) next = peer;
    }
    if (next) asked_.insert(next->address);
    return next;
}

bool SnapshotPeers::should_wait(Time now) const {
    if (now >= deadline_ || dialled_.size() >= expected_ || asked_.size() == kAttemptsMax)
        return false;
    return has_asked() || !first_peer_ || now < *first_peer_ + kWaitForOthers;
}

}  // namespace node
