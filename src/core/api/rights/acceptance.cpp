// SPDX-License-Identifier: Apache-2.0
#include "api/rights/acceptance.hpp"

#include <cstdint>
#include <functional>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/rights/read_rights.hpp"
#include "base/loose_json.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/organisations/organisation.hpp"
#include "private_data/acceptances.hpp"
#include "registers/catalog.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

Json describe_decision(const registers::Register& contract,
                       const std::optional<std::string>& manager) {
    auto item = Json::object({{"accepted", manager.has_value()},
                              {"contract", contract.name},
                              {"version", contract.version}});
    if (manager) item.set("by", *manager);
    return item;
}

Response answer_acceptance(const Caller& caller, const Json& body, const engine::View& view) {
    const auto wallet = find_caller_wallet(view, caller);
    if (!wallet || !may_accept(view, base::text(wallet->id)))
        return problem(403, "Forbidden",
                       "Only a manager of this node's organisation can accept reading rights. One "
                       "whom the admins have appointed must first be confirmed with `jotchain "
                       "organisation confirm`.");
    const auto name = loose::text_or_empty(body, "contract");
    const auto record = registers::find_register(view.tip->state, name);
    if (record->name.empty() || record->is_retired) return not_found("There is no such contract.");
    if (const auto version = record->version; version != registers::read_version(body))
        return problem(409, "Conflict",
                       "The contract " + name + " has the version " + std::to_string(version) +
                           ". Look at its rights, and decide about that version.");
    const auto manager = base::text(wallet->id);
    const bool is_accepted = *body.find("accepted")->boolean();
    if (view.acceptances == nullptr ||
        !view.acceptances->save(name, {record->token, manager, is_accepted}))
        return report_unsaved_decision();
    return json_response(
        describe_decision(*record, is_accepted ? std::optional{manager} : std::nullopt));
}

}  // namespace

bool is_confirmed_colleague(const ledger::Wallet& node, const ledger::Wallet& wallet) {
    return node.staff && wallet.organisation() == node.organisation() &&
           ledger::is_confirmed_for(node.id, wallet);
}

std::optional<ledger::Wallet> find_colleague(const engine::View& view, const std::string& wallet) {
    const auto node = find_node_wallet(view);
    const auto id = base::id_from_text<base::WalletId>(wallet);
    const auto found = id ? ledger::find_wallet(view.tip->state, *id) : std::nullopt;
    return node && found && is_confirmed_colleague(*node, *found) ? found : std::nullopt;
}

bool may_accept(const engine::View& view, const std::string& wallet) {
    const auto colleague = find_colleague(view, wallet);
    return colleague && !colleague->revoked && colleague->staff.value().is_manager;
}

bool oversees_node(const engine::View& view, const ledger::Wallet& person) {
    const auto node = find_node_wallet(view);
    if (!node || person.revoked) return false;
    return node->staff ? may_accept(view, base::text(person.id)) : person.has_role("admin");
}

std::optional<std::string> find_accepting_manager(const engine::View& view,
                                                  const registers::Register& contract,
                                                  Queries& queries) {
    if (view.acceptances == nullptr) return std::nullopt;
    const auto& name = contract.name;
    if (const auto saved = view.acceptances->find(name); saved && saved->token == contract.token)
        return saved->is_accepted ? std::optional{saved->manager} : std::nullopt;
    const auto versions = queries.list_versions(ledger::contract_key(name), INT64_MAX, 1);
    if (versions.empty() || versions[0].height.value != contract.height) return std::nullopt;
    const auto& proposer = versions[0].proposer.empty() ? versions[0].wallet : versions[0].proposer;
    return may_accept(view, proposer) ? std::optional{proposer} : std::nullopt;
}

Json describe_acceptance(const engine::View& view, const registers::Register& contract,
                         Queries& queries) {
    return describe_decision(contract, find_accepting_manager(view, contract, queries));
}

Query make_decision_query(const std::function<Response(const engine::View&)>& save) {
    return {.answer = [save](Queries&, const engine::View& view) { return save(view); },
            .may_be_stale = true,
            .slow_answer = save};
}

Response report_unsaved_decision() {
    return problem(500, "Internal Server Error",
                   "The node cannot write its file acceptances.json. Its log says why.");
}

Outcome save_acceptance(const NodeRequest& request) {
    const auto body = base::parse_json(request.http.body).value_or(Json{});
    if (!base::has_members(body, {"accepted", "contract", "version"}) ||
        !body.find("accepted")->boolean() || !body.find("contract")->string() ||
        !body.find("version")->integer())
        return bad_request(
            R"(The body must be {"contract":NAME,"version":NUMBER,"accepted":true or false}.)");
    return make_decision_query(std::bind_front(answer_acceptance, request.http.caller, body));
}

}  // namespace api
