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
#include "registers/catalog.hpp"
#include "registers/parser/parser.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;
using registers::Verb;

namespace {

Json describe_reading(const ReadRights& rights, const registers::Table& description) {
    auto obstacle = rights.find_obstacle();
    auto item = Json::object({{"access", obstacle ? "none" : "all"}});
    if (rights.is_partial()) {
        Json::Array rules;
        for (const auto& rule : rights.rules()) {
            Json::Array columns;
            for (const auto& column : description.columns)
                if (rule.right.covers(column.name) && column.has_private_part())
                    columns.emplace_back(column.name);
            rules.push_back(Json::object(
                {{"columns", columns}, {"where", registers::write_conditions(rule.right.where)}}));
            if (rule.right.is_without_history) rules.back().set("without_history", true);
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
    if (!right.where.empty()) item.set("where", registers::write_conditions(right.where));
    if (right.needs_reason) item.set("reason", true);
    if (right.needs_own_key) item.set("own_key", true);
    return item;
}

struct ContractActions {
    const engine::View& view;
    const registers::Register& parsed;

    /// Returns the record of the present version of its function, or null.  `action` may be null.
    [[nodiscard]] Json read_function(const registers::Action* action) const {
        if (action == nullptr || !contract::is_name(action->name)) return {};
        const auto& name = action->name;
        const auto& state = view.tip->state;
        const auto version =
            registers::read_version(registers::read_record(state, {"functions", name}));
        return registers::read_record(state, {"functions", name + '@' + std::to_string(version)});
    }

    /// Returns the right to call a generated action, or none if there is no such action.
    [[nodiscard]] std::vector<registers::ColumnRight> list_action_rights(
        const std::string& collection, Verb verb) const {
        const auto* action = parsed.find_action(collection, verb);
        const auto function = read_function(action);
        if (function.is_null()) return {};
        return {action->make_right(function)};
    }
};

/// Describes the rights of one wallet in the collections of one contract.
struct ContractRights : ContractActions {
    const ledger::Wallet& wallet;
    Queries* queries;

    [[nodiscard]] bool holds(const registers::ColumnRight& right) const {
        return !wallet.revoked && !parsed.is_retired && right.is_held_with(wallet.roles);
    }

    [[nodiscard]] Json::Array list_updates(const registers::Table& table) const {
        const auto& rights = table.rights;
        const auto function = read_function(parsed.find_action(table.name, Verb::update));
        const Json& writable = loose::part_or_null(
            function, {"params", "properties", registers::kRecordArgument, "properties"});
        Json::Array items;
        for (const auto& right : rights.divides_update()
                                     ? rights.updates
                                     : list_action_rights(table.name, Verb::update)) {
            if (!holds(right)) continue;
            Json::Array columns;
            for (const auto& column : table.columns)
                if (right.covers(column.name) && !rights.states.contains(column.name) &&
                    writable.find(column.name) != nullptr && !column.is_key)
                    columns.emplace_back(column.name);
            items.emplace_back(describe_writing_right(right)).set("columns", std::move(columns));
        }
        return items;
    }

    [[nodiscard]] Json::Array list_steps(const registers::Rights& rights) const {
        Json::Array items;
        for (const auto& [column, from, to, label, right, translations] : rights.steps) {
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

    [[nodiscard]] Json describe(const registers::Table& table) const {
        Caller caller;
        caller.wallet = wallet.id;
        auto item =
            Json::object({{"contract", parsed.name}, {"read", Json::object({{"access", "all"}})}});
        if (table.has_private())
            item.set("read", describe_reading({view, caller, table.name,
                                               table.rights.reads.empty() ? nullptr : queries},
                                              table));
        if (!table.is_declared) return item;
        for (const auto verb : {Verb::create, Verb::remove, Verb::erase}) {
            Json::Array held;
            for (const auto& right : list_action_rights(table.name, verb))
                if (holds(right)) held.push_back(describe_writing_right(right));
            item.set(std::string{registers::name_verb(verb)}, std::move(held));
        }
        item.set("update", list_updates(table));
        item.set("steps", list_steps(table.rights));
        return item;
    }
};

/// Without `queries`, no `read` right counts.
Response answer_rights(const ledger::Wallet& wallet, Queries* queries, const engine::View& view) {
    const auto& state = view.tip->state;
    const auto node = find_node_wallet(view);
    auto collections = Json::object();
    Json::Array acceptances;
    for (const auto& parsed : registers::list_registers(state)) {
        const ContractRights held{{view, *parsed}, wallet, queries};
        bool needs_acceptance = false;
        for (const auto& table : parsed->tables) {
            const auto owner = ledger::find_collection_owner(state, table.name);
            if (!owner || owner->contract != parsed->name || table.is_hidden) continue;
            collections.set(table.name, held.describe(table));
            needs_acceptance |= table.is_for_owner() &&
                                (!table.rights.reads.empty() || !table.rights.reached.empty());
        }
        if (needs_acceptance && queries && node && node->staff && !parsed->is_retired)
            acceptances.push_back(describe_acceptance(view, *parsed, *queries));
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
    const auto owner = registers::find_owning_register(view.tip->state, collection);
    const auto rights = ContractActions{view, *owner}.list_action_rights(collection, Verb::create);
    if (rights.empty() || owner->is_retired) return std::nullopt;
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
    if (std::ranges::all_of(registers::list_registers(state), [](const auto& parsed) {
            return parsed->list_reading_roles().empty();
        }))
        return by_roles;
    const auto answer = [person = *wallet](Queries& queries, const engine::View& view) {
        return answer_rights(person, &queries, view);
    };
    return Query{.answer = answer, .without_read_model = std::move(by_roles)};
}

}  // namespace api
