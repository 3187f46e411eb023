// SPDX-License-Identifier: Apache-2.0
#include "api/admission/stop_guard.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <ranges>
#include <utility>

#include "api/status/outlook.hpp"
#include "base/loose_json.hpp"
#include "chain/next_block.hpp"
#include "ledger/actions.hpp"
#include "ledger/approvals.hpp"
#include "ledger/protocol.hpp"
#include "ledger/unsigned_tx.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

Json::Array read_change_actions(const Json& action, const contract::RecordView& state,
                                base::Time now) {
    if (const auto* proposed = loose::member_or_null(action, "actions").array()) return *proposed;
    const auto id = loose::text_or_empty(action, "change");
    const auto change =
        base::hash_from_hex(id) ? ledger::find_open_change(state, id, now) : std::nullopt;
    return change ? change->actions : Json::Array{};
}

/// Calls of contracts and their registration take long, and change no wallet.
bool concerns_contract(const Json& action) {
    const auto name = loose::text_or_empty(action, "action");
    return ledger::find_protocol_action(name) == nullptr || name.starts_with("contract.") ||
           name == "register_function";
}

/// The state after the next block, as far as wallets and roles are concerned.
class NextState {
  public:
    explicit NextState(const engine::View& view)
        : context_{chain::next_block_context(*view.tip, view.now)} {}

    [[nodiscard]] Outlook look_ahead() { return {state_, context_, cache_}; }

    /// Applies the actions as if the admins had approved them.  Leaves out those that are invalid,
    /// and returns false if there is one, or none at all.
    bool apply(const Json::Array& actions, const base::WalletId& sender) {
        const auto unwrapped = unwrap_changes(actions, state_, context_.time);
        bool are_valid = !unwrapped.empty();
        for (const Json& action : unwrapped)
            if (!concerns_contract(action) && !apply_action(action, sender)) are_valid = false;
        return are_valid;
    }

    [[nodiscard]] bool allows(ledger::Transaction tx) {
        ledger::Overlay discarded{&state_};
        return execute(std::move(tx), discarded);
    }

    void add_transaction(std::string_view token) {
        if (auto tx = ledger::parse_tx(token)) execute(std::move(*tx), state_);
    }

  private:
    bool apply_action(const Json& action, const base::WalletId& sender) {
        const auto version = ledger::rules_at(context_.before, context_.height).version;
        const auto* row = ledger::find_proposed_action(action, version);
        const auto wallet = ledger::find_wallet(state_, sender).value();
        // Only an action that a change can contain does not rely on the rights of its sender.
        if (row == nullptr || (row->needs_approval == nullptr &&
                               (wallet.revoked || !ledger::may_use(*row, action, wallet))))
            return false;
        auto context = context_;
        context.sender = sender;
        ledger::Overlay changes{&state_};
        if (!row->apply(action, context, changes, cache_)) return false;
        state_.apply(std::move(changes).take_diff());
        return true;
    }

    /// The transaction gets the next `seq` and the present time, because others were left out.
    bool execute(ledger::Transaction tx, ledger::Overlay& changes) {
        std::erase_if(tx.actions, concerns_contract);
        const auto sender = ledger::find_wallet_by_key(context_.before, tx.jws.kid);
        if (!sender || tx.actions.empty()) return false;
        tx.seq = ledger::last_seq(changes, sender->id).seq + 1;
        tx.iat = tx.exp = context_.time;
        return ledger::apply_unsigned_tx(tx, context_, changes, cache_).has_value();
    }

    const ledger::TxContext context_;
    ledger::Overlay state_{&context_.before};
    ledger::ValidationCache cache_;
};

bool may_use_all(const Json::Array& actions, const ledger::Wallet& sender) {
    return std::ranges::all_of(actions, [&](const Json& action) {
        return ledger::may_use(
            *ledger::find_protocol_action(loose::text_or_empty(action, "action")), action, sender);
    });
}

/// Most actions need no look at the pool, which can be large.
bool is_harmless(const Json::Array& actions, const base::WalletId& sender,
                 const engine::View& view) {
    NextState next{view};
    const auto before = next.look_ahead();
    return next.apply(actions, sender) && next.look_ahead() == before;
}

}  // namespace

Json::Array unwrap_changes(const Json::Array& actions, const contract::RecordView& state,
                           base::Time now) {
    Json::Array unwrapped;
    for (const Json& action : actions) {
        const auto name = loose::text_or_empty(action, "action");
        if (name == "propose_change" || name == "approve_change")
            std::ranges::move(read_change_actions(action, state, now),
                              std::back_inserter(unwrapped));
        else
            unwrapped.push_back(action);
    }
    return unwrapped;
}

std::optional<ledger::Wallet> find_signer(const ledger::Transaction& tx,
                                          const ledger::State& state) {
    auto sender = ledger::find_wallet_by_key(state, tx.jws.kid);
    if (!sender || sender->revoked || !jose::Verifier{}.verify(tx.jws, sender->key))
        return std::nullopt;
    return sender;
}

std::string find_network_stop(const Json::Array& actions, const base::WalletId& proposer,
                              const engine::View& view, const NodeInfo& info) {
    NextState next{view};
    const auto before = next.look_ahead();
    next.apply(actions, proposer);
    return next.look_ahead().explain_stop(before, view, info);
}

std::string find_network_stop(ledger::Transaction tx, std::span<const std::string_view> earlier,
                              const engine::View& view, const NodeInfo& info) {
    std::erase_if(tx.actions, concerns_contract);
    const auto sender = tx.actions.empty() ? std::nullopt : find_signer(tx, view.tip->state);
    if (!sender || view.pending.find(tx.id.hash) != nullptr || !may_use_all(tx.actions, *sender) ||
        is_harmless(tx.actions, sender->id, view))
        return {};
    std::map<std::uint64_t, std::string_view> pending;
    view.pending.for_each([&](const base::Hash&, const engine::PendingTransaction& one) {
        pending.emplace(one.arrival, one.token);
    });
    NextState next{view};
    for (const auto token : pending | std::views::values) next.add_transaction(token);
    for (const auto token : earlier) next.add_transaction(token);
    if (!next.allows(tx)) return {};
    const auto before = next.look_ahead();
    next.apply(tx.actions, sender->id);
    return next.look_ahead().explain_stop(before, view, info);
}

Doubts doubt_stop(std::string reason) {
    if (reason.empty()) return {};
    return {Doubt{kStopsNetwork, registers::make_english_sentence(std::move(reason))}};
}

}  // namespace api
