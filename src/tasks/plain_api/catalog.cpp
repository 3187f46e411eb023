// SPDX-License-Identifier: Apache-2.0
#include "plain_api/catalog.hpp"

#include <string_view>
#include <utility>

#include "api/functions/opened_arguments.hpp"
#include "api/handler_checks.hpp"
#include "base/loose_json.hpp"
#include "base/nearest.hpp"
#include "contract/contract.hpp"
#include "contract/disclosure.hpp"
#include "plain_api/refusal.hpp"
#include "registers/catalog.hpp"
#include "registers/schema.hpp"

namespace plain_api {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr const char* kFunctionsCollection = "functions";

bool is_served(const Table& table) { return !table.is_hidden && !table.columns.empty(); }

/// Gives the columns in an earlier version of a generated action their present names.  Otherwise
/// each new public column would count as a renamed private one, and stop all programs.
Json follow_renames(Json earlier, const client::ArgumentFields& action) {
    using registers::kRecordArgument;
    auto params = loose::member_or_null(earlier, "params");
    auto record = registers::find_member_schema(params, kRecordArgument);
    if (record.members() == nullptr) return earlier;
    const auto& now = action.description().table();
    const Json& taken = registers::find_member_schema(action.schema().document(), kRecordArgument);
    auto columns = loose::member_or_null(record, "properties");
    for (const auto& [name, schema] : registers::list_member_schemas(record)) {
        const auto present = now.lineage.current_name(name);
        if (columns.find(present) || !registers::find_member_schema(taken, name).is_null())
            continue;
        columns.erase(name);
        columns.set(present, schema);
    }
    record.set("properties", std::move(columns));
    auto arguments = loose::member_or_null(params, "properties");
    arguments.set(kRecordArgument, std::move(record));
    params.set("properties", std::move(arguments));
    earlier.set("params", std::move(params));
    return earlier;
}

}  // namespace

std::vector<Table> list_tables(const ledger::State& state) {
    std::vector<Table> all;
    for (const auto& [name, table] : registers::list_tables(state))
        if (is_served(*table)) all.push_back(table->with_derived());
    return all;
}

std::string name_action(const ledger::State& state, const Table& table, registers::Verb verb) {
    const auto owner = registers::find_owning_register(state, table.name);
    const auto* action = owner->find_action(table.name, verb);
    return action == nullptr ? "" : action->name;
}

std::vector<std::string> list_actions(const ledger::State& state) {
    std::vector<std::string> names;
    state.for_each_from({kFunctionsCollection, ""}, [&](auto collection, auto key, auto text) {
        if (collection != kFunctionsCollection) return false;
        if (contract::is_name(key) && !base::parse_json(text).value_or(Json{}).find("retired"))
            names.emplace_back(key);
        return true;
    });
    return names;
}

Table find_table(const ledger::State& state, const std::string& name) {
    if (const auto table = registers::find_table(state, name); is_served(*table))
        return table->with_derived();
    std::vector<std::string> known;
    for (const auto& table : list_tables(state)) known.push_back(table.name);
    throw Refusal{api::not_found("There is no such table. GET /v1/tables lists all." +
                                 suggest_name(name, known))};
}

client::ArgumentFields find_action(const ledger::State& state, const std::string& name) {
    const auto current = contract::is_name(name)
                             ? registers::read_record(state, {kFunctionsCollection, name})
                             : Json{};
    if (current.is_null() || current.find("retired"))
        throw Refusal{api::not_found("No contract has this action. GET /v1/functions lists all." +
                                     suggest_name(name, list_actions(state)))};
    const auto key = name + '@' + std::to_string(registers::read_version(current));
    const auto function = registers::read_record(state, {kFunctionsCollection, key});
    auto owner = registers::find_register(state, loose::text_or_empty(current, "contract"));
    return {name, loose::member_or_null(function, "params"), {std::move(owner), name}};
}

client::ArgumentFields find_action(const ledger::State& state, const Table& table,
                                   registers::Verb verb) {
    if (const auto name = name_action(state, table, verb); !name.empty())
        return find_action(state, name);
    throw Refusal{api::problem(403, "Forbidden",
                               "The table " + table.name + " gives nobody the right `" +
                                   std::string{registers::name_verb(verb)} +
                                   "`. Use one of its own actions with POST /v1/actions/NAME.")};
}

std::vector<std::string> list_opened_arguments(const ledger::State& state,
                                               const client::ArgumentFields& action) {
    const auto prefix = action.action() + '@';
    Json::Array restricting;
    state.for_each_from({kFunctionsCollection, prefix}, [&](auto collection, auto key, auto text) {
        if (collection != kFunctionsCollection || !key.starts_with(prefix)) return false;
        if (text.contains(contract::kReadersArgument))
            restricting.push_back(follow_renames(base::parse_json(text).value_or(Json{}), action));
        return true;
    });
    const auto opened = api::find_opened_arguments(action.schema().document(), restricting);
    if (!opened || loose::member_or_null(*opened, "restricted") != Json{true}) return {};
    return loose::list_texts(*opened, "arguments");
}

std::string suggest_name(const std::string& typed, const std::vector<std::string>& known) {
    const auto meant = base::closest_match(typed, known);
    return meant.empty() ? "" : " Did you mean " + meant + '?';
}

}  // namespace plain_api
