// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/private_values.hpp"

#include <ranges>

#include "ledger/functions.hpp"
#include "private_data/exchange.hpp"
#include "private_data/submission.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

base::RuleResult<void> PrivateValues::check(const TokenSubmitted& event,
                                            const ledger::Transaction& tx,
                                            const ledger::DigestIndex& written) const {
    if (!event.disclosures.empty() && exchange_ == nullptr)
        return Refusal{Fault::no_private_store, "start it with a wallet and --member"};
    const auto& state = chain_.tip()->state;
    if (const auto sender = cache_.wallets.find_by_key(state, tx.jws.kid);
        sender && sender->staff && !event.disclosures.empty()) {
        const auto own = exchange_->own_wallet(situation());
        for (const auto& action : tx.actions) {
            const auto function =
                ledger::find_function(state, *action.find("action")->string(), cache_);
            if (function == nullptr) continue;
            auto valid = private_data::check_receiver(action, *function, *sender, own.get(), state);
            if (!valid) return valid;
        }
    }
    return private_data::check_submission(tx, event.disclosures, written, state, cache_);
}

void PrivateValues::submit(const TokenSubmitted& event) {
    add_effects(exchange_->submit(event.ticket, event.token, event.disclosures, situation()));
}

void PrivateValues::receive(wire::PeerId from, const wire::PrivateMessage& message) {
    const bool brings_values = std::holds_alternative<wire::PutPrivate>(message) ||
                               std::holds_alternative<wire::PrivateItems>(message);
    if (brings_values && pauses_.has(Pause::low_disk)) return;  // the node asks for them later
    if (exchange_ && connections_.is_member(from))
        add_effects(exchange_->receive(from, message, situation()));
}

void PrivateValues::set_reader_token(std::string token) {
    if (exchange_ == nullptr) return;
    exchange_->set_token(std::move(token));
    tick();
}

void PrivateValues::tick() {
    // A chain that is only partly restored must not decide which private values are deleted.  One
    // that begins with a snapshot deletes none.
    const bool is_partial =
        pauses_.has(Pause::unvalidated_history) && chain_.tip()->first_height().value == 0;
    if (exchange_ && !is_partial) add_effects(exchange_->tick(situation()));
}

void PrivateValues::read_new_blocks() {
    if (exchange_) exchange_->read_new_blocks(situation());
}

std::vector<base::WalletId> PrivateValues::known_members() const {
    const auto snapshot = exchange_ ? exchange_->snapshot() : nullptr;
    if (snapshot == nullptr) return {};
    const auto wallets = std::views::keys(snapshot->deleted_by_members);
    return {wallets.begin(), wallets.end()};
}

void PrivateValues::describe(View& view) const {
    if (exchange_) view.private_values = exchange_->snapshot();
}

private_data::Situation PrivateValues::situation() const {
    const auto find_pending = [this](const base::EntryId& id) {
        const auto* pending = pool_.find(id);
        return pending ? &pending->digests : nullptr;
    };
    private_data::Situation result{chain_.tip(), chain_.final(),     now_, cache_, {},
                                   find_pending, clock_guard_.jump()};
    for (const auto peer : connections_.peers().ready()) {
        if (!connections_.is_member(peer)) continue;
        // If `disconnect` has kept a peer with a forged token, the key is not that of the wallet.
        auto wallet =
            cache_.wallets.find_by_key(result.tip->state, connections_.wallets().key_of(peer));
        const auto& hello = *connections_.peers().hello(peer);
        if (wallet && wallet->id == connections_.wallets().wallet_of(peer))
            result.members[peer] = {std::move(wallet), hello.head == result.tip->id(),
                                    hello.height};
    }
    return result;
}

void PrivateValues::add_effects(const private_data::Output& output) {
    // What these cost, as a number of signatures.
    constexpr std::int64_t kKeyAgreement = 4;
    constexpr std::int64_t kWrite = 25;
    outbox_.work().signatures +=
        kKeyAgreement * output.key_agreements + (output.writes_lines ? kWrite : 0);
    if (output.writes_store) outbox_.add(StorePrivate{});
    if (output.deleted_values > 0)
        outbox_.log("deleted private values: " + std::to_string(output.deleted_values));
    for (const auto& [peer, message] : output.messages) outbox_.send(peer, message);
    for (const auto& [ticket, id, is_saved] : output.answers)
        outbox_.reply(ticket, Acceptance{id, describe_clock_error(clock_.error()), is_saved});
}

}  // namespace engine
