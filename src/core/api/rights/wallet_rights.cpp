// SPDX-License-Identifier: Apache-2.0
#include "api/rights/wallet_rights.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "api/functions/dry_run.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/records/list_parameters.hpp"
#include "api/respond.hpp"
#include "api/rights/acceptance.hpp"
#include "api/rights/read_rights.hpp"
#include "base/loose_json.hpp"
#include "ledger/contracts/ownership.hpp"
#include "registers/action_description.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

Json describe_reading(const ReadRights& rights, const registers::Table& description) {
    auto obstacle = rights.find_obstacle();
    auto item = Json::object({{"access", obstacle ? "none" : "all"}});
    if (rights.is_partial()) {
        Json::Array rules;
        for (const auto& rule : rights.rules()) {
            Json::Array columns;
            for (const auto& member : description.members)
                if (rule.right.covers(member) && description.has_private_part(member))
                    columns.emplace_back(member);
            rules.push_back(Json::object({{"columns", columns}, {"where", rule.right.where}}));
        }
        item = Json::object({{"access", "part"}, {"rules", rules}});
        if (std::ranges::any_of(rights.rules(), &ReadRule::is_restricted))
            obstacle = rights.own_obstacle();
    }
    if (obstacle) {
        item.set("why", std::string{obstacle->code});
        item.set("detail", obstacle->detail);
    }
    return item;
}

Json describe_writing_right(const registers::ColumnRight& right) {
    auto item = Json::object();
    if (!right.condition.empty()) item.set("condition", right.condition);
    if (!right.where.empty()) item.set("where", right.where);
    if (right.needs_reason) item.set("reason", true);
    if (right.needs_own_key) item.set("own_key", true);
    return item;
}

struct ContractActions {
    const engine::View& view;
    const Json& record;
    registers::ActionDescription actions{record, ""};

    /// Returns the record of its present version, or null.
    [[nodiscard]] Json read_function(const std::string& name) const {
        if (!contract::is_name(name)) return {};
        const auto& state = view.tip->state;
        const auto version =
            registers::read_version(registers::read_record(state, {"functions", name}));
        return registers::read_record(state, {"functions", name + '@' + std::to_string(version)});
    }

    /// Returns the right to call a generated action, or none if there is no such action.
    [[nodiscard]] std::vector<registers::ColumnRight> list_action_rights(
        const std::string& collection, const std::string& verb) const {
        const auto name = actions.find_action(collection, verb);
        const auto function = read_function(name);
        if (function.is_null()) return {};
        const Json& described = loose::part_or_null(record, {"description", "actions", name});
        return {{.roles = loose::list_texts(function, "roles"),
                 .condition = loose::text_or_empty(described, "condition"),
                 .needs_reason = loose::text_or_empty(described, "reason") == "required",
                 .needs_own_key = described.find("own_key") != nullptr}};
    }
};

/// Describes the rights of one wallet in the collections of one contract.
struct ContractRights : ContractActions {
    const ledger::Wallet& wallet;
    Queries* queries;

    [[nodiscard]] bool holds(const registers::ColumnRight& right) const {
        return !wallet.revoked && !record.find("retired") && right.is_held_with(wallet.roles);
    }

    [[nodiscard]] Json::Array list_updates(const std::string& collection,
                                           const registers::Rights& rights,
                                           const registers::Table& description) const {
        const auto function = read_function(actions.find_action(collection, "update"));
        const Json& writable = loose::part_or_null(
            function, {"params", "properties", registers::kRecordArgument, "properties"});
        Json::Array items;
        for (const auto& right :
             rights.divides_update() ? rights.updates : list_action_rights(collection, "update")) {
            if (!holds(right)) continue;
            Json::Array columns;
            for (const auto& member : description.members)
                if (right.covers(member) && !rights.states.contains(member) &&
                    writable.find(member) != nullptr &&
                    std::ranges::count(description.key, member) == 0)
                    columns.emplace_back(member);
            items.emplace_back(describe_writing_right(right)).set("columns", std::move(columns));
        }
        return items;
    }

    [[nodiscard]] Json::Array list_steps(const registers::Rights& rights) const {
        Json::Array items;
        for (const auto& [column, from, to, label, right] : rights.steps) {
            if (!holds(right)) continue;
            auto& item = items.emplace_back(describe_writing_right(right));
            item.set("column", column);
            item.set("from", Json::Array(from.begin(), from.end()));
            item.set("to", to);
            item.set("roles", Json::Array(right.roles.begin(), right.roles.end()));
            if (!label.empty()) item.set("label", label);
        }
        return items;
    }

    [[nodiscard]] Json describe(const std::string& collection, const registers::Rights& rights,
                                const registers::Table& description) const {
        Caller caller;
        caller.wallet = wallet.id;
        auto item = Json::object({{"contract", loose::text_or_empty(record, "name")},
                                  {"read", Json::object({{"access", "all"}})}});
        if (description.has_private)
            item.set("read", describe_reading({view, caller, collection,
                                               rights.reads.empty() ? nullptr : queries},
                                              description));
        if (!description.is_declared) return item;
        for (const char* verb : {"create", "delete", "erase"}) {
            Json::Array held;
            for (const auto& right : list_action_rights(collection, verb))
                if (holds(right)) held.push_back(describe_writing_right(right));
            item.set(verb, std::move(held));
        }
        item.set("update", list_updates(collection, rights, description));
        item.set("steps", list_steps(rights));
        return item;
    }
};

/// Without `queries`, no `read` right counts.
Response answer_rights(const ledger::Wallet& wallet, Queries* queries, const engine::View& view) {
    const auto& state = view.tip->state;
    const auto node = find_node_wallet(view);
    auto collections = Json::object();
    Json::Array acceptances;
    for (const Json& record : registers::read_contract_records(state)) {
        const ContractRights held{{view, record}, wallet, queries};
        bool needs_acceptance = false;
        for (const auto& member : loose::members_or_none(record, "collections")) {
            const auto owner = ledger::find_collection_owner(state, member.name);
            if (!owner || owner->contract != loose::text_or_empty(record, "name")) continue;
            const auto entry = registers::find_collection_entry(record, member.name);
            const auto description = registers::Table::parse(entry);
            if (description.is_hidden) continue;
            const auto rights = registers::Rights::parse(entry);
            collections.set(member.name, held.describe(member.name, rights, description));
            needs_acceptance |=
                description.is_for_owner && (!rights.reads.empty() || !rights.reached.empty());
        }
        if (needs_acceptance && queries && node && node->staff && !record.find("retired"))
            acceptances.push_back(describe_acceptance(view, record, *queries));
    }
    auto response =
        json_response(Json::object({{"acceptances", acceptances},
                                    {"collections", collections},
                                    {"height", view.tip->height().value},
                                    {"may_accept", may_accept(view, base::text(wallet.id))},
                                    {"name", wallet.name},
                                    {"wallet", base::text(wallet.id)}}));
    response.headers.emplace_back("Cache-Control", "no-store");
    return response;
}

}  // namespace

std::optional<registers::ColumnRight> find_create_right(const engine::View& view,
                                                        const std::string& collection) {
    const auto record = registers::find_owning_contract(view.tip->state, collection);
    const auto rights = ContractActions{view, record}.list_action_rights(collection, "create");
    if (rights.empty() || record.find("retired")) return std::nullopt;
    return rights.front();
}

Outcome get_rights(const NodeRequest& request) {
    const auto& state = request.view.tip->state;
    ListParameters parameters{request.http.query};
    const auto named = parameters.take("wallet");
    if (auto refusal = parameters.refuse()) return std::move(*refusal);
    auto wallet = find_caller_wallet(request.view, request.http.caller);
    if (named) {
        const auto found = find_named_wallet(state, *named);
        if (!found) return refused(found.error());
        wallet = *found;
    }
    if (!wallet) return bad_request("This node has no wallet. Name one with `wallet`.");
    auto by_roles = answer_rights(*wallet, nullptr, request.view);
    if (std::ranges::all_of(registers::read_contract_records(state), [](const Json& record) {
            return registers::list_reading_roles(record).empty();
        }))
        return by_roles;
    const auto answer = [person = *wallet](Queries& queries, const engine::View& view) {
        return answer_rights(person, &queries, view);
    };
    return Query{.answer = answer, .without_read_model = std::move(by_roles)};
}

}  // namespace api
