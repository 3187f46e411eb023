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

constexpr std::array kActions{
    ProtocolAction{"approve_change", 4'000, Permission::admin, approve_change},
    ProtocolAction{"evidence", 40'000, Permission::any_wallet, apply_evidence},
    ProtocolAction{"propose_change", 4'000, Permission::admin, propose_change},
    ProtocolAction{"register_function", kRegisterFunctionGas, Permission::admin, register_function},
    ProtocolAction{"register_wallet", 20'000, Permission::admin, register_wallet},
    ProtocolAction{"restore_wallet", 4'000, Permission::admin, restore_wallet},
    ProtocolAction{"retire_function", 1'000, Permission::admin, retire_function},
    ProtocolAction{"revoke_wallet", 4'000, Permission::admin, revoke_wallet},
    ProtocolAction{"set_key", 20'000, Permission::admin_or_owner, set_key},
    ProtocolAction{"set_params", 4'000, Permission::admin, set_params},
    ProtocolAction{"set_roles", 4'000, Permission::admin, set_roles},
    ProtocolAction{"withdraw_change", 4'000, Permission::admin, withdraw_change},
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
