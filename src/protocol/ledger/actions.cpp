// SPDX-License-Identifier: Apache-2.0
#include "ledger/actions.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "ledger/approvals.hpp"
#include "ledger/contracts/part_uploads.hpp"
#include "ledger/contracts/registration.hpp"
#include "ledger/contracts/uploads.hpp"
#include "ledger/functions.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/admin_actions.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/organisations/staff_actions.hpp"
#include "ledger/protocol.hpp"
#include "ledger/witnesses.hpp"

namespace ledger {

namespace {

using base::Json;
using base::WalletId;

// When an action needs approval.  approvals.hpp gives the reasons.

/// Returns true if the list has a role that one admin alone cannot give.
bool has_powerful_role(const Json* roles, const contract::RecordView& state) {
    return std::ranges::any_of(
        strings_in(roles), [&](const std::string& role) { return is_powerful_role(role, state); });
}

/// Returns true if the argument `wallet` names a wallet with a role that keeps the network running.
bool concerns_operator(const Json& action, const WalletId&, const contract::RecordView& state) {
    const auto wallet =
        find_active_wallet(state, action.find("wallet") ? *action.find("wallet") : Json{});
    return wallet && std::ranges::any_of(wallet->roles, is_network_role);
}

bool registers_powerful_wallet(const Json& action, const WalletId&,
                               const contract::RecordView& state) {
    return has_powerful_role(action.find("roles"), state);
}

bool changes_powerful_roles(const Json& action, const WalletId&,
                            const contract::RecordView& state) {
    return has_powerful_role(action.find("give"), state) ||
           std::ranges::any_of(strings_in(action.find("take")), is_network_role);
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
    // From version 2 on.
    ProtocolAction{"contract.register", kRegisterContractGas, Permission::admin, register_contract,
                   always},
    ProtocolAction{"contract.retire", 40'000, Permission::admin, retire_contract, always},
    ProtocolAction{"contract.upload", kRegisterFunctionGas, Permission::admin, upload_part,
                   kNotInChanges},
    ProtocolAction{"organisation.appoint", 20'000, Permission::admin, appoint_manager, always},
    ProtocolAction{"organisation.confirm", 20'000, Permission::staff, confirm_appointment,
                   kNotInChanges},
    ProtocolAction{"organisation.create", 40'000, Permission::admin, create_organisation, always},
    ProtocolAction{"organisation.grant", 20'000, Permission::admin, grant_roles, always},
    ProtocolAction{"organisation.leave", 100'000, Permission::manager, leave_organisation,
                   kNotInChanges},
    ProtocolAction{"organisation.resume", 20'000, Permission::admin, resume_organisation, always},
    ProtocolAction{"organisation.suspend", 100'000, Permission::admin, suspend_organisation,
                   always},
    ProtocolAction{"staff.add", 40'000, Permission::manager, add_staff, kNotInChanges},
    ProtocolAction{"staff.restore", 20'000, Permission::manager, restore_staff, kNotInChanges},
    ProtocolAction{"staff.revoke", 20'000, Permission::manager, revoke_staff, kNotInChanges},
    ProtocolAction{"staff.set_manager", 20'000, Permission::manager, set_manager, kNotInChanges},
    ProtocolAction{"staff.set_roles", 20'000, Permission::manager, set_staff_roles, kNotInChanges},
    // From version 3 on.
    ProtocolAction{"organisation.accept", 20'000, Permission::appointee, accept_appointment,
                   kNotInChanges, 3},
    ProtocolAction{"organisation.cancel", 20'000, Permission::manager, cancel_appointment,
                   kNotInChanges, 3},
    // From version 4 on.
    ProtocolAction{"contract.discard", 40'000, Permission::admin, discard_parts, kNotInChanges, 4},
};

}  // namespace

std::span<const ProtocolAction> protocol_actions() { return kActions; }

const ProtocolAction* find_protocol_action(std::string_view name) {
    const auto* action = std::ranges::find(kActions, name, &ProtocolAction::name);
    return action == kActions.end() ? nullptr : action;
}

const ProtocolAction* find_proposed_action(const Json& item, std::int64_t version) {
    const auto* name = item.find("action");
    const auto* action = name == nullptr || name->string() == nullptr
                             ? nullptr
                             : find_protocol_action(*name->string());
    return action != nullptr && action->first_version <= version ? action : nullptr;
}

std::int64_t gas_of(const ProtocolAction& action, const base::Json& arguments,
                    std::int64_t version) {
    auto gas = action.gas;
    const auto* proposed = arguments.find("actions");
    if (action.apply != propose_change || proposed == nullptr || proposed->array() == nullptr)
        return gas;
    // They are executed when they are proposed, and again when enough admins have approved.
    for (const auto& item : *proposed->array())
        if (const auto* found = find_proposed_action(item, version)) gas += 2 * found->gas;
    return gas;
}

bool may_use(const ProtocolAction& action, const base::Json& arguments, const Wallet& sender) {
    switch (action.permission) {
        case Permission::admin: return sender.has_role("admin");
        case Permission::admin_or_owner: {
            const auto* wallet = arguments.find("wallet");
            return sender.has_role("admin") ||
                   (wallet != nullptr && *wallet == base::Json{base::text(sender.id)});
        }
        case Permission::manager: return sender.staff && sender.staff->is_manager;
        case Permission::staff: return sender.staff.has_value();
        case Permission::appointee:
        case Permission::any_wallet: return true;
    }
    std::unreachable();
}

bool is_powerful_role(std::string_view role, const contract::RecordView& state) {
    return is_network_role(role) || role.starts_with("reads_") ||
           is_role_of_organisations(state, role);
}

}  // namespace ledger
