// SPDX-License-Identifier: Apache-2.0
#include "ledger/organisations/admin_actions.hpp"

#include <algorithm>
#include <utility>

#include "base/time_text.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/organisations/staff_records.hpp"
#include "ledger/protocol.hpp"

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
                                     const TxContext& context, Overlay& changes) {
    const auto given = parse_roles(give, find_role_limit(context));
    if (!given) return given.error();
    const auto taken = parse_roles(take, find_role_limit(context));
    if (!taken) return taken.error();
    if (std::ranges::any_of(*given, is_network_role))
        return Refusal{Fault::bad_role, "only the admins give admin, miner and witness"};
    for (const auto& role : *given) {
        insert_sorted(organisation.roles, role);
        mark_role_of_organisations(changes, role);
    }
    for (const auto& role : *taken) std::erase(organisation.roles, role);
    const auto version = rules_at(context.before, context.height).version;
    return check_role_count(organisation.roles, contract::limit_granted_roles(version));
}

/// Checks that a manager has agreed to the return of an organisation that has left.
base::RuleResult<void> check_return(const Json& token, const Organisation& organisation,
                                    const TxContext& context, const Overlay& changes,
                                    ValidationCache& cache) {
    const auto subject = resume_subject(organisation.id, organisation.suspended.value());
    const auto signer = check_wallet_token(token, subject, context, cache);
    if (!signer) return signer.error();
    const auto wallet = find_wallet_by_key(changes, signer->key.id());
    if (wallet && std::ranges::binary_search(organisation.managers, wallet->id)) return {};
    return Refusal{Fault::not_own_staff, "no manager of " + organisation.id + " has this key"};
}

/// Makes the appointee with this number a manager, and writes the organisation.
base::RuleResult<void> take_office(const Wallet& wallet, Organisation& organisation,
                                   std::int64_t number, Overlay& changes) {
    if (const auto joined = join_staff(wallet, organisation, Post::manager, changes); !joined)
        return joined;
    // If 16 managers have lost their keys, the organisation still needs a new one.
    if (!insert_sorted(organisation.managers, wallet.id))
        return Refusal{Fault::bad_arguments, "the wallet is a manager already"};
    add_appointments(wallet.id, {number}, changes);
    put_organisation(changes, organisation);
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
            change_grants(organisation, *arguments.find("roles"), Json::Array{}, context, changes);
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

base::RuleResult<void> grant_roles(const Json& arguments, const TxContext& context,
                                   Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "give", "organisation", "take"}))
        return Refusal{Fault::bad_arguments,
                       "organisation.grant takes the arguments give, organisation and take"};
    auto organisation = named_organisation(arguments, changes);
    if (!organisation) return organisation.error();
    const auto granted = change_grants(*organisation, *arguments.find("give"),
                                       *arguments.find("take"), context, changes);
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

base::RuleResult<void> resume_organisation(const Json& arguments, const TxContext& context,
                                           Overlay& changes, ValidationCache& cache) {
    const Json* token = arguments.find("token");
    if (!base::has_members(arguments, {"action", "organisation"}, {"token"}) ||
        (token != nullptr && !has_safeguards(context)))
        return Refusal{Fault::bad_arguments, "organisation.resume takes the argument organisation"};
    auto organisation = named_organisation(arguments, changes);
    if (!organisation) return organisation.error();
    if (!organisation->suspended)
        return Refusal{Fault::bad_arguments, "/organisation: it is not suspended"};
    if (organisation->has_left != (token != nullptr))
        return Refusal{Fault::bad_arguments,
                       "/token: a manager's wallet token is needed if, and only if, it has left"};
    if (token != nullptr)
        if (const auto agreed = check_return(*token, *organisation, context, changes, cache);
            !agreed)
            return agreed;
    organisation->suspended.reset();
    organisation->has_left = false;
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
    const auto wallet = register_applicant(*arguments.find("token"), *organisation, Post::manager,
                                           context, changes, cache);
    if (!wallet) return wallet.error();
    if (std::ranges::binary_search(organisation->managers, wallet->id) ||
        organisation->find_waiting(wallet->key.id()))
        return Refusal{Fault::bad_arguments, "the wallet is a manager or an appointee already"};
    appointments.push_back({wallet->id});
    if (!has_safeguards(context))
        return take_office(*wallet, *organisation, std::ssize(appointments), changes);
    appointments.back().waiting =
        Appointment::Waiting{wallet->key.id(), {context.time.seconds + kAppointmentWaitSeconds}};
    put_organisation(changes, *organisation);
    return {};
}

base::RuleResult<void> accept_appointment(const Json& arguments, const TxContext& context,
                                          Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "organisation"}))
        return Refusal{Fault::bad_arguments, "organisation.accept takes the argument organisation"};
    auto organisation = named_organisation(arguments, changes);
    if (!organisation) return organisation.error();
    const auto wallet = find_wallet(changes, context.sender).value();
    const auto number = organisation->find_waiting(wallet.key.id());
    if (wallet.revoked || !number)
        return Refusal{Fault::missing_role, "no appointment waits for the key of this wallet"};
    auto& appointment = organisation->appointment(*number);
    const auto not_before = appointment.waiting.value().not_before;
    if (!appointment.is_confirmed && context.time < not_before)
        return Refusal{Fault::missing_role,
                       "unless a manager confirms it, the appointment waits until " +
                           base::utc_text(not_before)};
    appointment.waiting.reset();
    return take_office(wallet, *organisation, *number, changes);
}

}  // namespace ledger
