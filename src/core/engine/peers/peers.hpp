// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "wire/messages.hpp"

namespace engine {

inline constexpr int kFaultsMax = 8;  // that packet loss could explain, between two valid blocks
inline constexpr std::int64_t kHelloSeconds = 120;         // for the first `hello` of a peer
inline constexpr std::int64_t kHelloIntervalSeconds = 30;  // from our `hello` to the next one
inline constexpr std::int64_t kListSeconds = 10;  // between two lists of all pending entries

/// The connected peers: what each said about its chain, and how often it broke a rule.
///
/// A connection costs a stranger nothing.  So a peer that does not send `hello` within
/// kHelloSeconds is disconnected, and so is one that causes kFaultsMax faults.  Everything here
/// ends with the connection; limits that must survive a reconnection are in Scheduler.
class Peers {
  public:
    void add(wire::PeerId peer, base::Time now);
    void set_handshake(wire::PeerId peer, const base::Hash& tls_key, bool knows_new_block,
                       std::int64_t protocol_version = 1);
    /// The highest that the program of the peer implements, as it says.
    [[nodiscard]] std::int64_t protocol_version(wire::PeerId peer) const {
        return peers_.at(peer).protocol_version;
    }
    [[nodiscard]] bool knows_new_block(wire::PeerId peer) const {
        return peers_.at(peer).knows_new_block;
    }
    /// Returns false if the peer was not there.
    bool remove(wire::PeerId peer);
    [[nodiscard]] bool contains(wire::PeerId peer) const { return peers_.contains(peer); }
    [[nodiscard]] bool empty() const { return peers_.empty(); }
    // Both lists are copies, because the caller may disconnect peers while it reads them.
    [[nodiscard]] std::vector<wire::PeerId> all() const;
    /// The peers that have sent `hello`.
    [[nodiscard]] std::vector<wire::PeerId> ready() const;
    /// The peers whose last block is this one, the oldest connection first.  Of two connections to
    /// the same node, the list contains only one.
    [[nodiscard]] std::vector<wire::PeerId> with_head(const base::BlockId& head) const;

    /// The last `hello` of this peer, or null.
    [[nodiscard]] const wire::Hello* hello(wire::PeerId peer) const;
    void set_hello(wire::PeerId peer, wire::Hello hello);
    /// The peer announced a new head.  Requires: it has sent `hello`.
    void set_head(wire::PeerId peer, base::Height height, const base::BlockId& head);
    /// Removes this file from the offers of all peers, because nobody seeds it or it is invalid.
    void remove_offer(const wire::FileOffer& file);

    /// We sent `hello` with offers of segments, the first of which has this number (-1: none).
    void hello_sent(wire::PeerId peer, std::int64_t first_segment, base::Time now);
    [[nodiscard]] std::int64_t offered_segment(wire::PeerId peer) const;
    [[nodiscard]] bool needs_new_hello(wire::PeerId peer, base::Time now) const;
    [[nodiscard]] bool is_silent(wire::PeerId peer, base::Time now) const;
    /// Returns true if this peer should get the list of pending entries now, at most once in
    /// kListSeconds.  The list is much longer than the message that causes it.
    bool take_list_turn(wire::PeerId peer, base::Time now);

    /// Returns true if this fault is one too many.
    [[nodiscard]] bool count_fault(wire::PeerId peer);
    /// The peer delivered a valid block.
    void clear_faults(wire::PeerId peer);

  private:
    struct Peer {
        std::optional<wire::Hello> hello;
        base::Time since;
        base::Time last_hello_sent;
        base::Time listed;
        std::int64_t offered_segment = -1;
        int faults = 0;
        base::Hash tls_key = {};
        bool knows_new_block = false;
        std::int64_t protocol_version = 1;
    };
    std::map<wire::PeerId, Peer> peers_;
};

}  // namespace engine
