// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/peers/connections.hpp"
#include "engine/transactions/changed_results.hpp"
#include "engine/transactions/early_transactions.hpp"
#include "engine/transactions/gossip_batch.hpp"
#include "engine/transactions/lost_transactions.hpp"
#include "engine/transactions/pool.hpp"
#include "engine/transactions/unfinal_memory.hpp"

namespace private_data {
class Exchange;
}

namespace engine {

/// Handles a transaction from its arrival until it is in a block or lost.
///
/// No peer has a transaction that a client has just submitted, so the node pushes it: it sends the
/// token without a request.  A peer may already have a transaction that came from another peer, so
/// the node only announces its id.  Both wait in a GossipBatch until Driver asks for them.
class Transactions : public Handler {
  public:
    /// `exchange` is null if the node keeps no private values.
    Transactions(const Context& context, const Connections& connections,
                 std::int64_t unfinal_bytes_max,
                 std::shared_ptr<const private_data::Exchange> exchange);

    /// If the transaction is new, call `publish_submitted` afterwards.
    Pool::Outcome add_submitted(const std::string& token, const Pool::Condition& condition);
    void publish_submitted(const base::EntryId& id, const TokenSubmitted& event);
    /// Returns a refusal only if the peer is to blame.
    base::RuleResult<void> add_from_peer(const std::string& token, const base::EntryId& id,
                                         wire::PeerId from);
    /// Executes the transactions of the values in this message, whose readers follow from that.
    void execute_for(const wire::PrivateMessage& message);
    /// Says whether Pool may defer the transactions of peers.  If not, it executes all now. Returns
    /// true if it has executed some.  Call this at the end of each step.
    bool allow_deferring(bool is_allowed);
    void on(const TransactionRestored& event);
    void on(ResultsRestored event) { changed_.restore(std::move(event.results)); }
    void tick();

    /// Returns lines for the log about the transactions that are dropped now.
    [[nodiscard]] std::vector<std::string> tip_changed(const chain::ValidBlock& old_tip,
                                                       const chain::ValidBlock& common);
    /// Adds and announces the transactions that have waited for those in the new tip.
    void continue_after_block();
    /// Call this when the chain has replaced its tip by a copy.
    void use_copy_of_tip() { pool_.use_copy_of_tip(chain_.tip()); }

    [[nodiscard]] bool has_batch() const { return !batch_.empty(); }
    /// Tells the peers of the new transactions.  Only peers with this head can get the tokens.
    void send_batch(const base::BlockId& head);

    std::int64_t take_failed_gas() { return pool_.take_failed_gas(); }
    [[nodiscard]] const Pool& pool() const { return pool_; }
    void describe(View& view) const;

  private:
    /// Returns true if the transaction is new, and UnfinalMemory has no space for it.
    [[nodiscard]] bool exceeds_memory(const std::string& token, bool is_submitted) const;
    Pool::Outcome add_to_pool(const std::string& token, const base::EntryId& id, wire::PeerId from);
    /// Returns why the transaction is not pending again.
    std::optional<RemovalReason> take_restored(const TransactionRestored& event);
    /// Tells `lost_` of a transaction that has entered the pool.
    void note_pending(const PendingTransaction& pending,
                      const std::vector<contract::Disclosure>& given = {});
    void announce_held_up();
    void keep_early_transaction(const std::string& token, const base::EntryId& id,
                                wire::PeerId from);
    /// Adds the waiting transactions of this wallet to the pool, from `seq` up to the next gap.
    void add_early_transactions(base::WalletId wallet, std::int64_t seq);
    void request_again(const base::WalletId& wallet, std::int64_t seq);
    void announce(const GossipBatch& batch, const std::vector<wire::PeerId>& peers,
                  const std::vector<wire::PeerId>& push_targets);
    /// Keeps transactions that the pool has removed although the tip has not changed.
    void keep_lost(std::vector<RemovedTransaction> removed);

    const Connections& connections_;
    Pool pool_;
    UnfinalMemory unfinal_;
    LostTransactions lost_;
    ChangedResults changed_;
    EarlyTransactions early_transactions_;
    bool may_defer_ = false;
    GossipBatch batch_;
    /// Transactions of peers that not all members have heard of, from the last two ticks.
    std::array<GossipBatch, 2> relayed_;
};

}  // namespace engine
