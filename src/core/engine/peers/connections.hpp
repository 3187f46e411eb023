// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/gossip/relay.hpp"
#include "engine/handler.hpp"
#include "engine/peers/newer_chains.hpp"
#include "engine/peers/peer_fault.hpp"
#include "engine/peers/peer_progress.hpp"
#include "engine/peers/peer_wallets.hpp"
#include "engine/peers/peers.hpp"
#include "engine/sync/files.hpp"
#include "engine/sync/sync.hpp"

namespace engine {

/// Handles peers that connect, introduce themselves, misbehave or leave.
///
/// A peer that sends something that no honest node sends is disconnected.  Some faults can happen
/// to an honest node: a parent that we lack, a different clock, a transaction that another block
/// has used up.  They have no consequences.  Faults that packet loss could explain are counted.
class Connections : public Handler {
  public:
    /// For `wallet_key`, see Options.
    Connections(const Context& context, Sync& sync, Relay& relay, const Files& files,
                std::optional<base::KeyId> wallet_key);

    void on(const PeerUp& event);
    /// Removes the peer from all parts.
    void on(const PeerDown& event);
    void on(const wire::MessageProgress& event);
    void set_link_token(std::string token);
    /// Returns false if the message must be ignored.
    [[nodiscard]] bool accepts(const PeerMessage& event) const;
    void receive(wire::PeerId from, const wire::Identity& message);
    /// Returns true if the peer should now get the list of pending entries.
    [[nodiscard]] bool receive(wire::PeerId from, wire::Hello message);
    /// Checks again which peers are members.  That depends on the tip and on the time.
    void update_wallets();
    /// Deals with peers that are silent or late.  Call this once per second.
    void check_deadlines();

    void disconnect(wire::PeerId peer, base::Refusal why);
    void punish(wire::PeerId peer, PeerFault fault);
    // See Peers for these three.
    void clear_faults(wire::PeerId peer) { peers_.clear_faults(peer); }
    void set_head(wire::PeerId peer, base::Height height, const base::BlockId& head) {
        peers_.set_head(peer, height, head);
    }
    void remove_offer(const wire::FileOffer& file) { peers_.remove_offer(file); }

    void send_hello_to_all();
    void send_all(const wire::Message& message, std::optional<wire::PeerId> except = std::nullopt);
    void send_own_vote(const std::string& token);
    /// The peers that must hear at once of an entry from another peer, in the order of their ids.
    /// Other members need not if this node is the leader, or is connected to it.
    [[nodiscard]] std::vector<wire::PeerId> relay_targets() const;
    /// Announces votes of other witnesses that the chain has just accepted.
    void relay_votes(std::vector<base::EntryId> ids,
                     std::optional<wire::PeerId> except = std::nullopt);
    /// The peers with this head that get tokens without a request, in the order of their ids.
    [[nodiscard]] std::vector<wire::PeerId> push_targets(const base::BlockId& head) const;

    [[nodiscard]] const Peers& peers() const { return peers_; }
    [[nodiscard]] const PeerWallets& wallets() const { return wallets_; }
    [[nodiscard]] bool is_member(wire::PeerId peer) const {
        return wallets_.wallet_of(peer).has_value();
    }
    [[nodiscard]] bool is_closed() const { return is_closed_; }
    /// Returns true if the network is closed and the peer is not a member.  See gate.hpp.
    [[nodiscard]] bool is_excluded(wire::PeerId peer) const {
        return is_closed_ && !(peers_.contains(peer) && is_member(peer));
    }
    /// Returns true while a node of a closed network is behind.  It then tells nobody of pending
    /// transactions, because it may not know that a peer was revoked.
    [[nodiscard]] bool holds_transactions() const;
    void describe(View& view);

  private:
    void send_hello(wire::PeerId peer);
    void update_wallet(wire::PeerId peer);

    Sync& sync_;
    Relay& relay_;
    const Files& files_;
    Peers peers_;
    PeerWallets wallets_;
    PeerProgress progress_;
    NewerChains newer_chains_;
    std::map<base::WalletId, base::Time> departures_;  // of the last five minutes
    bool is_closed_;
    std::optional<base::KeyId> wallet_key_;
    std::string link_token_;  // empty if this node has no wallet
};

}  // namespace engine
