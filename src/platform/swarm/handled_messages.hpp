// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <utility>
#include <vector>

#include "wire/message_stream.hpp"
#include "wire/swarm.hpp"

namespace swarm {

/// The lengths of the messages that the node has handled.  They wait here until they are worth a
/// window update, so that the network thread does not wake up for each one.  Any thread may call
/// the functions.
class HandledMessages {
  public:
    void add_peer(wire::PeerId peer) {
        const std::scoped_lock lock{mutex_};
        peers_[peer] = {};
    }
    void remove_peer(wire::PeerId peer) {
        const std::scoped_lock lock{mutex_};
        peers_.erase(peer);
    }
    /// Returns true if the network thread should call `take` now.  Ignores an unknown peer.
    [[nodiscard]] bool add(wire::PeerId peer, std::size_t message_bytes) {
        const std::scoped_lock lock{mutex_};
        const auto found = peers_.find(peer);
        if (found == peers_.end()) return false;
        found->second.lengths.push_back(message_bytes);
        auto& sum = found->second.window_bytes;
        const bool was_due = sum >= wire::kUpdateBytes;
        sum += wire::window_bytes(message_bytes);
        return !was_due && sum >= wire::kUpdateBytes;
    }
    std::vector<std::size_t> take(wire::PeerId peer) {
        const std::scoped_lock lock{mutex_};
        return std::exchange(peers_.at(peer), {}).lengths;
    }

  private:
    struct Messages {
        std::vector<std::size_t> lengths;
        std::int64_t window_bytes = 0;
    };
    std::mutex mutex_;
    std::map<wire::PeerId, Messages> peers_;
};

}  // namespace swarm
