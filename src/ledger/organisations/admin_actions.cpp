// SPDX-License-Identifier: Apache-2.0
#include "ledger/organisations/admin_actions.hpp"

#include <algorithm>
#include <utility>

#include "ledger/members.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/organisations/staff_records.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

/// Reads the argument `organisation`.
base::RuleResult<Organisation> named_organisation(const Json& arguments, const Overlay& changes) {
    const auto* id = arguments.find("organisation")->string();
    if (id == nullptr || !contract::is_name(*id))
        return Refusal{Fault::bad_arguments, "/organisation"};
    auto organisation = find_organisation(changes, *id);
    if (!organisation) return Refusal{Fault::no_such_organisation, *id};
    return std::move(*organisation);
}

base::RuleResult<Organisation> active_organisation(const Json& arguments, const Overlay& changes) {
    auto organisation = named_organisation(arguments, changes);
    if (organisation && organisation->suspended)
        return Refusal{Fault::no_such_organisation, organisation->id + " is suspended"};
    return organisation;
}

base::RuleResult<void> change_grants(Organisation& organisation, const Json& give, const Json& take,
                                     Overlay& changes) {
    const auto given = parse_roles(give);
    if (!given) return given.error();
    const auto taken = parse_roles(take);
    if (!taken) return taken.error();
    if (std::ranges::any_of(*given, is_network_role))
        return Refusal{Fault::bad_role, "only the admins give admin, miner and witness"};
    for (const auto& role : *given) {
        insert_sorted(organisation.roles, role);
        mark_role_of_organisations(changes, role);
    }
    for (const auto& role : *taken) std::erase(organisation.roles, role);
    if (organisation.roles.size() > kGrantedRolesMax)
        return Refusal{Fault::bad_role, "an organisation can give at most 64 different roles"};
    return {};
}

}  // namespace

base::RuleResult<void> create_organisation(const Json& arguments, const TxContext& context,
                                           Overlay& changes, ValidationCache& cache) {
    if (!base::has_members(arguments, {"action", "id", "name", "roles", "token"}))
        return Refusal{Fault::bad_arguments,
                       "organisation.create takes the arguments id, name, roles and token"};
    const auto* id = arguments.find("id")->string();
    if (id == nullptr || !contract::is_name(*id)) return Refusal{Fault::bad_arguments, "/id"};
    const auto* name = arguments.find("name")->string();
    if (name == nullptr || !is_label(*name)) return Refusal{Fault::bad_arguments, "/name"};
    if (changes.get(organisation_key(*id))) return Refusal{Fault::organisation_exists, *id};
    if (organisation_ids(changes).size() >= kOrganisationsMax)
        return Refusal{Fault::role_full, "a network has at most 256 organisations"};
    Organisation organisation{*id, *name};
    if (const auto granted =
            change_grants(organisation, *arguments.find("roles"), Json::Array{}, changes);
        !granted)
        return granted;
    const auto manager = enlist(*arguments.find("token"), organisation, Post::first_manager,
                                context, changes, cache);
    if (!manager) return manager.error();
    organisation.managers = {*manager};
    put_organisation(changes, organisation);
    add_organisation_id(changes, *id);
    return {};
}

base::RuleResult<void> grant_roles(const Json& arguments, const TxContext& /*context*/,
                                   Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "give", "organisation", "take"}))
        return Refusal{Fault::bad_arguments,
                       "organisation.grant takes the arguments give, organisation and take"};
    auto organisation = named_organisation(arguments, changes);
    if (!organisation) return organisation.error();
    const auto granted =
        change_grants(*organisation, *arguments.find("give"), *arguments.find("take"), changes);
    if (granted) put_organisation(changes, *organisation);
    return granted;
}

base::RuleResult<void> suspend_organisation(const Json& arguments, const TxContext& context,
                                            Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "organisation"}))
        return Refusal{Fault::bad_arguments,
                       "organisation.suspend takes the argument organisation"};
    auto organisation = active_organisation(arguments, changes);
    if (!organisation) return organisation.error();
    return suspend(std::move(*organisation), context.height, changes);
}

base::RuleResult<void> resume_organisation(const Json& arguments, const TxContext& /*context*/,
                                           Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "organisation"}))
        return Refusal{Fault::bad_arguments, "organisation.resume takes the argument organisation"};
    auto organisation = named_organisation(arguments, changes);
    if (!organisation) return organisation.error();
    if (!std::exchange(organisation->suspended, std::nullopt))
        return Refusal{Fault::bad_arguments, "/organisation: it is not suspended"};
    put_organisation(changes, *organisation);
    return {};
}

base::RuleResult<void> appoint_manager(const Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& cache) {
    if (!base::has_members(arguments, {"action", "organisation", "token"}))
        return Refusal{Fault::bad_arguments,
                       "organisation.appoint takes the arguments organisation and token"};
    auto organisation = active_organisation(arguments, changes);
    if (!organisation) return organisation.error();
    auto& appointments = organisation->appointments;
    if (appointments.size() >= kAppointmentsMax)
        return Refusal{Fault::role_full, "the admins can appoint at most 16 managers"};
    const auto manager =
        enlist(*arguments.find("token"), *organisation, Post::manager, context, changes, cache);
    if (!manager) return manager.error();
    // If 16 managers have lost their keys, the organisation still needs a new one.
    if (!insert_sorted(organisation->managers, *manager))
        return Refusal{Fault::bad_arguments, "the wallet is a manager already"};
    appointments.push_back({*manager});
    add_appointments(*manager, {std::ssize(appointments)}, changes);
    put_organisation(changes, *organisation);
    return {};
}

}  // namespace ledger
