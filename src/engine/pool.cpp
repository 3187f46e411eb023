// SPDX-License-Identifier: Apache-2.0
#include "engine/pool.hpp"

#include <algorithm>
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

/// Returns true if the transaction broke a rule that depends on its actions.
bool is_about_actions(const Refusal& why) {
    return base::rule(why.fault).chapter == base::Chapter::actions;
}

}  // namespace

Pool::Pool(chain::ValidBlockPtr tip, std::size_t transactions_max)
    : tip_{std::move(tip)},
      state_{std::make_unique<ledger::Overlay>(&tip_->state)},
      transactions_max_{transactions_max} {}

ledger::TxContext Pool::next_block_context(base::Time now) const {
    return chain::next_block_context(*tip_, now);
}

Pool::Outcome Pool::add(std::string_view token, base::Time now, ledger::ValidationCache& cache,
                        const Condition& condition) {
    return insert(token, now, cache, true, condition);
}

Pool::Outcome Pool::insert(std::string_view token, base::Time now, ledger::ValidationCache& cache,
                           bool is_charged, const Condition& condition) {
    const base::EntryId id{base::sha256(token)};
    const bool is_pending = find(id) != nullptr;
    if (is_pending && !condition) return Added{id, false};
    const auto tx = ledger::verify_tx(token, tip_->state, cache);
    if (!tx) return tx.error();
    if (is_pending) {
        if (const auto allowed = condition(**tx, {}); !allowed) return allowed.error();
        return Added{id, false};
    }
    const auto sender = cache.wallets.find_by_key(tip_->state, (*tx)->jws.kid);
    // The cache may have verified the token on a branch that contains the wallet.
    if (sender == nullptr) return Refusal{Fault::unknown_wallet};
    if (const auto own = wallets_.find(sender->id);
        own != wallets_.end() && own->second.size() >= kPoolWalletMax)
        return Refusal{Fault::pool_wallet_full};
    if (blocked_wallets_.contains(sender->id))
        return Refusal{Fault::pool_wallet_full, "the wallet can send again after the next block"};
    if (is_charged && !failed_.may_execute(sender->id, now))
        return Refusal{Fault::pool_wallet_full, kTooManyFailed};
    // For a transaction that was executed and is not kept.
    const auto charge_and_remember = [&](std::int64_t gas) {
        if (is_charged) failed_.charge(sender->id, gas, now);
        failed_gas_ += gas;
        failed_.add(id, now);
    };
    const bool is_limited = sender->roles.empty() && is_charged;
    const auto token_bytes = static_cast<std::int64_t>(token.size());
    if (is_limited && !allowance_.covers(sender->id, token_bytes, now))
        return Refusal{Fault::pool_wallet_full, kAllowanceUsedUp};
    ledger::Overlay attempt{state_.get()};
    auto receipt = ledger::apply_tx(*tx, next_block_context(now), attempt, cache);
    if (!receipt) {
        // An action of the protocol can refuse after contracts have run.
        if (is_about_actions(receipt.error()))
            charge_and_remember((*tx)->actions.size() > 1 ? tip_->params().tx_gas_max : 0);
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
            failed_.charge(sender->id, receipt->gas, now);
            return allowed.error();
        }
    // A byte that nodes store costs the same gas in a token and in a record of a contract.
    const auto stored = receipt->gas / ledger::kTokenByteGas;
    if (is_limited && !allowance_.covers(sender->id, stored, now)) {
        charge_and_remember(receipt->gas);
        return Refusal{Fault::pool_wallet_full, kAllowanceUsedUp};
    }
    if (!has_space(token.size()) && !make_space(sender->id, token.size())) {
        charge_and_remember(receipt->gas);
        return Refusal{Fault::pool_full};
    }
    if (is_limited) allowance_.spend(sender->id, stored, now);
    state_->apply(attempt.diff());
    pending_ =
        pending_.put(id.hash, PendingTransaction{std::string{token}, id, sender->id, (*tx)->seq,
                                                 receipt->gas, (*tx)->exp, next_arrival_, digests});
    if (arrivals_.empty()) pending_since_ = now;
    arrivals_.emplace(next_arrival_++, id);
    wallets_[sender->id].emplace((*tx)->seq, id);
    bytes_.add(sender->id, token.size());
    gas_ += receipt->gas;
    return Added{id, true};
}

bool Pool::has_space(std::size_t token_bytes) const {
    return size() < transactions_max_ && bytes_.total() + token_bytes <= kPoolBytesMax;
}

bool Pool::make_space(const base::WalletId& sender, std::size_t token_bytes) {
    while (!has_space(token_bytes)) {
        const auto largest = bytes_.largest();
        if (largest == sender || bytes_.of(largest) <= bytes_.of(sender) + token_bytes)
            return false;
        remove_newest(largest);
    }
    return true;
}

/// `state_` still contains the changes of the removed transaction, because it would take too long
/// to execute all others again.  The next block brings a new state.  Until then, the wallet must
/// not send: its next `seq` in `state_` is too high.
void Pool::remove_newest(const base::WalletId& wallet) {
    auto& queue = wallets_.at(wallet);
    const auto newest = std::prev(queue.end());
    const auto& removed = *pending_.find(newest->second.hash);
    bytes_.remove(wallet, removed.token.size());
    gas_ -= removed.gas;
    arrivals_.erase(removed.arrival);
    pending_ = pending_.erase(newest->second.hash);
    queue.erase(newest);
    if (queue.empty()) wallets_.erase(wallet);
    blocked_wallets_.insert(wallet);
}

std::vector<RemovedTransaction> Pool::rebuild(const std::vector<std::string>& tokens,
                                              base::Time now, ledger::ValidationCache& cache) {
    state_ = std::make_unique<ledger::Overlay>(&tip_->state);
    pending_ = {};
    arrivals_.clear();
    wallets_.clear();
    bytes_.clear();
    gas_ = 0;
    blocked_wallets_.clear();
    failed_.tip_changed();
    std::vector<RemovedTransaction> removed;
    for (const auto& token : tokens) {
        auto outcome = insert(token, now, cache, false);
        if (auto* refusal = std::get_if<Refusal>(&outcome))
            removed.push_back({token, std::move(*refusal)});
        else if (auto* receipt = std::get_if<ledger::Receipt>(&outcome))
            removed.push_back({token, std::move(*receipt)});
    }
    return removed;
}

std::vector<RemovedTransaction> Pool::set_tip(chain::ValidBlockPtr tip,
                                              const std::vector<std::string>& reverted,
                                              base::Time now, ledger::ValidationCache& cache) {
    tip_ = std::move(tip);
    std::vector<std::string> tokens;
    for (const auto& token : reverted)
        if (tip_->find_entry({base::sha256(token)}) == nullptr) tokens.push_back(token);
    for (const auto& [arrival, id] : arrivals_)
        if (tip_->find_entry(id) == nullptr) tokens.push_back(pending_.find(id.hash)->token);
    return rebuild(tokens, now, cache);
}

void Pool::use_copy_of_tip(chain::ValidBlockPtr copy) {
    JOT_ASSERT(copy->id() == tip_->id());
    auto state = std::make_unique<ledger::Overlay>(&copy->state);
    state->apply(state_->diff());
    state_ = std::move(state);
    tip_ = std::move(copy);
}

std::vector<RemovedTransaction> Pool::expire(base::Time now, ledger::ValidationCache& cache) {
    const auto time = next_block_context(now).time;
    const auto has_expired = [&](const auto& arrival) {
        return pending_.find(arrival.second.hash)->exp < time;
    };
    if (std::ranges::none_of(arrivals_, has_expired)) return {};
    std::vector<std::string> tokens;
    tokens.reserve(arrivals_.size());
    for (const auto& [arrival, id] : arrivals_) tokens.push_back(pending_.find(id.hash)->token);
    return rebuild(tokens, now, cache);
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
                const auto& transaction = *pending_.find(next->second.hash);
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
    const auto rest = std::views::keys(queues);
    take_in_turns({rest.begin(), rest.end()}, [] { return true; });
    return tokens;
}

const PendingTransaction* Pool::find(const base::EntryId& id) const {
    return pending_.find(id.hash);
}

std::map<base::WalletId, std::int64_t> Pool::next_seq_by_wallet() const {
    std::map<base::WalletId, std::int64_t> next;
    for (const auto& [wallet, queue] : wallets_) next[wallet] = queue.rbegin()->first + 1;
    return next;
}

}  // namespace engine
