// SPDX-License-Identifier: Apache-2.0
#include "ledger/organisations/organisation.hpp"

#include <algorithm>
#include <utility>

#include "ledger/organisations/record_lists.hpp"

namespace ledger {

using base::Json;
using base::WalletId;

namespace {

RecordKey organisation_list_key() { return {"roles", "organisations"}; }
RecordKey granted_role_key(std::string_view role) {
    return {"roles", "granted." + std::string{role}};
}

Appointment read_appointment(const Json& item) {
    Appointment appointment{*base::id_from_text<WalletId>(*item.find("manager")->string()),
                            *item.find("confirmed")->boolean(),
                            ids_from_json<WalletId>(item.find("nodes"))};
    if (const Json* key = item.find("key"))
        appointment.waiting = Appointment::Waiting{*base::id_from_text<base::KeyId>(*key->string()),
                                                   {*item.find("not_before")->integer()}};
    appointment.is_cancelled = item.find("cancelled") != nullptr;
    return appointment;
}

}  // namespace

Json to_json(const Appointment& appointment) {
    auto item = Json::object({{"confirmed", appointment.is_confirmed},
                              {"manager", base::text(appointment.manager)},
                              {"nodes", ids_to_json(appointment.nodes)}});
    if (appointment.waiting) {
        item.set("key", base::text(appointment.waiting->key));
        item.set("not_before", appointment.waiting->not_before.seconds);
    }
    if (appointment.is_cancelled) item.set("cancelled", true);
    return item;
}

std::optional<std::int64_t> Organisation::find_waiting(const base::KeyId& key) const {
    const auto found = std::ranges::find_if(appointments, [&](const Appointment& one) {
        return one.waiting && one.waiting->key == key;
    });
    if (found == appointments.end()) return std::nullopt;
    return found - appointments.begin() + 1;
}

std::string resume_subject(std::string_view organisation, std::int64_t left_at) {
    return "resume." + std::string{organisation} + '.' + std::to_string(left_at);
}

std::string held_subject(std::string_view organisation) {
    return "held." + std::string{organisation};
}

std::string staff_subject(std::string_view organisation, Post post) {
    const std::string id{organisation};
    if (post == Post::staff) return "organisation." + id;
    return (post == Post::manager ? "manager." : "first_manager.") + id;
}

RecordKey organisation_key(std::string_view id) {
    return {"roles", "organisation." + std::string{id}};
}

std::optional<Organisation> find_organisation(const contract::RecordView& state,
                                              std::string_view id) {
    const auto text = contract::is_name(id) ? state.get(organisation_key(id)) : std::nullopt;
    if (!text) return std::nullopt;
    const auto record = *base::parse_json(*text);
    Organisation organisation{std::string{id}, *record.find("name")->string(),
                              ids_from_json<WalletId>(record.find("managers")),
                              strings_in(record.find("roles")), *record.find("staff")->integer()};
    for (const Json& item : *record.find("appointments")->array())
        organisation.appointments.push_back(read_appointment(item));
    organisation.has_left = record.find("left") != nullptr;
    if (const Json* height = record.find("suspended")) organisation.suspended = *height->integer();
    return organisation;
}

void put_organisation(Overlay& changes, const Organisation& organisation) {
    Json::Array appointments;
    for (const auto& appointment : organisation.appointments)
        appointments.push_back(to_json(appointment));
    auto record = Json::object({{"appointments", std::move(appointments)},
                                {"managers", ids_to_json(organisation.managers)},
                                {"name", organisation.name},
                                {"roles", strings_to_json(organisation.roles)},
                                {"staff", organisation.staff}});
    if (organisation.has_left) record.set("left", true);
    if (organisation.suspended) record.set("suspended", *organisation.suspended);
    changes.put(organisation_key(organisation.id), record);
}

std::vector<std::string> organisation_ids(const contract::RecordView& state) {
    const auto text = state.get(organisation_list_key());
    return text ? strings_in(base::parse_json(*text)->find("ids")) : std::vector<std::string>{};
}

void add_organisation_id(Overlay& changes, const std::string& id) {
    auto ids = organisation_ids(changes);
    ids.push_back(id);
    changes.put(organisation_list_key(), Json::object({{"ids", strings_to_json(ids)}}));
}

bool is_role_of_organisations(const contract::RecordView& state, std::string_view role) {
    return contract::is_name(role) && state.get(granted_role_key(role)).has_value();
}

void mark_role_of_organisations(Overlay& changes, std::string_view role) {
    changes.put(granted_role_key(role), Json::object());
}

bool is_network_role(std::string_view role) {
    return role == "admin" || role == "miner" || role == "witness";
}

void read_staff(const contract::RecordView& state, const Json& record, Wallet& wallet) {
    const auto organisation =
        find_organisation(state, *record.find("organisation")->string()).value();
    Staff staff{organisation.id, std::ranges::binary_search(organisation.managers, wallet.id),
                wallet.roles};
    if (const Json* numbers = record.find("appointments"))
        for (const Json& number : *numbers->array()) {
            staff.appointments.push_back(*number.integer());
            const auto& appointment =
                organisation.appointments.at(static_cast<std::size_t>(*number.integer() - 1));
            if (!appointment.is_confirmed) staff.unconfirmed.push_back(appointment.nodes);
        }
    staff.is_held = record.find("held") != nullptr;
    std::erase_if(wallet.roles, [&](const std::string& role) {
        return !is_network_role(role) && !std::ranges::binary_search(organisation.roles, role);
    });
    if (!wallet.revoked) wallet.revoked = organisation.suspended;
    wallet.staff = std::move(staff);
}

bool is_confirmed_for(const WalletId& node, const Wallet& wallet) {
    return !wallet.staff || wallet.id == node ||
           std::ranges::all_of(wallet.staff->unconfirmed, [&](const auto& nodes) {
               return std::ranges::binary_search(nodes, node);
           });
}

}  // namespace ledger
