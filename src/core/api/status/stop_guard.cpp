// SPDX-License-Identifier: Apache-2.0
#include "api/status/stop_guard.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <vector>

#include "api/functions/dry_run.hpp"
#include "api/status/mining_advice.hpp"
#include "base/loose_json.hpp"
#include "chain/next_block.hpp"
#include "ledger/actions.hpp"
#include "ledger/approvals.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/witnesses.hpp"
#include "registers/table.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

Json::Array read_change_actions(const Json& action, const engine::View& view) {
    if (const auto* proposed = loose::member_or_null(action, "actions").array()) return *proposed;
    const auto id = loose::text_or_empty(action, "change");
    const auto change = base::hash_from_hex(id)
                            ? ledger::find_open_change(view.tip->state, id, view.now)
                            : std::nullopt;
    return change ? change->actions : Json::Array{};
}

/// Whom a list of actions takes out of service.
class Removals {
  public:
    Removals(const engine::View& view, const base::WalletId& sender)
        : view_{view}, sender_{sender} {}

    void add(const Json::Array& actions) {
        for (const Json& action : unwrap_changes(actions, view_))
            add_action(loose::text_or_empty(action, "action"), action);
    }

    [[nodiscard]] bool is_empty() const {
        return revoked_.empty() && suspended_.empty() && former_miners_.empty();
    }
    [[nodiscard]] bool revokes(const ledger::Wallet& wallet) const {
        return !wallet.revoked &&
               (revoked_.contains(base::text(wallet.id)) ||
                (wallet.staff && suspended_.contains(wallet.staff->organisation)));
    }
    [[nodiscard]] bool stops_mining(const ledger::Wallet& wallet) const {
        return revokes(wallet) || former_miners_.contains(base::text(wallet.id));
    }
    [[nodiscard]] const std::vector<base::WalletId>& new_miners() const { return new_miners_; }

  private:
    void add_action(const std::string& name, const Json& action) {
        const auto wallet = loose::text_or_empty(action, "wallet");
        const auto lists_miner = [&](const char* list) {
            return std::ranges::count(loose::list_texts(action, list), "miner") > 0;
        };
        if (name == "revoke_wallet" || name == "staff.revoke") revoked_.insert(wallet);
        if (name == "organisation.suspend")
            suspended_.insert(loose::text_or_empty(action, "organisation"));
        if (name == "organisation.leave")
            suspended_.emplace(
                ledger::find_wallet(view_.tip->state, sender_).value().organisation());
        if (name != "set_roles") return;
        if (lists_miner("take")) former_miners_.insert(wallet);
        if (const auto id = base::id_from_text<base::WalletId>(wallet); id && lists_miner("give"))
            new_miners_.push_back(*id);
    }

    const engine::View& view_;
    base::WalletId sender_;
    std::set<std::string> revoked_;
    std::set<std::string> suspended_;
    std::set<std::string> former_miners_;
    std::vector<base::WalletId> new_miners_;
};

/// The list of witnesses changes only with a final block, so a witness that leaves must go on
/// voting until then.  A revoked one cannot.
std::string find_finality_stop(const Removals& removals, const chain::ValidBlock& tip) {
    for (const auto* keys : {&tip.finality.voters, &tip.finality.witnesses}) {
        std::vector<std::string> names;
        std::size_t left = 0;
        for (const auto& key : *keys) {
            const auto id = base::id_from_text<base::WalletId>(loose::text_or_empty(
                registers::read_record(tip.state, {"keys", base::text(key)}), "wallet"));
            const auto wallet = ledger::find_wallet(tip.state, id.value()).value();
            if (removals.revokes(wallet))
                names.push_back(wallet.name);
            else if (!wallet.revoked)
                ++left;
        }
        if (!names.empty() && !ledger::two_thirds(left, keys->size()))
            return fmt::format(
                "Without the votes of {}, no block can become final. An admin must first take the "
                "role with `jotchain roles NAME --take witness`. Its node must continue to vote "
                "until `jotchain wallet list` no longer shows it in the list of witnesses. If that "
                "cannot wait, add --force. An admin then runs `jotchain finality recover`.",
                fmt::join(names, ", "));
    }
    return {};
}

std::string find_mining_stop(const Removals& removals, const engine::View& view,
                             const NodeInfo& info) {
    auto miners = ledger::wallets_with_role(view.tip->state, "miner");
    miners.insert(miners.end(), removals.new_miners().begin(), removals.new_miners().end());
    std::vector<std::string> names;
    for (const auto& id : miners) {
        const auto wallet = ledger::find_wallet(view.tip->state, id);
        if (!wallet || !may_be_mining(view, info, id)) continue;
        if (!removals.stops_mining(*wallet)) return {};
        names.push_back(wallet->name);
    }
    if (names.empty()) return {};
    return fmt::format(
        "Without {}, this node knows of no miner that runs. Nothing could be saved, not even a "
        "change that undoes this one. First start the node of another miner with --mine, and "
        "connect it. If one runs already, add --force.",
        fmt::join(names, ", "));
}

}  // namespace

Json::Array unwrap_changes(const Json::Array& actions, const engine::View& view) {
    Json::Array unwrapped;
    for (const Json& action : actions) {
        const auto name = loose::text_or_empty(action, "action");
        if (name == "propose_change" || name == "approve_change")
            std::ranges::move(read_change_actions(action, view), std::back_inserter(unwrapped));
        else
            unwrapped.push_back(action);
    }
    return unwrapped;
}

std::string find_network_stop(const Json::Array& actions, const base::WalletId& sender,
                              const engine::View& view, const NodeInfo& info) {
    Removals removals{view, sender};
    removals.add(actions);
    if (removals.is_empty()) return {};
    auto reason = find_finality_stop(removals, *view.tip);
    return reason.empty() ? find_mining_stop(removals, view, info) : reason;
}

std::string find_network_stop(ledger::Transaction tx, const engine::View& view,
                              const NodeInfo& info) {
    // Nobody has checked the signature yet, so no contract may run.
    auto actions = std::move(tx.actions);
    std::erase_if(actions, [](const Json& action) {
        return ledger::find_protocol_action(loose::text_or_empty(action, "action")) == nullptr;
    });
    if (actions.empty()) return {};
    const auto sender = ledger::find_wallet_by_key(view.tip->state, tx.jws.kid);
    auto reason = sender ? find_network_stop(actions, sender->id, view, info) : "";
    if (reason.empty()) return {};
    const auto context = chain::next_block_context(*view.tip, view.now);
    ledger::Overlay changes{&context.before};
    ledger::ValidationCache cache;
    return try_actions(*sender, std::move(actions), context, changes, cache) ? reason : "";
}

}  // namespace api
