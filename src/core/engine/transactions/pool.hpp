// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/id_map.hpp"
#include "engine/transactions/batched_trie.hpp"
#include "engine/transactions/failed_transactions.hpp"
#include "engine/transactions/lost_transactions.hpp"
#include "engine/transactions/missing_writes.hpp"
#include "engine/transactions/recorded_execution.hpp"
#include "engine/transactions/wallet_bytes.hpp"
#include "engine/view.hpp"
#include "ledger/apply.hpp"
#include "ledger/limits.hpp"

namespace engine {

/// The pool has space for the transactions of this many full blocks, and at least for kPoolMin.
inline constexpr std::size_t kPoolBlocks = 2;
inline constexpr std::size_t kPoolMin = 10'000;
inline constexpr std::size_t kPoolMax = kPoolBlocks * ledger::kBlockEntriesCeiling;
inline constexpr std::size_t kPoolBytesMax = 64 << 20;  // of all tokens
inline constexpr std::size_t kPoolWalletMax = 256;      // transactions of one wallet
/// In protocol version 2, the pool accepts a transaction whose `iat` is this far ahead.  The clock
/// of the leader may be behind that of the signer, and no other miner would step in at once.
inline constexpr std::int64_t kSignerAheadSeconds = 5;
/// While fewer transactions are pending, the pool executes all of them.
inline constexpr std::size_t kDeferFromSize = 32;
/// The limit for the deferred tokens of one account: see `account_of`.
inline constexpr std::size_t kDeferredBytesMax = 128 << 10;

inline constexpr const char* kFollowsDropped = "an earlier transaction of this wallet was dropped";

/// A transaction of a block that has left the chain.
struct RevertedTransaction {
    const std::string& token;
    const ledger::Receipt& receipt;
};

/// The pending transactions of this node.  Together, in the order of their arrival, they are valid
/// after the tip.  On a new tip, only those whose inputs have changed are executed again (see
/// RecordedExecution).
///
/// If a contract refuses a client's transaction, the pool does too.  But once a node has accepted
/// a transaction, later ones of its wallet need its `seq`.  So it stays although it *fails*, and a
/// block records that.  Only a node that has seen it succeed can tell which of the later ones must
/// not apply now (see MissingWrites).  So peers take those only when a block has the failure, and
/// this node announces them again.
///
/// Under load, a node that leaves the next block to a leader *defers* the transactions of peers.
/// They have a valid signature and the next `seq`, but they are executed only in their block.  So
/// they may be invalid, and the pending state lacks their changes.  These rules limit the effects:
///
/// - A transaction is executed after all earlier ones of its wallet.
/// - Before the pool refuses a transaction for its actions or removes one, it executes all.  It
///   then defers none until the next tip, so failures cannot make it do this again and again.
/// - Execution is also the filter against floods.  So it is not deferred beyond kDeferredBytesMax,
///   nor for a wallet without roles or with too many failures.
///
/// When the pool is full, a transaction of a small wallet replaces the newest ones of the wallet
/// whose pending transactions have the most bytes.  So nobody can keep others out by filling the
/// pool.
class Pool {
  public:
    explicit Pool(chain::ValidBlockPtr tip, std::size_t transactions_max = kPoolMax);

    struct Admission {
        base::EntryId id;
        bool is_new = false;  // false: it was already pending
    };
    /// If a contract refuses the transaction, the outcome is the receipt.  A transaction that is
    /// refused leaves no trace in the pool.
    using Outcome = std::variant<Admission, ledger::Receipt, base::Refusal>;
    /// A valid transaction on its way into the pool.
    struct Candidate {
        const ledger::Transaction& tx;
        const ledger::DigestIndex& written;  // its private values
        const ledger::Receipt* receipt;      // null if it is pending already
        const contract::RecordView& before;
    };
    /// A further condition for a client's transaction.
    using Condition = std::function<base::RuleResult<void>(const Candidate&)>;
    Outcome add(std::string_view token, base::Time now, ledger::ValidationCache& cache,
                const Condition& condition = {});
    /// Does the same, but keeps a transaction that fails.  Requires: `id` is the hash of the token.
    Outcome add_from_peer(std::string_view token, const base::EntryId& id, base::Time now,
                          ledger::ValidationCache& cache) {
        return insert(token, id, now, cache, Source::peer);
    }
    /// Like `add_from_peer`, but defers the execution if it can.
    Outcome add_deferred(std::string_view token, const base::EntryId& id, base::Time now,
                         ledger::ValidationCache& cache);
    /// Takes a transaction that was pending when the node stopped, or returns why it does not.
    std::optional<RemovalReason> restore(std::string_view token, base::Time now,
                                         ledger::ValidationCache& cache);
    /// Returns why a transaction that was dropped before the node stopped must not apply now.
    RemovalReason explain_dropped(std::string_view token, base::Time now,
                                  ledger::ValidationCache& cache);
    [[nodiscard]] bool has_deferred() const { return !deferred_bytes_.empty(); }
    /// Executes all deferred transactions, and removes those that are not valid.
    void execute_deferred(base::Time now, ledger::ValidationCache& cache);
    /// Makes sure that this transaction is not deferred.
    void execute_deferred(const base::EntryId& id, base::Time now, ledger::ValidationCache& cache);
    /// Returns what the execution of deferred transactions has removed since the last call.
    std::vector<RemovedTransaction> take_invalid() { return std::exchange(invalid_, {}); }

    /// Updates the pool for a new tip.  The transactions in `reverted` return to the pool.  Returns
    /// the transactions of both kinds that are now neither pending nor in the chain.  A wallet that
    /// loses one also loses its later ones, whose sender may sign them again with other numbers.
    [[nodiscard]] std::vector<RemovedTransaction> set_tip(
        chain::ValidBlockPtr tip, const std::vector<RevertedTransaction>& reverted, base::Time now,
        ledger::ValidationCache& cache);
    /// Replaces the tip by a copy of the same block.  Executes nothing.
    void use_copy_of_tip(chain::ValidBlockPtr copy);
    /// Removes and returns the transactions that have expired, and those that are no longer valid
    /// without them.
    [[nodiscard]] std::vector<RemovedTransaction> expire(base::Time now,
                                                         ledger::ValidationCache& cache);

    /// Returns the tokens for the next block in the order in which a miner takes them.  Wallets
    /// take turns, and each wallet's transactions are in the order of `seq`.  Together they use at
    /// most `gas_max`.
    ///
    /// Admins go first, up to a tenth of a block.  So they can always revoke wallets that fill the
    /// blocks.
    [[nodiscard]] std::vector<std::string> transactions_for_next_block(
        std::int64_t gas_max = std::numeric_limits<std::int64_t>::max()) const;
    /// Returns the gas that all pending transactions use.  A deferred one counts with its token.
    [[nodiscard]] std::int64_t gas() const { return gas_; }
    /// Returns true if `add` has lately executed this transaction and refused it.  Then a node does
    /// not execute it again for a peer (see FailedTransactions).
    [[nodiscard]] bool has_failed(const base::EntryId& id, base::Time now) const {
        return failed_.contains(id, now);
    }
    /// Returns the gas of the transactions that were executed and not kept since the last call.
    std::int64_t take_failed_gas() { return std::exchange(failed_gas_, 0); }
    /// Returns the transactions that have had to make space for others since the last call, and
    /// have not come back.
    std::vector<RemovedTransaction> take_displaced();
    /// Returns the transactions that peers may have left out because of a failure, as far as they
    /// would take them now.
    std::vector<base::EntryId> list_held_up();
    /// Returns true if a pending transaction of this wallet fails.
    [[nodiscard]] bool has_failure(const base::WalletId& wallet) const {
        return failures_.contains(wallet);
    }
    /// Returns null if the transaction is not pending.
    [[nodiscard]] const PendingTransaction* find(const base::EntryId& id) const;
    [[nodiscard]] const ledger::Trie<PendingTransaction>& all() const { return pending_.read(); }
    [[nodiscard]] std::size_t size() const { return arrivals_.size(); }
    [[nodiscard]] bool empty() const { return arrivals_.empty(); }
    /// A number that increases with each transaction that is added.
    [[nodiscard]] std::uint64_t revision() const { return next_arrival_; }
    /// Returns when the pool last became non-empty, got a new tip or removed expired transactions.
    /// Requires: the pool is not empty.
    [[nodiscard]] base::Time pending_since() const { return pending_since_; }
    /// Returns the transaction that has been pending for the longest time, and since when.
    struct Oldest {
        base::EntryId id;
        base::Time since;
    };
    [[nodiscard]] std::optional<Oldest> oldest() const;
    /// Returns the time that a block needs for all pending transactions, which is `now` or a little
    /// later.
    [[nodiscard]] base::Time time_needed(base::Time now) const;
    /// Returns the next free `seq` of each wallet that has pending transactions.
    [[nodiscard]] const ledger::Trie<std::int64_t>& next_seq_by_wallet() const {
        return next_seq_.read();
    }
    /// Returns how often the pool has executed a transaction.
    [[nodiscard]] std::int64_t executions() const { return executions_; }

  private:
    enum class Source : std::uint8_t {
        client,
        peer,
        earlier,  // this node has accepted it before, so its wallet is not charged again
    };
    struct Arrival {
        std::shared_ptr<const PendingTransaction> transaction;  // in `pending_`
        std::optional<RecordedExecution> execution;
        base::Time since;  // a new tip does not change it
        bool is_deferred = false;
        bool is_failing = false;
        std::optional<ExpectedWrites> expected = {};  // nullopt while it is deferred
    };
    /// An execution on the pending state, which is not changed yet.
    struct Attempt {
        base::RuleResult<ledger::Receipt> receipt;
        ReadSet reads;
        ledger::RecordDiff writes;

        [[nodiscard]] bool is_applied() const;
        [[nodiscard]] bool has_failed_in_actions() const;
    };

    /// What `rebuild` knows of the transactions that it has taken back so far.
    struct Rebuild {
        MissingWrites missing;
        std::set<base::WalletId> refused_in_chain;
        std::vector<RemovedTransaction> removed;
    };

    using OnKept = std::function<void(const ledger::Receipt&)>;
    Outcome insert(std::string_view token, const base::EntryId& id, base::Time now,
                   ledger::ValidationCache& cache, Source source, const Condition& condition = {},
                   const OnKept& on_kept = {});
    /// With `sender`, it executes the transaction as if it had the next number, and time left.
    Attempt attempt(const ledger::VerifiedTx& tx, base::Time now, ledger::ValidationCache& cache,
                    const std::optional<base::WalletId>& sender = std::nullopt);
    /// Adds the changes of an attempt that has a receipt to `state_`.
    void commit(const ledger::Transaction& tx, Attempt result, Arrival& arrival,
                ledger::ValidationCache& cache);
    /// Executes a pending transaction whose changes are not in `state_`.  Returns false if its
    /// outcome has changed so that the pool must be rebuilt.
    bool execute(Arrival& arrival, base::Time now, ledger::ValidationCache& cache);
    void execute_wallet(const base::WalletId& wallet, base::Time now,
                        ledger::ValidationCache& cache);
    [[nodiscard]] bool may_defer(const ledger::Transaction& tx, const ledger::Wallet& sender,
                                 base::Time now);
    void end_deferral(Arrival& arrival);
    void set_failing(Arrival& arrival, bool is_failing);
    /// Adds a transaction, and gives it its number of arrival.  The caller defers or commits it.
    Arrival& append(PendingTransaction transaction, base::Time now);
    /// Removes a pending transaction from everything but `wallets_` and `next_seq_`.
    void erase(const base::EntryId& id);
    /// Refuses with `pool_wallet_full` if the wallet must not have another pending transaction.
    [[nodiscard]] base::RuleResult<void> check_wallet_limit(const base::WalletId& wallet) const;
    [[nodiscard]] bool has_space(std::size_t token_bytes) const;
    /// Removes transactions of larger wallets until a token of this length fits in.  Returns false
    /// if the sender itself would become the largest wallet.
    bool make_space(const base::WalletId& account, std::size_t token_bytes);
    void remove_newest(const base::WalletId& wallet);
    /// Makes `state_` that of the tip.
    void reset_state();
    void clear();
    /// Removes the transactions that the tip contains.  Returns false if others have taken the
    /// numbers of those that remain, or if one has an outcome that can affect them.
    bool remove_mined();
    /// Applies the transactions that are not deferred to the state of the tip.  Returns false as
    /// `execute` does.
    bool repeat_executed(base::Time now, ledger::ValidationCache& cache);
    /// Fills the pool again, first with `reverted` and then with its own transactions.  Leaves out
    /// those that the chain contains, and defers none.  Returns those that are not valid.
    std::vector<RemovedTransaction> rebuild(const std::vector<RevertedTransaction>& reverted,
                                            base::Time now, ledger::ValidationCache& cache);
    void take_back(Arrival old, Rebuild& progress, base::Time now, ledger::ValidationCache& cache);
    /// Returns why the transaction must not return, although it may be valid.
    std::optional<RemovalReason> find_obstacle(const PendingTransaction& transaction,
                                               const MissingWrites& missing, base::Time now,
                                               ledger::ValidationCache& cache);
    /// Returns null unless the transaction is in a block of the chain that is in memory.
    [[nodiscard]] const ledger::Receipt* find_receipt(const base::EntryId& id) const;
    [[nodiscard]] ledger::TxContext next_block_context(base::Time now) const;
    /// Lets `time_needed` cover this `iat`, if it is not too far ahead.
    void allow_for(base::Time iat, base::Time now);

    chain::ValidBlockPtr tip_;
    std::unique_ptr<ledger::State> tip_state_;  // has a fixed address, to which `state_` refers
    std::unique_ptr<ledger::Overlay> state_;    // after the tip and the executed transactions
    BatchedTrie<PendingTransaction> pending_;
    std::map<std::uint64_t, Arrival> arrivals_;
    base::EntryIdMap<Arrival*> by_id_;
    std::map<base::WalletId, std::map<std::int64_t, base::EntryId>> wallets_;  // by seq
    BatchedTrie<std::int64_t> next_seq_;                                       // by wallet id
    base::Time first_expiry_;  // no pending transaction expires earlier
    std::int64_t executions_ = 0;
    std::size_t transactions_max_;
    std::uint64_t next_arrival_ = 0;
    std::int64_t gas_ = 0;
    std::int64_t failed_gas_ = 0;
    AccountBytes bytes_;
    ByteAllowance allowance_;
    FailedTransactions failed_;
    /// Wallets of which `remove_newest` has removed transactions.  They cannot send until the next
    /// block.
    std::set<base::WalletId> blocked_wallets_;
    std::vector<RemovedTransaction> displaced_;
    std::map<base::WalletId, std::int64_t> failures_;       // how many pending ones fail; never 0
    std::map<base::WalletId, std::int64_t> held_up_;        // the last `seq` for `list_held_up`
    std::map<base::WalletId, std::size_t> deferred_bytes_;  // by account; never 0
    bool has_executed_deferred_ = false;                    // on this tip
    std::vector<RemovedTransaction> invalid_;
    base::Time pending_since_;
    base::Time latest_iat_;  // of the transactions that were accepted
};

}  // namespace engine
