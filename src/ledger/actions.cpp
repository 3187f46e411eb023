// SPDX-License-Identifier: Apache-2.0
#include "ledger/actions.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "ledger/approvals.hpp"
#include "ledger/functions.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"
#include "ledger/protocol.hpp"
#include "ledger/witnesses.hpp"

namespace ledger {

namespace {

using base::Json;
using base::WalletId;

// When an action needs approval.  approvals.hpp gives the reasons.

/// Returns true for a role that one admin alone cannot give.
bool is_powerful(std::string_view role) {
    return role == "admin" || role == "miner" || role == "witness" || role.starts_with("reads_");
}

/// The strings in a list that has not been validated yet.
std::vector<std::string> strings_in(const Json* list) {
    std::vector<std::string> strings;
    if (list == nullptr || list->array() == nullptr) return strings;
    for (const Json& item : *list->array())
        if (item.string() != nullptr) strings.push_back(*item.string());
    return strings;
}

/// Returns true if the argument `wallet` names a wallet with a role that keeps the network running.
bool concerns_operator(const Json& action, const WalletId&, const contract::RecordView& state) {
    const auto wallet =
        find_active_wallet(state, action.find("wallet") ? *action.find("wallet") : Json{});
    return wallet && std::ranges::any_of(wallet->roles, [](const std::string& role) {
               return role == "admin" || role == "miner" || role == "witness";
           });
}

bool registers_powerful_wallet(const Json& action, const WalletId&, const contract::RecordView&) {
    return std::ranges::any_of(strings_in(action.find("roles")), is_powerful);
}

bool changes_powerful_roles(const Json& action, const WalletId&, const contract::RecordView&) {
    return std::ranges::any_of(strings_in(action.find("give")), is_powerful) ||
           std::ranges::any_of(strings_in(action.find("take")), [](const std::string& role) {
               return is_powerful(role) && !role.starts_with("reads_");
           });
}

bool concerns_other_wallet(const Json& action, const WalletId& sender,
                           const contract::RecordView&) {
    const auto* wallet = action.find("wallet");
    return wallet == nullptr || *wallet != Json{base::text(sender)};
}

bool always(const Json&, const WalletId&, const contract::RecordView&) { return true; }

constexpr ProtocolAction::NeedsApproval* kNotInChanges = nullptr;

constexpr std::array kActions{
    ProtocolAction{"approve_change", 4'000, Permission::admin, approve_change, kNotInChanges},
    ProtocolAction{"evidence", 40'000, Permission::any_wallet, apply_evidence, kNotInChanges},
    ProtocolAction{"propose_change", 4'000, Permission::admin, propose_change, kNotInChanges},
    ProtocolAction{"register_function", kRegisterFunctionGas, Permission::admin, register_function,
                   always},
    ProtocolAction{"register_wallet", 20'000, Permission::admin, register_wallet,
                   registers_powerful_wallet},
    ProtocolAction{"restore_wallet", 4'000, Permission::admin, restore_wallet, always},
    ProtocolAction{"retire_function", 1'000, Permission::admin, retire_function, always},
    ProtocolAction{"revoke_wallet", 4'000, Permission::admin, revoke_wallet, concerns_operator},
    ProtocolAction{"set_key", 20'000, Permission::admin_or_owner, set_key, concerns_other_wallet},
    ProtocolAction{"set_params", 4'000, Permission::admin, set_params, always},
    ProtocolAction{"set_roles", 4'000, Permission::admin, set_roles, changes_powerful_roles},
    ProtocolAction{"withdraw_change", 4'000, Permission::admin, withdraw_change, kNotInChanges},
};

}  // namespace

std::span<const ProtocolAction> protocol_actions() { return kActions; }

const ProtocolAction* find_protocol_action(std::string_view name) {
    const auto* action = std::ranges::find(kActions, name, &ProtocolAction::name);
    return action == kActions.end() ? nullptr : action;
}

std::int64_t gas_of(const ProtocolAction& action, const base::Json& arguments) {
    auto gas = action.gas;
    const auto* proposed = arguments.find("actions");
    if (action.apply != propose_change || proposed == nullptr || proposed->array() == nullptr)
        return gas;
    // They are executed when they are proposed, and again when enough admins have approved.
    for (const auto& item : *proposed->array()) {
        const auto* name = item.find("action");
        const auto* found = name == nullptr || name->string() == nullptr
                                ? nullptr
                                : find_protocol_action(*name->string());
        if (found != nullptr) gas += 2 * found->gas;
    }
    return gas;
}

bool may_use(const ProtocolAction& action, const base::Json& arguments, const Wallet& sender) {
    if (sender.has_role("admin")) return true;
    switch (action.permission) {
        case Permission::admin: return false;
        case Permission::admin_or_owner: {
            const auto* wallet = arguments.find("wallet");
            return wallet != nullptr && *wallet == base::Json{base::text(sender.id)};
        }
        case Permission::any_wallet: return true;
    }
    std::unreachable();
}

}  // namespace ledger
