// SPDX-License-Identifier: Apache-2.0
#include "ledger/organisations/staff_actions.hpp"

#include <algorithm>
#include <utility>

#include "ledger/contracts/ownership.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/organisations/staff_records.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

/// The sender of an action, with its organisation.
struct StaffSender {
    Staff staff;
    Organisation organisation;
};

/// Refuses if an earlier action of the same transaction has taken the sender's authority.
base::RuleResult<StaffSender> find_sender(const TxContext& context, const Overlay& changes,
                                          Permission permission = Permission::manager) {
    const auto wallet = find_wallet(changes, context.sender).value();
    if (wallet.revoked || !wallet.staff ||
        (permission == Permission::manager && !wallet.staff->is_manager))
        return Refusal{Fault::missing_role, "an earlier action has taken the right to do this"};
    return StaffSender{*wallet.staff, find_organisation(changes, wallet.organisation()).value()};
}

/// A manager, and the member of his staff whom the argument `wallet` names.
struct StaffTarget {
    StaffSender manager;
    Wallet wallet;
};

base::RuleResult<StaffTarget> find_target(const Json& arguments, const TxContext& context,
                                          const Overlay& changes, bool must_be_revoked = false) {
    auto manager = find_sender(context, changes);
    if (!manager) return manager.error();
    auto wallet = find_any_wallet(changes, *arguments.find("wallet"));
    if (!wallet) return wallet.error();
    if (wallet->organisation() != manager->organisation.id)
        return Refusal{Fault::not_own_staff, "it is not staff of " + manager->organisation.id};
    if (wallet->revoked.has_value() != must_be_revoked)
        return Refusal{Fault::no_such_wallet,
                       must_be_revoked ? "the wallet is not revoked" : "the wallet is revoked"};
    return StaffTarget{std::move(*manager), std::move(*wallet)};
}

base::RuleResult<void> change_staff_roles(const StaffSender& manager, const Wallet& wallet,
                                          const std::vector<std::string>& give,
                                          const std::vector<std::string>& take,
                                          contract::RoleLimit limit, Overlay& changes) {
    auto roles = wallet.listed_roles();
    for (const auto& role : give) {
        if (!may_give(manager.organisation, role, changes))
            return Refusal{Fault::role_not_granted, role};
        insert_sorted(roles, role);
    }
    for (const auto& role : take) {
        if (is_network_role(role))
            return Refusal{Fault::role_not_granted, "only the admins take the role " + role};
        std::erase(roles, role);
    }
    if (const auto fits = check_role_count(roles, limit); !fits) return fits;
    set_wallet_member(wallet.id, "roles", strings_to_json(roles), changes);
    // A manager could give himself these roles, so his rights do not rest on the sender.
    if (!give.empty() && !std::ranges::binary_search(manager.organisation.managers, wallet.id))
        add_appointments(wallet.id, manager.staff.appointments, changes);
    return {};
}

base::RuleResult<void> remove_manager(Organisation& organisation, const Wallet& wallet,
                                      Overlay& changes) {
    std::erase(organisation.managers, wallet.id);
    if (organisation.managers.empty()) return Refusal{Fault::last_of_role, "manager"};
    put_organisation(changes, organisation);
    return {};
}

/// Reads the argument `appointment`.  Returns null if there is none with this number.
Appointment* find_appointment(const Json& arguments, Organisation& organisation) {
    const auto* number = arguments.find("appointment")->integer();
    if (number == nullptr || *number < 1 || *number > std::ssize(organisation.appointments))
        return nullptr;
    return &organisation.appointment(*number);
}

}  // namespace

bool may_give(const Organisation& organisation, std::string_view role,
              const contract::RecordView& state) {
    constexpr std::string_view kPrefix = "reads_";
    if (std::ranges::binary_search(organisation.roles, role)) return true;
    if (!role.starts_with(kPrefix)) return false;
    const auto owner = find_collection_owner(state, role.substr(kPrefix.size()));
    return owner && owner->has_owned_records;
}

base::RuleResult<void> add_staff(const Json& arguments, const TxContext& context, Overlay& changes,
                                 ValidationCache& cache) {
    if (!base::has_members(arguments, {"action", "roles", "token"}))
        return Refusal{Fault::bad_arguments, "staff.add takes the arguments roles and token"};
    auto manager = find_sender(context, changes);
    if (!manager) return manager.error();
    const auto limit = find_role_limit(context);
    const auto roles = parse_roles(*arguments.find("roles"), limit);
    if (!roles) return roles.error();
    auto& organisation = manager->organisation;
    const auto count = organisation.staff;
    const auto id =
        enlist(*arguments.find("token"), organisation, Post::staff, context, changes, cache);
    if (!id) return id.error();
    if (organisation.staff == count) return Refusal{Fault::key_used, "it is staff already"};
    put_organisation(changes, organisation);
    add_appointments(*id, manager->staff.appointments, changes);
    return change_staff_roles(*manager, find_wallet(changes, *id).value(), *roles, {}, limit,
                              changes);
}

base::RuleResult<void> set_staff_roles(const Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "give", "take", "wallet"}))
        return Refusal{Fault::bad_arguments,
                       "staff.set_roles takes the arguments give, take and wallet"};
    const auto target = find_target(arguments, context, changes);
    if (!target) return target.error();
    const auto limit = find_role_limit(context);
    const auto give = parse_roles(*arguments.find("give"), limit);
    if (!give) return give.error();
    const auto take = parse_roles(*arguments.find("take"), limit);
    if (!take) return take.error();
    return change_staff_roles(target->manager, target->wallet, *give, *take, limit, changes);
}

base::RuleResult<void> revoke_staff(const Json& arguments, const TxContext& context,
                                    Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "wallet"}))
        return Refusal{Fault::bad_arguments, "staff.revoke takes the argument wallet"};
    auto target = find_target(arguments, context, changes);
    if (!target) return target.error();
    auto& [manager, wallet] = *target;
    if (std::ranges::any_of(wallet.roles, is_network_role)) return Fault::has_network_role;
    set_wallet_member(wallet.id, "revoked", context.height.value, changes);
    return remove_manager(manager.organisation, wallet, changes);
}

base::RuleResult<void> restore_staff(const Json& arguments, const TxContext& context,
                                     Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "wallet"}))
        return Refusal{Fault::bad_arguments, "staff.restore takes the argument wallet"};
    const auto target = find_target(arguments, context, changes, true);
    if (!target) return target.error();
    set_wallet_member(target->wallet.id, "revoked", {}, changes);
    add_appointments(target->wallet.id, target->manager.staff.appointments, changes);
    return {};
}

base::RuleResult<void> set_manager(const Json& arguments, const TxContext& context,
                                   Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "manager", "wallet"}) ||
        arguments.find("manager")->boolean() == nullptr)
        return Refusal{Fault::bad_arguments,
                       "staff.set_manager takes the arguments manager (true or false) and wallet"};
    auto target = find_target(arguments, context, changes);
    if (!target) return target.error();
    auto& [manager, wallet] = *target;
    if (!*arguments.find("manager")->boolean())
        return remove_manager(manager.organisation, wallet, changes);
    if (const auto added = add_manager(manager.organisation, wallet.id); !added) return added;
    put_organisation(changes, manager.organisation);
    add_appointments(wallet.id, manager.staff.appointments, changes);
    return {};
}

base::RuleResult<void> leave_organisation(const Json& arguments, const TxContext& context,
                                          Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action"}))
        return Refusal{Fault::bad_arguments, "organisation.leave takes no arguments"};
    auto manager = find_sender(context, changes);
    if (!manager) return manager.error();
    auto& organisation = manager->organisation;
    organisation.has_left = has_safeguards(context);
    if (organisation.has_left)
        if (const auto taken = take_network_roles(organisation.id, changes); !taken) return taken;
    return suspend(std::move(organisation), context.height, changes);
}

base::RuleResult<void> cancel_appointment(const Json& arguments, const TxContext& context,
                                          Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "appointment"}))
        return Refusal{Fault::bad_arguments, "organisation.cancel takes the argument appointment"};
    auto manager = find_sender(context, changes);
    if (!manager) return manager.error();
    auto* appointment = find_appointment(arguments, manager->organisation);
    if (appointment == nullptr || !appointment->waiting)
        return Refusal{Fault::bad_arguments, "/appointment: none with this number is waiting"};
    appointment->cancel();
    put_organisation(changes, manager->organisation);
    return {};
}

base::RuleResult<void> confirm_appointment(const Json& arguments, const TxContext& context,
                                           Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "appointment"}))
        return Refusal{Fault::bad_arguments, "organisation.confirm takes the argument appointment"};
    auto sender = find_sender(context, changes, Permission::staff);
    if (!sender) return sender.error();
    auto& [staff, organisation] = *sender;
    auto* appointment = find_appointment(arguments, organisation);
    if (appointment == nullptr)
        return Refusal{Fault::bad_arguments, "/appointment: there is none with this number"};
    if (appointment->is_cancelled)
        return Refusal{Fault::bad_arguments, "/appointment: it was cancelled"};
    if (appointment->is_confirmed) return Refusal{Fault::approved_before, "it is confirmed"};
    appointment->is_confirmed = staff.is_manager && staff.unconfirmed.empty();
    if (appointment->is_confirmed)
        appointment->nodes.clear();
    else if (!insert_sorted(appointment->nodes, context.sender))
        return Refusal{Fault::approved_before, "this wallet has confirmed it"};
    if (appointment->nodes.size() > kConfirmingNodesMax)
        return Refusal{Fault::role_full, "at most 64 wallets can confirm an appointment"};
    put_organisation(changes, organisation);
    return {};
}

}  // namespace ledger
