// SPDX-License-Identifier: Apache-2.0
#include "api/access/organisations.hpp"

#include <algorithm>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace api {

using base::Json;

namespace {

Json summarise_organisation(const ledger::Organisation& organisation) {
    Json::Array appointments;
    for (const auto& appointment : organisation.appointments) {
        auto& item = appointments.emplace_back(ledger::to_json(appointment));
        item.set("number", std::ssize(appointments));
    }
    auto summary = Json::object({{"appointments", std::move(appointments)},
                                 {"id", organisation.id},
                                 {"managers", ledger::ids_to_json(organisation.managers)},
                                 {"name", organisation.name},
                                 {"roles", ledger::strings_to_json(organisation.roles)},
                                 {"staff_count", organisation.staff}});
    if (organisation.suspended) summary.set("suspended", *organisation.suspended);
    if (organisation.has_left) summary.set("left", true);
    return summary;
}

/// Reads the record itself.  Decoding the keys of 10,000 wallets would take too long.
Json describe_staff(std::string_view id, const Json& record,
                    const ledger::Organisation& organisation) {
    const auto is_confirmed = [&](const Json& number) {
        return organisation.appointments.at(static_cast<std::size_t>(*number.integer() - 1))
            .is_confirmed;
    };
    const Json* numbers = record.find("appointments");
    const auto wallet = base::id_from_text<base::WalletId>(id).value();
    auto item = Json::object(
        {{"confirmed", numbers == nullptr || std::ranges::all_of(*numbers->array(), is_confirmed)},
         {"id", id},
         {"manager", std::ranges::binary_search(organisation.managers, wallet)}});
    for (const char* name : {"held", "name", "revoked", "roles"})
        if (const Json* value = record.find(name)) item.set(name, *value);
    return item;
}

}  // namespace

Response list_organisations(const ChainRequest& request) {
    const auto& state = request.tip.state;
    Json::Array items;
    for (const auto& id : ledger::organisation_ids(state))
        items.push_back(summarise_organisation(ledger::find_organisation(state, id).value()));
    return json_response(Json::object({{"organisations", std::move(items)}}));
}

Response get_organisation(const ChainRequest& request) {
    const auto& state = request.tip.state;
    const auto organisation = ledger::find_organisation(state, request.path.at("organisation"));
    if (!organisation) return not_found("There is no such organisation.");
    // A quotation mark inside a string is escaped, so only the member itself has this text.
    const auto member = R"("organisation":")" + organisation->id + '"';
    Json::Array staff;
    state.for_each_from({"wallets", ""}, [&](auto collection, auto key, std::string_view text) {
        if (collection != "wallets") return false;
        if (text.contains(member))
            staff.push_back(describe_staff(key, *base::parse_json(text), *organisation));
        return std::ssize(staff) < organisation->staff;
    });
    std::ranges::stable_sort(staff, {},
                             [](const Json& one) { return *one.find("name")->string(); });
    auto document = summarise_organisation(*organisation);
    document.set("staff", std::move(staff));
    return json_response(document);
}

}  // namespace api
