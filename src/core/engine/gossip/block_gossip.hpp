// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "engine/consensus/chain_updates.hpp"
#include "engine/consensus/clock_check.hpp"
#include "engine/gossip/failed_miners.hpp"
#include "engine/gossip/relay.hpp"
#include "engine/peers/connections.hpp"
#include "engine/sync/sync.hpp"
#include "engine/transactions/pool.hpp"

namespace engine {

/// Handles the new blocks that peers announce.  block_gossip.cpp explains the protocol.
class BlockGossip : public Handler {
  public:
    BlockGossip(const Context& context, Connections& connections, ChainUpdates& updates,
                const Pool& pool, Relay& relay, Sync& sync, ClockCheck& clock,
                std::optional<base::KeyId> own_miner)
        : Handler{context},
          connections_{connections},
          updates_{updates},
          pool_{pool},
          relay_{relay},
          sync_{sync},
          clock_{clock},
          own_miner_{own_miner} {}

    void receive(wire::PeerId from, wire::Head message);
    void receive(wire::PeerId from, wire::NewBlock message);
    void receive(wire::PeerId from, wire::NewBlockEntries message);
    void on(const BlockForwarded& event);
    /// Continues with each `head` that has arrived before its parent, if the parent is here now.
    void continue_early_heads();
    void tick() { failed_miners_.expire(now_); }
    [[nodiscard]] bool has_forwarded_block() const { return forwarded_.has_value(); }

    /// Call this before the tokens of `entries` go to Relay.  Returns true if the node will execute
    /// the block of this peer as soon as it is complete.
    [[nodiscard]] bool begin_entries(wire::PeerId from);
    /// Forwards or executes the block of this peer, if no entry is missing.
    void complete_block(wire::PeerId from, bool may_forward_block = true);

  private:
    /// A `head` of a member whose parent is unknown.  Follow-up blocks come so quickly that the
    /// parent is often still being completed.
    struct EarlyHead {
        wire::PeerId from;
        chain::BlockToken token;
        std::vector<base::EntryId> ids;
    };

    /// With `may_forward_block` = false, a complete block is executed in this step.
    void begin_head(wire::PeerId from, chain::BlockToken token, std::vector<base::EntryId> ids,
                    bool may_forward_block);
    [[nodiscard]] bool has_relay_space(wire::PeerId peer) const;
    [[nodiscard]] bool is_new_block(const chain::BlockToken& block) const;
    /// Returns true if the node may forward this block before it has executed it, and execute it
    /// although no peer has called it valid.
    [[nodiscard]] bool may_forward(const chain::BlockToken& block) const;
    /// Returns false if the block's signature is forged.  Then the peer is disconnected.
    bool check_clock(wire::PeerId from, const chain::BlockToken& block);
    /// Validates the header, and collects the entries that the node has.
    Relay::Next begin_block(wire::PeerId from, chain::BlockToken token,
                            std::vector<base::EntryId> ids, Relay::Claim claim);
    [[nodiscard]] std::vector<wire::PeerId> forward_targets(
        const Relay::Announcement& complete) const;
    void execute_block(Relay::Announcement complete, bool matches_root);

    Connections& connections_;
    ChainUpdates& updates_;
    const Pool& pool_;
    Relay& relay_;
    Sync& sync_;
    ClockCheck& clock_;
    std::optional<base::KeyId> own_miner_;
    FailedMiners failed_miners_;
    std::deque<EarlyHead> early_heads_;             // oldest first
    std::optional<Relay::Announcement> forwarded_;  // it waits for BlockForwarded
};

}  // namespace engine
