// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "chain/chain.hpp"
#include "engine/peers/peer_fault.hpp"
#include "wire/messages.hpp"

namespace engine {

inline constexpr std::size_t kParallelRequests = 4;
// If this much waits for its parent, only the oldest missing block is requested.
inline constexpr std::size_t kEarlyBlocksMax = 512;
inline constexpr std::int64_t kEarlyBytesMax = 16 << 20;

/// A block whose header is valid.
struct WantedBlock {
    base::BlockId id;
    base::Height height;
    std::int64_t entries = 0;
    std::int64_t bytes_max = 0;  // the header does not state the bytes
};

/// Divides blocks among peers, so that each block is downloaded once, and puts them in order again.
///
/// A peer could accept a request and never answer.  So a member is also asked for blocks that a
/// stranger should send, and everyone for those of a peer that is slow.  Used by Sync.
class BlockDownloads {
  public:
    /// Returns the next request to a peer whose chain has this height, or nullopt if other peers
    /// are sending all that it could.  `wanted` has the oldest block first.
    std::optional<wire::GetBlocks> request(wire::PeerId peer, bool is_member, base::Height height,
                                           const std::deque<WantedBlock>& wanted);
    /// Returns true if the message answers the last request to this peer.
    [[nodiscard]] bool is_answer(wire::PeerId peer, const wire::Blocks& message) const;
    /// Requires: `is_answer`.
    std::optional<PeerFault> receive(wire::PeerId peer, wire::Blocks message);
    /// Lets other peers send the blocks that this one was asked for.
    void mark_slow(wire::PeerId peer);
    /// Forgets the request to this peer, and the part of a block that it has sent.
    void cancel(wire::PeerId peer) { requests_.erase(peer); }
    /// Also forgets the complete blocks of this peer.
    void remove_peer(wire::PeerId peer);

    struct Arrival {
        chain::Block block;
        wire::PeerId from;
        std::int64_t bytes = 0;
    };
    /// Removes and returns a complete block whose parent is in the chain.
    std::optional<Arrival> take(const chain::Chain& chain);
    /// Of all blocks here, complete or not.
    [[nodiscard]] std::int64_t bytes() const;

  private:
    struct Request {
        std::deque<WantedBlock> blocks;
        std::optional<Arrival> partial;  // the first of them, with the entries that have arrived
        bool is_member = false;
        bool is_slow = false;

        /// The lines of the first block that have arrived: its token and entries.
        [[nodiscard]] std::int64_t lines() const {
            return partial ? std::ssize(partial->block.entries) + 1 : 0;
        }
    };
    [[nodiscard]] std::int64_t partial_bytes() const;
    void add_blocks(Request& request, base::Height height,
                    const std::deque<WantedBlock>& wanted) const;
    base::RuleResult<void> add_line(wire::PeerId peer, Request& request, std::string line);

    std::map<wire::PeerId, Request> requests_;
    std::map<std::pair<base::Height, base::BlockId>, Arrival> complete_;
};

}  // namespace engine
