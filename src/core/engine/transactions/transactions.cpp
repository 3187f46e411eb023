// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/transactions.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/peers/answers.hpp"
#include "ledger/actions.hpp"
#include "private_data/exchange.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

namespace {

/// Returns true if no honest node sends a token that breaks this rule.
bool is_hostile(Fault fault) {
    const auto& rule = base::rule(fault);
    switch (rule.chapter) {
        case base::Chapter::encodings:
        case base::Chapter::tokens:
        case base::Chapter::blocks: return rule.retry == base::Retry::never;
        case base::Chapter::transactions:
        case base::Chapter::actions:
        case base::Chapter::finality: return false;
    }
    std::unreachable();
}

/// Returns true if a block that is too old for `find_entry` may contain the transaction.
bool may_be_in_old_block(const std::string& token, const chain::ValidBlock& tip,
                         ledger::ValidationCache& cache) {
    const auto tx = ledger::parse_tx(token);
    if (!tx || tip.entries.first_height().value <= 1) return false;
    const auto sender = cache.wallets.find_by_key(tip.state, tx->jws.kid);
    // A wallet that has replaced its key is no longer found.
    return sender == nullptr || tx->seq <= ledger::last_seq(tip.state, sender->id).seq;
}

/// The transactions of the blocks from `tip` down to `common`, oldest first.
std::vector<RevertedTransaction> reverted_transactions(const chain::ValidBlock& tip,
                                                       const chain::ValidBlock& common,
                                                       LostTransactions& lost) {
    std::vector<RevertedTransaction> reverted;
    for (auto height = common.height().next(); height <= tip.height(); height = height.next()) {
        const auto& block = *tip.ancestor(height);
        for (std::size_t i = 0; i < block.receipts.size(); ++i) {
            if (!ledger::is_transaction(block.receipts[i])) continue;
            reverted.push_back({block.content.entries[i], block.receipts[i]});
            lost.block_reverted(block.receipts[i].id, height);
        }
    }
    return reverted;
}

}  // namespace

Transactions::Transactions(const Context& context, const Connections& connections,
                           std::int64_t unfinal_bytes_max,
                           std::shared_ptr<const private_data::Exchange> exchange)
    : Handler{context},
      connections_{connections},
      pool_{chain_.tip()},
      unfinal_{unfinal_bytes_max},
      lost_{[exchange = std::move(exchange)](const base::ValueId& id) {
          return exchange ? exchange->read_disclosure(id) : std::nullopt;
      }} {}

bool Transactions::exceeds_memory(const std::string& token, bool is_submitted) const {
    if (!unfinal_.is_full()) return false;
    const auto tx = ledger::parse_tx(token);
    const auto& tip = *chain_.tip();
    if (!tx || pool_.find(tx->id) != nullptr || tip.find_entry(tx->id) != nullptr) return false;
    const auto sender = cache_.wallets.find_by_key(tip.state, tx->jws.kid);
    if (sender == nullptr || !sender->has_role("admin")) return true;
    // Admins restore finality with actions of the protocol.  A peer may have accepted other
    // transactions of the admin, which must enter a block before these.
    return is_submitted && std::ranges::any_of(tx->actions, [](const base::Json& action) {
               return ledger::find_protocol_action(*action.find("action")->string()) == nullptr;
           });
}

Pool::Outcome Transactions::add_submitted(const std::string& token,
                                          const Pool::Condition& condition) {
    if (exceeds_memory(token, true)) return Refusal{Fault::finality_stalled};
    return pool_.add(token, now_, cache_, condition);
}

void Transactions::publish_submitted(const base::EntryId& id, const TokenSubmitted& event) {
    outbox_.add(StorePending{event.token});
    const auto& pending = *pool_.find(id);
    note_pending(pending, event.disclosures);
    outbox_.add(LogLine{.text = "transaction " + id.hex() + " is pending", .is_debug = true});
    if (event.disclosures.empty())
        batch_.push(id, event.token.size());
    else
        batch_.announce(id, std::nullopt);  // the readers have got it with the private values
    add_early_transactions(pending.wallet, pending.seq + 1);
}

void Transactions::note_pending(const PendingTransaction& pending,
                                const std::vector<contract::Disclosure>& given) {
    if (!lost_.has_wallet(pending.wallet)) return;
    if (const auto tx = ledger::verify_tx(pending.token, pending.id, chain_.tip()->state, cache_))
        lost_.transaction_seen(**tx, pending.wallet, given);
}

Pool::Outcome Transactions::add_to_pool(const std::string& token, const base::EntryId& id,
                                        wire::PeerId from) {
    auto outcome = may_defer_ ? pool_.add_deferred(token, id, now_, cache_)
                              : pool_.add_from_peer(token, id, now_, cache_);
    if (const auto* added = std::get_if<Pool::Admission>(&outcome); added && added->is_new) {
        outbox_.add(StorePending{token});  // a transaction of our clients may come to depend on it
        batch_.announce(id, from);
        note_pending(*pool_.find(id));
    }
    return outcome;
}

void Transactions::execute_for(const wire::PrivateMessage& message) {
    std::visit(
        [this](const auto& content) {
            if constexpr (requires { content.items; })
                for (const auto& item : content.items)
                    pool_.execute_deferred(item.transaction, now_, cache_);
        },
        message);
}

bool Transactions::allow_deferring(bool is_allowed) {
    may_defer_ = is_allowed;
    const bool must_execute = !is_allowed && pool_.has_deferred();
    if (must_execute) pool_.execute_deferred(now_, cache_);
    keep_lost(pool_.take_invalid());
    return must_execute;
}

base::RuleResult<void> Transactions::add_from_peer(const std::string& token,
                                                   const base::EntryId& id, wire::PeerId from) {
    if (exceeds_memory(token, false)) return {};
    const auto outcome = add_to_pool(token, id, from);
    if (const auto* why = std::get_if<Refusal>(&outcome)) {
        if (is_hostile(why->fault)) return *why;
        if (why->fault == Fault::seq_gap) keep_early_transaction(token, id, from);
    }
    const auto* added = std::get_if<Pool::Admission>(&outcome);
    if (added == nullptr || !added->is_new) return {};
    outbox_.work().useful_bytes += std::ssize(token);
    const auto& pending = *pool_.find(added->id);
    add_early_transactions(pending.wallet, pending.seq + 1);
    return {};
}

void Transactions::on(const TransactionRestored& event) {
    const base::EntryId id{base::sha256(event.token)};
    if (chain_.tip()->find_entry(id) != nullptr) return;
    // A sender who is told that a transaction is lost sends its actions a second time.
    if (!event.was_lost && may_be_in_old_block(event.token, *chain_.tip(), cache_)) return;
    // The block log may have brought the transaction back already, with the original reason.
    if (std::ranges::count(*lost_.all(), id, &LostTransaction::id) > 0) return;
    // Otherwise each start would keep it for another week.
    const auto tx = ledger::parse_tx(event.token);
    if (event.height && !event.is_abandoned && tx && tx->exp.seconds + kLostSeconds < now_.seconds)
        return;
    if (event.height) lost_.block_reverted(id, *event.height);
    if (auto why = take_restored(event)) return keep_lost({{event.token, std::move(*why)}});
    if (event.is_abandoned) batch_.announce(id, std::nullopt);
}

std::optional<RemovalReason> Transactions::take_restored(const TransactionRestored& event) {
    if (event.needs_check) return DependsOnChange{};
    // The sender may have been told, and may have entered the change again.
    if (event.was_lost && !event.is_abandoned) {
        auto why = pool_.explain_dropped(event.token, now_, cache_);
        if (!std::holds_alternative<DependsOnChange>(why)) return why;
        return Refusal{base::Fault::seq_gap, kFollowsDropped};
    }
    if (!event.is_abandoned) return pool_.restore(event.token, now_, cache_);
    auto outcome = pool_.add(event.token, now_, cache_);
    if (auto* refusal = std::get_if<Refusal>(&outcome)) return std::move(*refusal);
    if (auto* receipt = std::get_if<ledger::Receipt>(&outcome)) return std::move(*receipt);
    return std::nullopt;
}

void Transactions::tick() {
    keep_lost(pool_.take_displaced());
    keep_lost(pool_.expire(now_, cache_));
    lost_.clean_up(*chain_.tip(), now_);
    changed_.clean_up(now_);
    early_transactions_.expire(now_);
    announce_held_up();
    // Witnesses must know a transaction that the leader leaves out.
    announce(relayed_.front(), connections_.peers().ready(), {});
    relayed_.front() = std::exchange(relayed_.back(), {});
}

std::vector<std::string> Transactions::tip_changed(const chain::ValidBlock& old_tip,
                                                   const chain::ValidBlock& common) {
    const auto& tip = chain_.tip();
    unfinal_.tip_changed(common, chain_);
    const auto reverted = reverted_transactions(old_tip, common, lost_);
    auto removed = pool_.set_tip(tip, reverted, now_, cache_);
    for (const auto& [token, receipt] : reverted)
        if (pool_.find(receipt.id) != nullptr) outbox_.add(StorePending{token});
    changed_.chain_changed(old_tip, common, *tip);
    auto lines = lost_.add_removed(std::move(removed), old_tip, *tip, cache_);
    lost_.chain_changed(common, *tip, now_, cache_);
    return lines;
}

void Transactions::announce_held_up() {
    if (connections_.holds_transactions()) return;
    for (const auto& id : pool_.list_held_up()) batch_.announce(id, std::nullopt);
}

void Transactions::continue_after_block() {
    announce_held_up();
    for (const auto& wallet : early_transactions_.wallets())
        add_early_transactions(wallet, ledger::last_seq(chain_.tip()->state, wallet).seq + 1);
}

void Transactions::send_batch(const base::BlockId& head) {
    if (batch_.empty()) return;
    auto batch = std::exchange(batch_, {});
    const auto targets = connections_.push_targets(head);
    if (!targets.empty())
        for (auto& part : answer(wire::Get{batch.pushed()}, pool_, chain_))
            outbox_.push_each(targets, std::move(part));
    const auto urgent = connections_.relay_targets();
    announce(batch, urgent, targets);

    // The other members usually have a transaction from its first node, or soon get it in a block.
    std::vector<wire::PeerId> others;
    std::ranges::set_difference(connections_.peers().ready(), urgent, std::back_inserter(others));
    if (others.empty()) return;
    batch.move_relayed_to(relayed_.back());
    announce(batch, others, targets);
}

void Transactions::announce(const GossipBatch& batch, const std::vector<wire::PeerId>& peers,
                            const std::vector<wire::PeerId>& push_targets) {
    const auto is_pending = [this](const base::EntryId& id) { return pool_.find(id) != nullptr; };
    for (const auto peer : peers) {
        const bool is_target = std::ranges::binary_search(push_targets, peer);
        for (auto& ids : batch.announcements(peer, is_target, is_pending))
            outbox_.send(peer, std::move(ids));
    }
}

void Transactions::describe(View& view) const {
    view.pending = pool_.all();
    view.pending_count = pool_.size();
    view.pending_since =
        pool_.empty() ? now_ : std::max(chain_.tip()->header().iat, pool_.pending_since());
    view.next_seq = pool_.next_seq_by_wallet();
    view.lost = lost_.all();
    view.changed = changed_.all();
    view.unfinal_bytes = unfinal_.bytes();
    view.is_unfinal_memory_full = unfinal_.is_full();
}

void Transactions::keep_early_transaction(const std::string& token, const base::EntryId& id,
                                          wire::PeerId from) {
    const auto& state = chain_.tip()->state;
    const auto tx = ledger::verify_tx(token, id, state, cache_);
    const auto* hello = connections_.peers().hello(from);
    if (!tx || hello == nullptr) return;
    if (const auto sender = cache_.wallets.find_by_key(state, (*tx)->jws.kid))
        early_transactions_.add(sender->id, (*tx)->seq,
                                {token, from, id, hello->height, hello->head}, *chain_.tip(), now_);
}

void Transactions::add_early_transactions(base::WalletId wallet, std::int64_t seq) {
    for (; !pool_.has_failure(wallet); ++seq) {
        const auto next = early_transactions_.take(wallet, seq, *chain_.tip(), now_);
        if (!next) return request_again(wallet, seq);
        if (!std::holds_alternative<Pool::Admission>(
                add_to_pool(next->token, next->id, next->from)))
            return early_transactions_.drop_after(wallet, seq, now_);
    }
    early_transactions_.drop_after(wallet, seq - 1, now_);
}

void Transactions::request_again(const base::WalletId& wallet, std::int64_t seq) {
    for (auto& [peer, ids] : early_transactions_.take_foreign(wallet, seq, *chain_.tip())) {
        ids.resize(std::min(ids.size(), wire::kIdsMax));
        if (connections_.peers().hello(peer) != nullptr)
            outbox_.send(peer, wire::Get{std::move(ids)});
    }
}

void Transactions::keep_lost(std::vector<RemovedTransaction> removed) {
    const auto& tip = *chain_.tip();
    for (auto& line : lost_.add_removed(std::move(removed), tip, tip, cache_))
        outbox_.log(std::move(line));
}

}  // namespace engine
