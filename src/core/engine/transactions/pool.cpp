// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/pool.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>

#include "base/assert.hpp"
#include "chain/next_block.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

namespace {

constexpr std::int64_t kAdminShare =
    10;  // admins go first in one of this number of parts of a block

constexpr const char* kAllowanceUsedUp =
    "a wallet without roles can store 8 MiB at once, then 1 MiB per hour";
constexpr const char* kTooManyFailed =
    "too many transactions of this wallet have failed; it can send again after some seconds";

base::Time latest_iat_allowed(const chain::ValidBlock& tip, base::Time now) {
    if (!chain::has_follow_ups(tip.rules)) return now;
    return {now.seconds + std::min(kSignerAheadSeconds, tip.params().future_seconds_max / 2)};
}

/// A refused approval has run the actions of its change, unless it has not got that far.
bool has_run_several_actions(const base::Json::Array& actions, Fault fault) {
    return actions.size() > 1 ||
           (*actions.front().find("action") == base::Json{"approve_change"} &&
            fault != Fault::no_such_change && fault != Fault::approved_before &&
            fault != Fault::missing_role && fault != Fault::bad_arguments);
}

std::int64_t gas_of_token(std::size_t bytes) {
    return ledger::kTxGas + (ledger::kTokenByteGas * static_cast<std::int64_t>(bytes));
}

}  // namespace

bool Pool::Attempt::is_applied() const {
    return receipt && receipt->status == contract::Status::applied;
}

bool Pool::Attempt::has_failed_in_actions() const {
    return receipt ? !is_applied() : base::rule(receipt.fault()).chapter == base::Chapter::actions;
}

Pool::Pool(chain::ValidBlockPtr tip, std::size_t transactions_max)
    : tip_{std::move(tip)},
      tip_state_{std::make_unique<ledger::State>(tip_->state)},
      state_{std::make_unique<ledger::Overlay>(tip_state_.get())},
      transactions_max_{transactions_max} {}

ledger::TxContext Pool::next_block_context(base::Time now) const {
    return chain::next_block_context(*tip_, time_needed(now));
}

base::Time Pool::time_needed(base::Time now) const {
    return std::clamp(latest_iat_, now, latest_iat_allowed(*tip_, now));
}

void Pool::allow_for(base::Time iat, base::Time now) {
    if (iat <= latest_iat_allowed(*tip_, now)) latest_iat_ = std::max(time_needed(now), iat);
}

std::optional<Pool::Oldest> Pool::oldest() const {
    if (empty()) return std::nullopt;
    const auto& first = arrivals_.begin()->second;
    return Oldest{first.transaction->id, first.since};
}

Pool::Outcome Pool::add(std::string_view token, base::Time now, ledger::ValidationCache& cache,
                        const Condition& condition) {
    return insert(token, {base::sha256(token)}, now, cache, true, condition);
}

Pool::Outcome Pool::add_deferred(std::string_view token, const base::EntryId& id, base::Time now,
                                 ledger::ValidationCache& cache) {
    if (size() < kDeferFromSize || has_executed_deferred_ || find(id) != nullptr)
        return insert(token, id, now, cache, true);
    const auto tx = ledger::verify_tx(token, id, tip_->state, cache);
    if (!tx) return tx.error();
    const auto sender = cache.wallets.find_by_key(tip_->state, (*tx)->jws.kid);
    if (sender == nullptr || !may_defer(**tx, *sender, now))
        return insert(token, id, now, cache, true);
    const auto queue = wallets_.find(sender->id);
    const auto seq = 1 + (queue == wallets_.end() ? ledger::last_seq(tip_->state, sender->id).seq
                                                  : queue->second.rbegin()->first);
    if ((*tx)->seq > seq) return Refusal{Fault::seq_gap};
    if ((*tx)->seq < seq && tip_->find_entry(id) != nullptr) return Refusal{Fault::seq_used};
    if ((*tx)->seq < seq) return insert(token, id, now, cache, true);
    allow_for((*tx)->iat, now);
    const auto account = account_of(*sender);
    PendingTransaction pending{.token = std::string{token},
                               .id = id,
                               .wallet = sender->id,
                               .seq = seq,
                               .gas = gas_of_token(token.size()),
                               .exp = (*tx)->exp,
                               .account = account};
    append(std::move(pending), std::nullopt, now).is_deferred = true;
    deferred_bytes_[account] += token.size();
    return Admission{id, true};
}

bool Pool::may_defer(const ledger::Transaction& tx, const ledger::Wallet& sender, base::Time now) {
    const auto account = account_of(sender);
    const auto deferred = deferred_bytes_.find(account);
    const auto bytes = tx.bytes + (deferred == deferred_bytes_.end() ? 0 : deferred->second);
    return !sender.revoked && !sender.roles.empty() && tx.network == tip_->network &&
           tx.iat <= latest_iat_allowed(*tip_, now) && tx.exp > time_needed(now) &&
           bytes <= kDeferredBytesMax && has_space(tx.bytes) &&
           check_wallet_limit(sender.id).has_value() && failed_.may_execute(account, now);
}

void Pool::end_deferral(Arrival& arrival) {
    if (!std::exchange(arrival.is_deferred, false)) return;
    const auto& transaction = *arrival.transaction;
    if ((deferred_bytes_.at(transaction.account) -= transaction.token.size()) == 0)
        deferred_bytes_.erase(transaction.account);
}

void Pool::execute_deferred(base::Time now, ledger::ValidationCache& cache) {
    if (!has_deferred()) return;
    has_executed_deferred_ = true;
    const auto since = pending_since_;
    std::ranges::move(rebuild({}, now, cache), std::back_inserter(invalid_));
    pending_since_ = since;
}

void Pool::execute_deferred(const base::EntryId& id, base::Time now,
                            ledger::ValidationCache& cache) {
    if (const auto found = by_id_.find(id); found != by_id_.end() && found->second->is_deferred)
        execute_wallet(base::WalletId{found->second->transaction->wallet}, now, cache);
}

void Pool::execute_wallet(const base::WalletId& wallet, base::Time now,
                          ledger::ValidationCache& cache) {
    const auto queue = wallets_.find(wallet);
    if (!has_deferred() || queue == wallets_.end()) return;
    auto next = queue->second.end();
    while (next != queue->second.begin() && by_id_.at(std::prev(next)->second)->is_deferred) --next;
    for (; next != queue->second.end(); ++next)
        if (!execute(*by_id_.at(next->second), now, cache)) return execute_deferred(now, cache);
}

bool Pool::execute(Arrival& arrival, base::Time now, ledger::ValidationCache& cache) {
    auto pending = *arrival.transaction;
    const auto tx = ledger::verify_tx(pending.token, pending.id, tip_->state, cache);
    if (!tx) return false;
    auto result = attempt(*tx, now, cache);
    if (!result.is_applied() ||
        account_of(*cache.wallets.find_by_key(tip_->state, (*tx)->jws.kid)) != pending.account)
        return false;
    end_deferral(arrival);
    gas_ += result.receipt->gas - std::exchange(pending.gas, result.receipt->gas);
    pending.digests = {};
    pending.digests.apply(pending.id, result.receipt->digests, now);
    arrival.transaction = pending_.put((*tx)->id.hash, std::move(pending));
    arrival.execution = commit(**tx, std::move(result), cache);
    return true;
}

Pool::Attempt Pool::attempt(const ledger::VerifiedTx& tx, base::Time now,
                            ledger::ValidationCache& cache) {
    ReadRecorder recorder{state_.get()};
    ledger::Overlay changes{&recorder};
    ++executions_;
    allow_for(tx->iat, now);
    auto receipt = ledger::apply_tx(tx, next_block_context(now), changes, cache);
    return {std::move(receipt), recorder.take_reads(), std::move(changes).take_diff()};
}

std::optional<RecordedExecution> Pool::commit(const ledger::Transaction& tx, Attempt applied,
                                              ledger::ValidationCache& cache) {
    state_->apply(std::move(applied.writes));
    // A correction of many rows has a short token, but writes whole records.
    constexpr std::size_t kSpareBytes = 64 << 10;  // 16 MiB in all
    return RecordedExecution::record(tx, std::move(applied.reads), std::move(*applied.receipt),
                                     tip_->state, size() < kPoolWalletMax ? kSpareBytes : 0, cache);
}

Pool::Outcome Pool::insert(std::string_view token, const base::EntryId& id, base::Time now,
                           ledger::ValidationCache& cache, bool is_charged,
                           const Condition& condition) {
    if (condition) execute_deferred(id, now, cache);  // a client waits for it
    const bool is_pending = find(id) != nullptr;
    if (is_pending && !condition) return Admission{id, false};
    const auto tx = ledger::verify_tx(token, id, tip_->state, cache);
    if (!tx) return tx.error();
    if (is_pending) {
        if (const auto allowed = condition(**tx, {}); !allowed) return allowed.error();
        return Admission{id, false};
    }
    const auto sender = cache.wallets.find_by_key(tip_->state, (*tx)->jws.kid);
    // The cache may have verified the token on a branch that contains the wallet.
    if (sender == nullptr) return Refusal{Fault::unknown_wallet};
    execute_wallet(sender->id, now, cache);
    if (!has_space(token.size())) execute_deferred(now, cache);
    if (const auto allowed = check_wallet_limit(sender->id); !allowed) return allowed.error();
    const auto account = account_of(*sender);
    if (is_charged && !failed_.may_execute(account, now))
        return Refusal{Fault::pool_wallet_full, kTooManyFailed};
    // For a transaction that was executed and is not kept.
    const auto charge_and_remember = [&](std::int64_t gas) {
        if (is_charged) failed_.charge(account, gas, now);
        failed_gas_ += gas;
        failed_.add(id, now);
    };
    const bool is_limited = sender->roles.empty() && is_charged;
    const auto token_bytes = static_cast<std::int64_t>(token.size());
    if (is_limited && !allowance_.covers(account, token_bytes, now))
        return Refusal{Fault::pool_wallet_full, kAllowanceUsedUp};
    auto result = attempt(*tx, now, cache);
    if (result.has_failed_in_actions() && has_deferred()) {
        execute_deferred(now, cache);  // it may depend on one of them
        result = attempt(*tx, now, cache);
    }
    const auto& receipt = result.receipt;
    if (!receipt) {
        // An action of the protocol can refuse after contracts have run.
        if (result.has_failed_in_actions())
            charge_and_remember(has_run_several_actions((*tx)->actions, receipt.fault())
                                    ? tip_->params().tx_gas_max
                                    : 0);
        return receipt.error();
    }
    if (receipt->status != contract::Status::applied) {
        charge_and_remember(receipt->gas);
        return *receipt;
    }
    ledger::DigestIndex digests;
    digests.apply(id, receipt->digests, now);
    if (condition)
        if (const auto allowed = condition(**tx, digests); !allowed) {
            failed_.charge(account, receipt->gas, now);
            return allowed.error();
        }
    // A byte that nodes store costs the same gas in a token and in a record of a contract.
    const auto stored = receipt->gas / ledger::kTokenByteGas;
    if (is_limited && !allowance_.covers(account, stored, now)) {
        charge_and_remember(receipt->gas);
        return Refusal{Fault::pool_wallet_full, kAllowanceUsedUp};
    }
    if (!has_space(token.size()) && !make_space(account, token.size())) {
        charge_and_remember(receipt->gas);
        return Refusal{Fault::pool_full};
    }
    if (is_limited) allowance_.spend(account, stored, now);
    PendingTransaction pending{std::string{token}, id, sender->id,         (*tx)->seq, receipt->gas,
                               (*tx)->exp,         0,  std::move(digests), account};
    append(std::move(pending), commit(**tx, std::move(result), cache), now);
    return Admission{id, true};
}

Pool::Arrival& Pool::append(PendingTransaction transaction,
                            std::optional<RecordedExecution> execution, base::Time now) {
    const auto id = transaction.id;
    if (empty()) pending_since_ = now;
    if (empty() || transaction.exp < first_expiry_) first_expiry_ = transaction.exp;
    wallets_[transaction.wallet].emplace(transaction.seq, id);
    next_seq_.put(transaction.wallet.hash, transaction.seq + 1);
    bytes_.add(transaction.account, transaction.wallet, transaction.token.size());
    gas_ += transaction.gas;
    transaction.arrival = next_arrival_;
    auto& arrival = arrivals_.try_emplace(arrivals_.end(), next_arrival_++)->second;
    arrival = {pending_.put(id.hash, std::move(transaction)), std::move(execution), now};
    by_id_.emplace(id, &arrival);
    return arrival;
}

void Pool::erase(const base::EntryId& id) {
    auto& arrival = *by_id_.extract(id).mapped();
    const auto& transaction = *arrival.transaction;
    end_deferral(arrival);
    bytes_.remove(transaction.account, transaction.wallet, transaction.token.size());
    gas_ -= transaction.gas;
    pending_.erase(id.hash);
    arrivals_.erase(std::uint64_t{transaction.arrival});
}

base::RuleResult<void> Pool::check_wallet_limit(const base::WalletId& wallet) const {
    const auto own = wallets_.find(wallet);
    if (own != wallets_.end() && own->second.size() >= kPoolWalletMax)
        return Fault::pool_wallet_full;
    if (blocked_wallets_.contains(wallet))
        return Refusal{Fault::pool_wallet_full, "the wallet can send again after the next block"};
    return {};
}

bool Pool::has_space(std::size_t token_bytes) const {
    const auto of_blocks = kPoolBlocks * static_cast<std::size_t>(tip_->params().block_entries_max);
    return size() < std::min(transactions_max_, std::max(kPoolMin, of_blocks)) &&
           bytes_.accounts().total() + token_bytes <= kPoolBytesMax;
}

bool Pool::make_space(const base::WalletId& account, std::size_t token_bytes) {
    while (!has_space(token_bytes)) {
        const auto& bytes = bytes_.accounts();
        const auto largest = bytes.largest();
        if (largest == account || bytes.of(largest) <= bytes.of(account) + token_bytes)
            return false;
        remove_newest(bytes_.largest_wallet(largest));
    }
    return true;
}

/// `state_` still contains the changes of the removed transaction, because it would take too long
/// to execute all others again.  The next block brings a new state.  Until then, the wallet must
/// not send: its next `seq` in `state_` is too high.
void Pool::remove_newest(const base::WalletId& wallet) {
    auto& queue = wallets_.at(wallet);
    const auto newest = std::prev(queue.end());
    const auto& removed = *find(newest->second);
    displaced_.push_back({removed.token, Refusal{Fault::pool_full}});
    if (queue.size() == 1)
        next_seq_.erase(wallet.hash);
    else
        next_seq_.put(wallet.hash, removed.seq);
    erase(newest->second);
    queue.erase(newest);
    if (queue.empty()) wallets_.erase(wallet);
    blocked_wallets_.insert(wallet);
}

std::vector<RemovedTransaction> Pool::take_displaced() {
    std::erase_if(displaced_, [this](const RemovedTransaction& removed) {
        const base::EntryId id{base::sha256(removed.token)};
        return find(id) != nullptr || tip_->find_entry(id) != nullptr;
    });
    return std::exchange(displaced_, {});
}

void Pool::reset_state() {
    *tip_state_ = tip_->state;
    state_ = std::make_unique<ledger::Overlay>(tip_state_.get());
    blocked_wallets_.clear();
    failed_.tip_changed();
}

void Pool::clear() {
    reset_state();
    next_seq_ = {};
    pending_ = {};
    arrivals_.clear();
    by_id_.clear();
    wallets_.clear();
    bytes_.clear();
    deferred_bytes_.clear();
    gas_ = 0;
}

bool Pool::remove_mined() {
    for (auto next = wallets_.begin(); next != wallets_.end();) {
        auto& [wallet, queue] = *next;
        while (!queue.empty() && tip_->find_entry(queue.begin()->second) != nullptr)
            erase(queue.extract(queue.begin()).mapped());
        if (queue.empty()) {
            next_seq_.erase(wallet.hash);
            next = wallets_.erase(next);
            continue;
        }
        if (queue.begin()->first != ledger::last_seq(tip_->state, wallet).seq + 1) return false;
        ++next;
    }
    return true;
}

bool Pool::repeat_executed(base::Time now, ledger::ValidationCache& cache) {
    reset_state();
    const auto block = next_block_context(now);
    return std::ranges::all_of(std::views::values(arrivals_), [&](Arrival& arrival) {
        return arrival.is_deferred ||
               (arrival.execution && arrival.execution->repeat(block, *state_, cache)) ||
               execute(arrival, now, cache);
    });
}

std::vector<RemovedTransaction> Pool::rebuild(const std::vector<std::string>& reverted,
                                              base::Time now, ledger::ValidationCache& cache) {
    auto old_arrivals = std::exchange(arrivals_, {});
    clear();
    std::vector<RemovedTransaction> removed;
    // Returns the gas of a transaction that is not kept, and otherwise 0.
    const auto add_again = [&](const std::string& token, const base::EntryId& id) -> std::int64_t {
        const auto gas_before = failed_gas_;
        auto outcome = insert(token, id, now, cache, false);
        if (auto* refusal = std::get_if<Refusal>(&outcome))
            removed.push_back({token, std::move(*refusal)});
        else if (auto* receipt = std::get_if<ledger::Receipt>(&outcome))
            removed.push_back({token, std::move(*receipt)});
        else
            return 0;
        return std::max(failed_gas_ - gas_before, gas_of_token(token.size()));
    };
    for (const auto& token : reverted)
        if (const base::EntryId id{base::sha256(token)}; tip_->find_entry(id) == nullptr)
            add_again(token, id);
    const auto block = next_block_context(now);
    for (auto& [transaction, execution, since, was_deferred] : std::views::values(old_arrivals)) {
        if (tip_->find_entry(transaction->id) != nullptr) continue;
        const bool fits = has_space(transaction->token.size()) &&
                          check_wallet_limit(transaction->wallet).has_value();
        if (fits && execution && execution->repeat(block, *state_, cache))
            append(*transaction, std::move(execution), now);
        else if (const auto gas = add_again(transaction->token, transaction->id); was_deferred)
            failed_.charge(transaction->account, gas, now);
        const auto* kept = find(transaction->id);
        if (kept == nullptr) continue;
        arrivals_.at(kept->arrival).since = since;
        // Reverted transactions come first, and must not hide how long the others have waited.
        auto& first = arrivals_.begin()->second;
        first.since = std::min(first.since, since);
    }
    return removed;
}

std::vector<RemovedTransaction> Pool::set_tip(chain::ValidBlockPtr tip,
                                              const std::vector<std::string>& reverted,
                                              base::Time now, ledger::ValidationCache& cache) {
    const bool has_new_params = tip->params() != tip_->params();
    if (has_new_params)
        for (auto& [number, arrival] : arrivals_) arrival.execution.reset();
    tip_ = std::move(tip);
    has_executed_deferred_ = false;
    pending_since_ = now;
    const bool is_updated = !has_new_params && reverted.empty() && remove_mined() &&
                            (size() >= kDeferFromSize || !has_deferred()) &&
                            repeat_executed(now, cache);
    return is_updated ? std::vector<RemovedTransaction>{} : rebuild(reverted, now, cache);
}

void Pool::use_copy_of_tip(chain::ValidBlockPtr copy) {
    JOT_ASSERT(copy->id() == tip_->id());
    *tip_state_ = copy->state;
    tip_ = std::move(copy);
}

std::vector<RemovedTransaction> Pool::expire(base::Time now, ledger::ValidationCache& cache) {
    if (empty() || first_expiry_ >= next_block_context(now).time) return {};
    return rebuild({}, now, cache);
}

std::vector<std::string> Pool::transactions_for_next_block(std::int64_t gas_max) const {
    using Position = std::map<std::int64_t, base::EntryId>::const_iterator;
    std::map<base::WalletId, std::pair<Position, Position>> queues;
    for (const auto& [wallet, queue] : wallets_) queues[wallet] = {queue.begin(), queue.end()};
    std::vector<std::string> tokens;
    std::int64_t gas = 0;
    std::int64_t bytes = 0;
    const auto take_in_turns = [&](std::vector<base::WalletId> wallets, const auto& has_space) {
        while (!wallets.empty()) {
            std::erase_if(wallets, [&](const auto& wallet) { return !queues.contains(wallet); });
            for (const auto& wallet : wallets) {
                auto& [next, end] = queues.at(wallet);
                const auto& transaction = *find(next->second);
                if (gas + transaction.gas > gas_max || !has_space()) return;
                gas += transaction.gas;
                bytes += std::ssize(transaction.token);
                tokens.push_back(transaction.token);
                if (++next == end) queues.erase(wallet);
            }
        }
    };
    const auto& params = tip_->params();
    take_in_turns(ledger::wallets_with_role(tip_->state, "admin"), [&] {
        return gas < std::min(gas_max, params.block_gas_max) / kAdminShare &&
               bytes < params.block_bytes_max / kAdminShare &&
               std::ssize(tokens) < params.block_entries_max / kAdminShare;
    });
    // If a block cannot take a transaction of each wallet, those that have waited longest go first.
    std::map<std::uint64_t, base::WalletId> by_arrival;
    for (const auto& [wallet, queue] : queues)
        by_arrival.emplace(find(queue.first->second)->arrival, wallet);
    const auto rest = std::views::values(by_arrival);
    take_in_turns({rest.begin(), rest.end()}, [] { return true; });
    return tokens;
}

const PendingTransaction* Pool::find(const base::EntryId& id) const {
    const auto found = by_id_.find(id);
    return found == by_id_.end() ? nullptr : found->second->transaction.get();
}

}  // namespace engine
