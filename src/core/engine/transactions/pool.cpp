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
    return insert(token, {base::sha256(token)}, now, cache, Source::client, condition);
}

Pool::Outcome Pool::add_deferred(std::string_view token, const base::EntryId& id, base::Time now,
                                 ledger::ValidationCache& cache) {
    if (size() < kDeferFromSize || has_executed_deferred_ || find(id) != nullptr)
        return add_from_peer(token, id, now, cache);
    const auto tx = ledger::verify_tx(token, id, tip_->state, cache);
    if (!tx) return tx.error();
    const auto sender = cache.wallets.find_by_key(tip_->state, (*tx)->jws.kid);
    if (sender == nullptr || !may_defer(**tx, *sender, now))
        return add_from_peer(token, id, now, cache);
    const auto queue = wallets_.find(sender->id);
    const auto seq = 1 + (queue == wallets_.end() ? ledger::last_seq(tip_->state, sender->id).seq
                                                  : queue->second.rbegin()->first);
    if ((*tx)->seq > seq) return Refusal{Fault::seq_gap};
    if ((*tx)->seq < seq && tip_->find_entry(id) != nullptr) return Refusal{Fault::seq_used};
    if ((*tx)->seq < seq) return add_from_peer(token, id, now, cache);
    allow_for((*tx)->iat, now);
    const auto account = account_of(*sender);
    PendingTransaction pending{.token = std::string{token},
                               .id = id,
                               .wallet = sender->id,
                               .seq = seq,
                               .gas = gas_of_token(token.size()),
                               .exp = (*tx)->exp,
                               .account = account};
    append(std::move(pending), now).is_deferred = true;
    deferred_bytes_[account] += token.size();
    return Admission{id, true};
}

std::optional<RemovalReason> Pool::restore(std::string_view token, base::Time now,
                                           ledger::ValidationCache& cache) {
    const base::EntryId id{base::sha256(token)};
    if (find(id) != nullptr) return std::nullopt;
    // This node no longer knows what a failing transaction had written.
    if (const auto tx = ledger::verify_tx(token, id, tip_->state, cache))
        if (const auto sender = cache.wallets.find_by_key(tip_->state, (*tx)->jws.kid);
            sender && has_failure(sender->id))
            return explain_dropped(token, now, cache);
    const auto outcome = insert(token, id, now, cache, Source::earlier);
    if (const auto* refusal = std::get_if<Refusal>(&outcome)) return *refusal;
    return std::nullopt;
}

RemovalReason Pool::explain_dropped(std::string_view token, base::Time now,
                                    ledger::ValidationCache& cache) {
    const auto tx = ledger::verify_tx(token, tip_->state, cache);
    if (!tx) return tx.error();
    auto result = attempt(*tx, now, cache);
    if (result.is_applied() || (!result.receipt && result.receipt.fault() == Fault::seq_gap))
        return DependsOnChange{};
    return result.receipt ? RemovalReason{std::move(*result.receipt)} : result.receipt.error();
}

bool Pool::may_defer(const ledger::Transaction& tx, const ledger::Wallet& sender, base::Time now) {
    const auto account = account_of(sender);
    const auto deferred = deferred_bytes_.find(account);
    const auto bytes = tx.bytes + (deferred == deferred_bytes_.end() ? 0 : deferred->second);
    return !sender.revoked && !sender.roles.empty() && tx.network == tip_->network &&
           tx.iat <= latest_iat_allowed(*tip_, now) && tx.exp > time_needed(now) &&
           bytes <= kDeferredBytesMax && has_space(tx.bytes) &&
           check_wallet_limit(sender.id).has_value() && failed_.may_execute(account, now) &&
           !has_failure(sender.id);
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
    const auto& receipt = result.receipt;
    if (!receipt || (!result.is_applied() && !arrival.is_failing) ||
        (arrival.expected && arrival.expected->is_contradicted_by(*receipt)) ||
        account_of(*cache.wallets.find_by_key(tip_->state, (*tx)->jws.kid)) != pending.account)
        return false;
    end_deferral(arrival);
    gas_ += receipt->gas - std::exchange(pending.gas, receipt->gas);
    pending.digests = {};
    pending.digests.apply(pending.id, receipt->digests, now);
    arrival.transaction = pending_.put((*tx)->id.hash, std::move(pending));
    commit(**tx, std::move(result), arrival, cache);
    return true;
}

Pool::Attempt Pool::attempt(const ledger::VerifiedTx& tx, base::Time now,
                            ledger::ValidationCache& cache,
                            const std::optional<base::WalletId>& sender) {
    ReadRecorder recorder{state_.get()};
    ledger::Overlay changes{&recorder};
    if (sender) ledger::put_last_seq(changes, *sender, {tx->seq - 1, tip_->height().value});
    ++executions_;
    allow_for(tx->iat, now);
    auto context = next_block_context(now);
    if (sender) context.time = std::min(context.time, base::Time{tx->exp.seconds - 1});
    auto receipt = ledger::apply_tx(tx, context, changes, cache);
    return {std::move(receipt), recorder.take_reads(), std::move(changes).take_diff()};
}

void Pool::commit(const ledger::Transaction& tx, Attempt result, Arrival& arrival,
                  ledger::ValidationCache& cache) {
    state_->apply(std::move(result.writes));
    if (arrival.expected)
        arrival.expected->follow(*result.receipt);
    else
        arrival.expected.emplace(result.receipt->changes);
    set_failing(arrival, !result.is_applied());
    // A correction of many rows has a short token, but writes whole records.
    constexpr std::size_t kSpareBytes = 64 << 10;  // 16 MiB in all
    arrival.execution = arrival.is_failing
                            ? std::nullopt
                            : RecordedExecution::record(
                                  tx, std::move(result.reads), std::move(*result.receipt),
                                  tip_->state, size() <= kPoolWalletMax ? kSpareBytes : 0, cache);
}

void Pool::set_failing(Arrival& arrival, bool is_failing) {
    if (std::exchange(arrival.is_failing, is_failing) == is_failing) return;
    const auto& wallet = arrival.transaction->wallet;
    if ((failures_[wallet] += is_failing ? 1 : -1) == 0) failures_.erase(wallet);
}

Pool::Outcome Pool::insert(std::string_view token, const base::EntryId& id, base::Time now,
                           ledger::ValidationCache& cache, Source source,
                           const Condition& condition, const OnKept& on_kept) {
    const bool is_charged = source != Source::earlier;
    if (condition) execute_deferred(id, now, cache);  // a client waits for it
    const bool is_pending = find(id) != nullptr;
    if (is_pending && !condition) return Admission{id, false};
    const auto tx = ledger::verify_tx(token, id, tip_->state, cache);
    if (!tx) return tx.error();
    if (is_pending) {
        if (const auto allowed = condition({**tx, {}, nullptr, *state_}); !allowed)
            return allowed.error();
        return Admission{id, false};
    }
    const auto sender = cache.wallets.find_by_key(tip_->state, (*tx)->jws.kid);
    // The cache may have verified the token on a branch that contains the wallet.
    if (sender == nullptr) return Refusal{Fault::unknown_wallet};
    execute_wallet(sender->id, now, cache);
    if (!has_space(token.size())) execute_deferred(now, cache);
    if (const auto allowed = check_wallet_limit(sender->id); !allowed) return allowed.error();
    if (source == Source::peer && has_failure(sender->id))
        return Refusal{Fault::pool_wallet_full, "an earlier transaction of this wallet fails"};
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
    if (!result.is_applied() && source == Source::client) {
        charge_and_remember(receipt->gas);
        return *receipt;
    }
    if (!result.is_applied() && is_charged) failed_.charge(account, receipt->gas, now);
    ledger::DigestIndex digests;
    digests.apply(id, receipt->digests, now);
    if (condition)
        if (const auto allowed = condition({**tx, digests, &*receipt, *state_}); !allowed) {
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
    if (on_kept) on_kept(*receipt);
    PendingTransaction pending{std::string{token}, id, sender->id,         (*tx)->seq, receipt->gas,
                               (*tx)->exp,         0,  std::move(digests), account};
    commit(**tx, std::move(result), append(std::move(pending), now), cache);
    return Admission{id, true};
}

Pool::Arrival& Pool::append(PendingTransaction transaction, base::Time now) {
    const auto id = transaction.id;
    if (empty()) pending_since_ = now;
    if (empty() || transaction.exp < first_expiry_) first_expiry_ = transaction.exp;
    wallets_[transaction.wallet].emplace(transaction.seq, id);
    next_seq_.put(transaction.wallet.hash, transaction.seq + 1);
    bytes_.add(transaction.account, transaction.wallet, transaction.token.size());
    gas_ += transaction.gas;
    transaction.arrival = next_arrival_;
    auto& arrival = arrivals_.try_emplace(arrivals_.end(), next_arrival_++)->second;
    arrival = {pending_.put(id.hash, std::move(transaction)), std::nullopt, now};
    by_id_.emplace(id, &arrival);
    return arrival;
}

void Pool::erase(const base::EntryId& id) {
    auto& arrival = *by_id_.extract(id).mapped();
    const auto& transaction = *arrival.transaction;
    end_deferral(arrival);
    set_failing(arrival, false);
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
    failures_.clear();
    gas_ = 0;
}

bool Pool::remove_mined() {
    for (auto next = wallets_.begin(); next != wallets_.end();) {
        auto& [wallet, queue] = *next;
        while (!queue.empty() && tip_->find_entry(queue.begin()->second) != nullptr) {
            const auto& expected = by_id_.at(queue.begin()->second)->expected;
            if (const auto* receipt = find_receipt(queue.begin()->second);
                receipt != nullptr &&
                (receipt->status != contract::Status::applied
                     ? queue.size() > 1 || (expected && expected->was_in_block())
                     : expected && expected->is_contradicted_by(*receipt)))
                return false;
            erase(queue.extract(queue.begin()).mapped());
        }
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

const ledger::Receipt* Pool::find_receipt(const base::EntryId& id) const {
    const auto* position = tip_->find_entry(id);
    const auto* block = position == nullptr ? nullptr : tip_->ancestor(position->height);
    return block == nullptr ? nullptr
                            : &block->receipts.at(static_cast<std::size_t>(position->index));
}

std::optional<RemovalReason> Pool::find_obstacle(const PendingTransaction& transaction,
                                                 const MissingWrites& missing, base::Time now,
                                                 ledger::ValidationCache& cache) {
    const auto& sender = transaction.wallet;
    const auto tx = ledger::verify_tx(transaction.token, transaction.id, tip_->state, cache);
    if (!tx) return std::nullopt;
    // Even one that cannot return needs this check, because its sender may sign it again.
    auto result = attempt(*tx, now, cache, sender);
    const auto is_mistaken = [&](const auto& record) {
        return missing.is_mistaken(sender, record.first, *state_);
    };
    if (result.is_applied() && (std::ranges::any_of(result.reads, is_mistaken) ||
                                std::ranges::any_of(result.writes, is_mistaken)))
        return DependsOnChange{};
    if (!missing.has_dropped(sender) || (*tx)->seq <= ledger::last_seq(*state_, sender).seq ||
        (*tx)->exp < next_block_context(now).time)
        return std::nullopt;
    if (!result.receipt) return result.receipt.error();
    if (!result.is_applied()) return std::move(*result.receipt);
    return Refusal{Fault::seq_gap, kFollowsDropped};
}

void Pool::take_back(Arrival old, Rebuild& progress, base::Time now,
                     ledger::ValidationCache& cache) {
    const auto& transaction = *old.transaction;
    const auto& sender = transaction.wallet;
    auto& missing = progress.missing;
    if (tip_->find_entry(transaction.id) != nullptr) {
        if (const auto* receipt = find_receipt(transaction.id)) {
            missing.add_result(sender, old.expected, *receipt);
            if (receipt->status != contract::Status::applied)
                progress.refused_in_chain.insert(sender);
        }
        return;
    }
    if (!missing.concerns(sender) && has_space(transaction.token.size()) &&
        check_wallet_limit(sender) && old.execution &&
        old.execution->repeat(next_block_context(now), *state_, cache)) {
        auto& arrival = append(transaction, now);
        arrival.execution = std::move(old.execution);
        arrival.expected = std::move(old.expected);
        return;
    }
    const auto gas_before = failed_gas_;
    auto why =
        missing.concerns(sender) ? find_obstacle(transaction, missing, now, cache) : std::nullopt;
    const auto compare = [&](const ledger::Receipt& receipt) {
        missing.add_result(sender, old.expected, receipt);
        if (old.expected) old.expected->follow(receipt);
        if (old.is_deferred && receipt.status != contract::Status::applied)
            failed_.charge(transaction.account, receipt.gas, now);
    };
    if (!why) {
        auto outcome =
            insert(transaction.token, transaction.id, now, cache, Source::earlier, {}, compare);
        if (auto* refusal = std::get_if<Refusal>(&outcome)) why = std::move(*refusal);
    }
    if (!why) {
        if (old.expected) by_id_.at(transaction.id)->expected = std::move(old.expected);
        return;
    }
    missing.add_dropped(sender, old.expected);
    progress.removed.push_back({transaction.token, std::move(*why)});
    if (old.is_deferred)
        failed_.charge(transaction.account,
                       std::max(failed_gas_ - gas_before, gas_of_token(transaction.token.size())),
                       now);
}

std::vector<RemovedTransaction> Pool::rebuild(const std::vector<RevertedTransaction>& reverted,
                                              base::Time now, ledger::ValidationCache& cache) {
    auto old_arrivals = std::exchange(arrivals_, {});
    clear();
    Rebuild progress;
    for (const auto& [token, receipt] : reverted)
        take_back({.transaction = std::make_shared<const PendingTransaction>(PendingTransaction{
                       .token = token, .id = receipt.id, .wallet = receipt.sender, .exp = {}}),
                   .execution = std::nullopt,
                   .since = now,
                   .expected = ExpectedWrites{receipt.changes, true}},
                  progress, now, cache);
    for (auto& old : std::views::values(old_arrivals)) {
        const auto transaction = old.transaction;
        const auto since = old.since;
        take_back(std::move(old), progress, now, cache);
        const auto* kept = find(transaction->id);
        // The leader could not take a transaction before the failure that it follows.
        if (kept == nullptr || progress.refused_in_chain.contains(kept->wallet)) continue;
        arrivals_.at(kept->arrival).since = since;
        // Reverted transactions come first, and must not hide how long the others have waited.
        auto& first = arrivals_.begin()->second;
        first.since = std::min(first.since, since);
    }
    for (const auto& [wallet, queue] : wallets_)
        if (has_failure(wallet) || progress.refused_in_chain.contains(wallet))
            held_up_[wallet] = queue.rbegin()->first;
    return std::move(progress.removed);
}

std::vector<base::EntryId> Pool::list_held_up() {
    std::erase_if(held_up_, [this](const auto& one) {
        const auto queue = wallets_.find(one.first);
        return queue == wallets_.end() || queue->second.begin()->first > one.second;
    });
    std::vector<base::EntryId> ids;
    for (const auto& wallet : std::views::keys(held_up_))
        for (const auto& id : std::views::values(wallets_.at(wallet))) {
            ids.push_back(id);
            if (by_id_.at(id)->is_failing) break;
        }
    return ids;
}

std::vector<RemovedTransaction> Pool::set_tip(chain::ValidBlockPtr tip,
                                              const std::vector<RevertedTransaction>& reverted,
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
