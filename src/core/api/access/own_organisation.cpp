// SPDX-License-Identifier: Apache-2.0
#include "api/access/own_organisation.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/rights/acceptance.hpp"
#include "api/rights/read_rights.hpp"
#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/role_limit.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/protocol.hpp"
#include "registers/catalog.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

bool has_several_admins(const ledger::State& state) {
    return ledger::wallets_with_role(state, "admin").size() > 1;
}

Json::Array read_callable_functions(const ledger::State& state) {
    Json::Array functions;
    for (const auto& record : state.collection("functions")) {
        if (record.key.key.contains('@')) continue;
        const auto latest = *base::parse_json(record.text);
        if (latest.find("retired")) continue;
        const auto version = std::to_string(loose::number_or(latest, "version", 0));
        functions.push_back(
            registers::read_record(state, {"functions", record.key.key + '@' + version}));
    }
    return functions;
}

/// What staff submit with such a function opens only to their organisation.
bool restricts_values_of_staff(const Json& function) {
    return contract::has_readers_argument(loose::member_or_null(function, "params"));
}

std::optional<Json> find_plan_obstacle(const engine::View& view, const ledger::Wallet& person) {
    const auto obstacle = [](const char* code, const char* detail) {
        return Json::object({{"code", code}, {"detail", detail}});
    };
    const auto& state = view.tip->state;
    const auto node = find_node_wallet(view);
    if (view.tip->rules.version < 3)
        return obstacle("old_protocol",
                        "Service accounts need protocol version 3. The admins switch to it with "
                        "`jotchain network params --protocol-version 3`.");
    if (!node)
        return obstacle("no_node_wallet", "This node has no registered wallet. Use another node.");
    if (node->staff)
        return obstacle("node_is_staff", "This node belongs to an organisation already. Its "
                                         "managers create the service accounts.");
    if (person.revoked || !person.has_role("admin"))
        return obstacle("not_admin", "Only an admin can create the organisation. Ask one.");
    if (person.staff)
        return obstacle("is_staff", "Your wallet belongs to an organisation already.");
    if (person.id == node->id && has_several_admins(state))
        return obstacle("shares_wallet",
                        "This node runs with your wallet, so the other admins would lose its "
                        "backups and its log of reads. Let one of them take this step.");
    if (std::ranges::any_of(read_callable_functions(state), restricts_values_of_staff))
        return obstacle("restricted_values",
                        "This register keeps private values within each organisation, so your "
                        "node and your colleagues must join yours. Create it with `jotchain "
                        "organisation create ID`, and invite them.");
    return std::nullopt;
}

std::set<std::string> list_roles_in_use(const ledger::State& state) {
    std::set<std::string> roles;
    const auto add_roles_of = [&roles](const Json& record) {
        for (auto& role : loose::list_texts(record, "roles")) roles.insert(std::move(role));
    };
    for (const auto& record : state.collection("wallets"))
        if (const auto wallet = *base::parse_json(record.text); !wallet.find("revoked"))
            add_roles_of(wallet);
    std::ranges::for_each(read_callable_functions(state), add_roles_of);
    for (const auto& contract : registers::list_registers(state))
        if (!contract->is_retired) roles.merge(contract->list_reading_roles());
    std::erase_if(roles, ledger::is_network_role);
    return roles;
}

/// Returns the roles in use besides `own`, in lists that each fit into one `organisation.grant`.
Json::Array plan_further_grants(const ledger::State& state, const std::vector<std::string>& own) {
    auto roles = list_roles_in_use(state);
    for (const auto& role : own) roles.erase(role);
    const auto version = ledger::rules_at(state, {}).version;
    std::vector<Json::Array> lists;
    for (auto granted = own; const auto& role : roles) {
        granted.push_back(role);
        if (!contract::limit_granted_roles(version).allows(granted)) break;
        if (lists.empty() || lists.back().size() == contract::limit_wallet_roles(version).count)
            lists.emplace_back();
        lists.back().emplace_back(role);
    }
    return Json::Array(lists.begin(), lists.end());
}

std::string propose_organisation_id(const ledger::State& state) {
    std::string id = "office";
    for (int number = 2; ledger::find_organisation(state, id); ++number)
        id = "office_" + std::to_string(number);
    return id;
}

/// Returns the name of the network, or `id` if another organisation has that name.
std::string propose_organisation_name(const engine::View& view, const std::string& id) {
    const auto& state = view.tip->state;
    auto name = loose::text_or_empty(view.genesis->header().network.value(), "name");
    for (const auto& other : ledger::organisation_ids(state))
        if (ledger::find_organisation(state, other).value().name == name) return id;
    return name;
}

}  // namespace

std::string find_managed_here(const engine::View& view, const base::WalletId& person) {
    const auto node = find_node_wallet(view);
    const auto wallet = ledger::find_wallet(view.tip->state, person);
    if (!node || !wallet || wallet->revoked || !wallet->staff || !wallet->staff->is_manager)
        return {};
    const bool is_at_home =
        node->staff ? is_confirmed_colleague(*node, *wallet)
                    : wallet->has_role("admin") && ledger::is_confirmed_for(node->id, *wallet);
    return is_at_home ? wallet->staff->organisation : "";
}

Outcome plan_own_organisation(const NodeRequest& request) {
    const auto& state = request.view.tip->state;
    const auto wallet = base::id_from_text<base::WalletId>(request.path.at("wallet"));
    const auto person = wallet ? ledger::find_wallet(state, *wallet) : std::nullopt;
    if (!person) return not_found("No registered wallet has this id.");
    if (auto obstacle = find_plan_obstacle(request.view, *person))
        return json_response(Json::object({{"obstacle", std::move(*obstacle)}}));

    // The first manager keeps only the roles that `organisation.create` itself grants.
    auto own = person->roles;
    std::erase_if(own, ledger::is_network_role);
    // A manager gives granted roles without approval, so several admins grant no more than needed.
    auto grants = has_several_admins(state) ? Json::Array{} : plan_further_grants(state, own);
    const auto id = propose_organisation_id(state);
    return json_response(Json::object({{"grants", std::move(grants)},
                                       {"id", id},
                                       {"name", propose_organisation_name(request.view, id)},
                                       {"roles", ledger::strings_to_json(own)}}));
}

}  // namespace api
