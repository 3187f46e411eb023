// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "wire/swarm.hpp"

namespace node {

/// Decides whom a newcomer asks for a snapshot, and how long it waits for peers.
///
/// - It asks only peers that have announced a snapshot, and each address once.
/// - Peers that it has dialled come first, because anyone can open connections to it.
/// - It gives up after kAttemptsMax peers, so liars cannot delay it without limit.
/// - If its peers have no snapshot, it gives the other known addresses only a moment.
class SnapshotPeers {
  public:
    using Time = std::chrono::steady_clock::time_point;
    static constexpr std::size_t kAttemptsMax = 8;
    static constexpr std::chrono::milliseconds kWaitForOthers{300};

    /// `expected` is the number of known addresses.  Peers may connect until `deadline`.
    SnapshotPeers(std::size_t expected, Time deadline) : expected_{expected}, deadline_{deadline} {}

    /// Returns the connected peer to ask next, if any.
    std::optional<wire::PeerUp> take_next(const std::vector<wire::PeerUp>& connected, Time now);
    /// After `take_next` has found no peer: returns true if one may still connect.
    [[nodiscard]] bool should_wait(Time now) const;
    [[nodiscard]] bool has_asked() const { return !asked_.empty(); }

  private:
    std::size_t expected_;
    Time deadline_;
    std::optional<Time> first_peer_;
    std::set<std::string> dialled_;  // addresses that have answered
    std::set<std::string> asked_;
};

}  // namespace node
