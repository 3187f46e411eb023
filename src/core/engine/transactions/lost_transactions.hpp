// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "chain/valid_block.hpp"
#include "contract/disclosure.hpp"

namespace engine {

/// The transaction may be valid, but an earlier one has changed its outcome: see MissingWrites.
struct DependsOnChange {};
/// Why a transaction is no longer pending.  The receipt is the refusal of its contract.
using RemovalReason = std::variant<base::Refusal, ledger::Receipt, DependsOnChange>;

/// A transaction that the pool has removed, although the chain does not contain it.
struct RemovedTransaction {
    std::string token;
    RemovalReason why;
};

/// A transaction that this node had accepted, and that is now neither pending nor in the chain.
/// Anyone who has its token can still submit it.  So it is only *dropped* until it `is_lost`.
struct LostTransaction {
    std::string token;
    base::EntryId id;
    base::WalletId wallet;
    std::int64_t seq = 0;
    base::Hash actions{};  // the hash of their JSON
    RemovalReason why;
    std::optional<base::Height> height;  // of the reverted block that contained it, if one did
    base::Time since;
    std::optional<base::EntryId> sent_again;  // a later transaction with the same actions
    base::Time exp = {};
    base::Hash plain_actions = actions;  // the same with the private values that this node has

    [[nodiscard]] bool needs_check() const { return std::holds_alternative<DependsOnChange>(why); }
    /// Returns true if no block after this final one can contain the transaction.
    [[nodiscard]] bool is_lost(const chain::ValidBlock& final) const;
};
using LostList = std::vector<std::shared_ptr<const LostTransaction>>;

inline constexpr std::size_t kLostMax = 1'000;
inline constexpr std::size_t kLostBytesMax = 16 << 20;  // of their tokens
inline constexpr std::int64_t kLostSeconds = 7 * 24 * 60 * 60;

/// Keeps dropped transactions for a week, so that their senders can learn the reason and send
/// the actions again.  When the list is full, the oldest transaction of the wallet with the most
/// lost transactions is removed, so one wallet cannot displace those of others.
///
/// The node keeps the tokens in a file, and gives them to the engine again at its next start.
class LostTransactions {
  public:
    /// Returns the text of the disclosure of a private value, if the node has it.
    using ReadDisclosure = std::function<std::optional<std::string>(const base::ValueId&)>;
    explicit LostTransactions(ReadDisclosure read = {}) : read_disclosure_{std::move(read)} {}

    /// Remembers that a block with this transaction was reverted.  The transaction is pending
    /// again, and may be lost much later.
    void block_reverted(const base::EntryId& id, base::Height height);
    void add(LostTransaction lost);
    /// Adds transactions that the pool has removed.  `before` is the tip after which they were
    /// valid, `tip` the current one.  Returns a line for the log for each.
    std::vector<std::string> add_removed(std::vector<RemovedTransaction> removed,
                                         const chain::ValidBlock& before,
                                         const chain::ValidBlock& tip,
                                         ledger::ValidationCache& cache);
    /// Call this when the chain has new blocks above `common`.  They may contain lost transactions,
    /// or others with the same actions.
    void chain_changed(const chain::ValidBlock& common, const chain::ValidBlock& tip,
                       base::Time now, ledger::ValidationCache& cache);
    /// Call this when a transaction of `wallet` is pending or in a block.  If it was lost, it is
    /// removed from the list.  If a lost one of this wallet has the same actions, that one was sent
    /// again, also if its private values have got new salts.  `given` has those of a client.
    void transaction_seen(const ledger::Transaction& tx, const base::WalletId& wallet,
                          const std::vector<contract::Disclosure>& given = {});
    /// Removes transactions that this chain contains, and those that are older than a week.
    void clean_up(const chain::ValidBlock& tip, base::Time now);

    [[nodiscard]] bool empty() const { return list_->empty(); }
    /// Returns true if a transaction of this wallet is lost.
    [[nodiscard]] bool has_wallet(const base::WalletId& wallet) const {
        return count_by_wallet_.contains(wallet);
    }
    /// Oldest first.  The list is immutable, so all threads may read it.
    [[nodiscard]] const std::shared_ptr<const LostList>& all() const { return list_; }

  private:
    [[nodiscard]] base::Hash hash_plain_actions(
        const ledger::Transaction& tx, const std::vector<contract::Disclosure>& given = {}) const;
    void append(LostTransaction lost, LostList& list);
    /// Shortens the list to the limits, indexes it and publishes it.
    void replace(LostList list);

    ReadDisclosure read_disclosure_;
    std::shared_ptr<const LostList> list_ = std::make_shared<const LostList>();
    std::map<base::EntryId, base::Height> reverted_;  // pending transactions of reverted blocks
    std::map<base::WalletId, std::size_t> count_by_wallet_;  // in the list
    std::set<base::EntryId> ids_;                            // in the list
    /// The wallets and both hashes of the lost transactions that were not sent again.
    std::set<std::pair<base::WalletId, base::Hash>> unsent_actions_;
};

}  // namespace engine
