// SPDX-License-Identifier: Apache-2.0
#include "setup/setup_request.hpp"

#include "base/json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/wallets/wallet_files.hpp"
#include "ledger/tx.hpp"
#include "setup/network_template.hpp"
#include "setup/new_network.hpp"
#include "templates/catalog.hpp"

namespace setup {

using namespace client;
using base::Json;

namespace {

const NetworkTemplate& choose_template(const TemplateOffers& offers, const Json* chosen) {
    for (const auto& [name, contracts] : offers)
        if (chosen == nullptr ? offers.size() == 1 : *chosen == Json{name}) return contracts;
    throw UsageError{"The member template must be one of the names that GET /setup lists."};
}

FirstOrganisation read_first_organisation(const Json& organisation, std::string token) {
    if (!base::has_members(organisation, {"id", "name"}) || !organisation.find("id")->string() ||
        !organisation.find("name")->string() || text_of(organisation, "id").empty())
        throw UsageError{"The member organisation must be an object with the strings id and name."};
    return {text_of(organisation, "id"), text_of(organisation, "name"), std::move(token)};
}

}  // namespace

TemplateOffers list_template_offers(const NewNetwork& network, const std::string& template_name) {
    if (!template_name.empty()) return {{template_name, network.contracts}};
    TemplateOffers offers;
    for (const auto& built_in : templates::list_built_in())
        if (!built_in.is_retired)
            offers.emplace_back(built_in.name,
                                NetworkTemplate{built_in.name, network.protocol_version});
    return offers;
}

std::string name_node_of(const std::string& organisation) {
    auto name = organisation + " node";
    return ledger::is_label(name) ? name : "Node";
}

Json describe_setup_choices(const NewNetwork& network, const TemplateOffers& offers) {
    Json::Array listed;
    for (const auto& [name, contracts] : offers) {
        const auto* built_in = contracts.built_in();
        listed.push_back(Json::object({{"name", name},
                                       {"needs_organisation", contracts.needs_organisation()},
                                       {"summary", built_in ? built_in->summary : Json::object()},
                                       {"title", built_in ? built_in->title : Json::object()}}));
    }
    return Json::object(
        {{"key_bits_max", choose_key_bits(network)}, {"templates", std::move(listed)}});
}

NewNetwork read_setup_request(NewNetwork network, const TemplateOffers& offers,
                              const std::string& body) {
    const auto json = base::parse_json(body);
    if (!json ||
        !base::has_members(*json, {"name", "token"}, {"closed", "organisation", "template"}) ||
        !json->find("name")->string() || !json->find("token")->string())
        throw UsageError{"The body must be a JSON object with the strings name and token."};
    if (const auto* closed = json->find("closed")) {
        if (!closed->boolean()) throw UsageError{"The member closed must be true or false."};
        network.is_closed = *closed->boolean();
    }
    network.name = *json->find("name")->string();
    check_name(network.name);
    network.contracts = choose_template(offers, json->find("template"));
    auto roles = network.contracts.list_personal_roles();
    roles.insert("admin");
    if (const Json* organisation = json->find("organisation"))
        network.organisation = read_first_organisation(*organisation, text_of(*json, "token"));
    else
        network.wallets = {
            ledger::register_wallet_action(text_of(*json, "token"), {roles.begin(), roles.end()})};
    network.founder_remains_admin = false;
    if (const auto* built_in = network.contracts.built_in())
        network.founder_roles = {built_in->node_roles.begin(), built_in->node_roles.end()};
    return network;
}

}  // namespace setup
