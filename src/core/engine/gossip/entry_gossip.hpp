// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "engine/consensus/chain_updates.hpp"
#include "engine/gossip/block_gossip.hpp"
#include "engine/peers/connections.hpp"
#include "engine/transactions/transactions.hpp"

namespace engine {

/// Handles the messages with which peers announce, request and send transactions and votes.  A new
/// vote is announced to the other peers at once.  Transactions decides when they hear of a new
/// transaction.
class EntryGossip : public Handler {
  public:
    EntryGossip(const Context& context, Connections& connections, Transactions& transactions,
                ChainUpdates& updates, BlockGossip& blocks, Relay& relay)
        : Handler{context},
          connections_{connections},
          transactions_{transactions},
          pool_{transactions.pool()},
          updates_{updates},
          blocks_{blocks},
          relay_{relay} {}

    void receive(wire::PeerId from, const wire::Inv& message);
    void receive(wire::PeerId from, const wire::Get& message);
    /// See PeerMessage for `ids`.
    void receive(wire::PeerId from, wire::Entries message, const std::vector<base::EntryId>& ids);
    /// Announces all pending transactions and votes to this peer.
    void send_list(wire::PeerId peer);
    /// Repeats lists that lacked transactions.  See Connections::holds_transactions.
    void send_held_lists();

  private:
    /// Returns a refusal only if the peer is to blame.
    base::RuleResult<void> add_entry(const base::EntryId& id, const std::string& token,
                                     wire::PeerId from, std::vector<base::EntryId>& new_votes);

    Connections& connections_;
    Transactions& transactions_;
    const Pool& pool_;
    ChainUpdates& updates_;
    BlockGossip& blocks_;
    Relay& relay_;
    bool has_held_list_ = false;
};

}  // namespace engine
