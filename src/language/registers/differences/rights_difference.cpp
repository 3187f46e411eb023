// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/rights_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <ranges>
#include <tuple>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/rights/columns.hpp"
#include "lang/rights/paths.hpp"
#include "registers/rights.hpp"
#include "registers/table.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

/// Columns, or the states from which a step leads.  It is nullopt for all.
using GrantedItems = std::optional<std::vector<std::string>>;

/// A right of any kind.  Its `columns` are its GrantedItems.
struct Grant {
    enum class Kind : std::uint8_t { read, update, step, create };
    Kind kind;
    ColumnRight right;
    std::string column = {};  // with steps
    std::string to = {};

    [[nodiscard]] auto terms() const {
        return std::tie(kind, column, to, right.needs_reason, right.needs_own_key,
                        right.is_without_history);
    }
    /// The same source can mean another condition, because it can name a constant.
    [[nodiscard]] bool has_rows_of(const Grant& other) const {
        return right.where == other.right.where &&
               (!right.where.empty() || right.condition == other.right.condition);
    }
};

std::string rename_path(const std::string& path, const Table* table, const Register& later) {
    auto names = lang::split_path(path);
    for (auto& name : names | std::views::take(lang::kPathReferencesMax + 1)) {
        name = table->lineage.find_column(name);
        table = &later.table(table->find_target(name));
    }
    return fmt::format("{}", fmt::join(names, "."));
}

void rename_conditions(Conditions& where, const Table& table, const Register& later) {
    for (auto& condition : where) {
        if (condition.is_search()) {
            const auto& searched = later.table(condition.table);
            condition.reference = searched.lineage.find_column(condition.reference);
            rename_conditions(condition.where, searched, later);
        } else {
            condition.column = rename_path(condition.column, &table, later);
        }
    }
}

/// Gives each column the name that it has in the later version, so that a rename is no difference.
Rights rename_rights(Rights rights, const Table& table, const Register& later) {
    const auto rename = [&](const std::string& name) { return table.lineage.find_column(name); };
    const auto rename_in = [&](ColumnRight& right) {
        rename_conditions(right.where, table, later);
        if (!right.columns) return;
        auto names = std::exchange(*right.columns, {});
        std::ranges::transform(names, names.begin(), rename);
        lang::add_new_names(*right.columns, names);
    };
    std::ranges::for_each(rights.reads, rename_in);
    std::ranges::for_each(rights.updates, rename_in);
    for (auto& step : rights.steps) {
        step.column = rename(step.column);
        rename_in(step.right);
    }
    for (auto& [name, state] : std::exchange(rights.states, {}))
        rights.states[rename(name)] = std::move(state);
    return rights;
}

std::vector<Grant> list_grants(const Rights& rights) {
    std::vector<Grant> grants;
    grants.reserve(rights.reads.size() + rights.updates.size() + rights.steps.size());
    for (const auto& right : rights.reads) grants.push_back({Grant::Kind::read, right});
    for (const auto& right : rights.updates) grants.push_back({Grant::Kind::update, right});
    for (const auto& step : rights.steps) {
        grants.push_back({Grant::Kind::step, step.right, step.column, step.to});
        auto& states = grants.back().right.columns.emplace();
        for (const auto& state : step.from) states.push_back(base::quote_json(state));
    }
    for (const auto& [column, state] : rights.states)
        if (!state.creators.empty())
            grants.push_back({Grant::Kind::create, {state.creators}, column});
    return grants;
}

/// Returns the right to call a generated action, if the collection has it.
std::vector<ColumnRight> find_action_right(const ContractDraft& draft, const std::string& table,
                                           Verb verb) {
    for (const Json& function : draft.functions)
        if (const auto& action = draft.parsed->action(loose::text_or_empty(function, "name"));
            action.collection == table && action.verb == verb)
            return {action.make_right(function)};
    return {};
}

/// Returns what the grant gives a wallet with these roles, and none of the others does.
GrantedItems find_surplus(const Grant& grant, const std::vector<std::string>& roles,
                          const std::vector<Grant>& others) {
    auto items = grant.right.columns;
    for (const auto& other : others) {
        if (other.terms() != grant.terms() || !other.has_rows_of(grant) ||
            !other.right.is_held_with(roles))
            continue;
        if (!other.right.columns) return std::vector<std::string>{};
        if (items) std::erase_if(*items, [&](auto& item) { return other.right.covers(item); });
    }
    return items;
}

Sentence name_ability(const Grant& grant, const GrantedItems& items) {
    const auto names = items ? fmt::format("{}", fmt::join(*items, ", ")) : "";
    switch (grant.kind) {
        case Grant::Kind::read:
            return items ? make_sentence({"ability.read", "read {}"}, names)
                         : make_sentence({"ability.read_all", "read all private columns"});
        case Grant::Kind::update:
            return items ? make_sentence({"ability.update", "change {}"}, names)
                         : make_sentence({"ability.update_all",
                                          "change all columns except those that have steps"});
        case Grant::Kind::step:
            return make_sentence({"ability.step", "change {} from {} to {}"}, grant.column, names,
                                 base::quote_json(grant.to));
        case Grant::Kind::create: break;
    }
    return make_sentence({"ability.create", "create records with any {}"}, grant.column);
}

void describe_surplus(const std::string& table, const Grant& grant,
                      const std::vector<Grant>& others, Wording wording,
                      ContractDifference& result) {
    const auto& right = grant.right;
    std::map<GrantedItems, std::vector<std::string>> holders;
    if (right.roles.empty()) holders.try_emplace(find_surplus(grant, {}, others));
    for (const auto& role : right.roles)
        holders[find_surplus(grant, {role}, others)].push_back(role);
    for (const auto& [items, roles] : holders) {
        if (items && items->empty()) continue;
        result.say(wording, table, name_role_holders(roles), name_ability(grant, items));
        if (!right.condition.empty())
            result.say_also({"rights.condition", "This is for records with `{}`."},
                            right.condition);
        if (right.is_without_history)
            result.say_also({"rights.without_history", "This right opens no earlier values."});
        if (right.needs_reason) result.say_also({"rights.reason", "This right needs a reason."});
        if (right.needs_own_key)
            result.say_also({"rights.own_key", "This right needs an own key."});
    }
}

/// Returns the roles that may create records, and may change only the columns that they name.
std::vector<std::string> list_limited_creators(const ContractDraft& draft,
                                               const std::string& table) {
    const auto create = find_action_right(draft, table, Verb::create);
    const auto& updates = draft.parsed->table(table).rights.updates;
    std::vector<std::string> roles;
    for (const auto& right : updates) lang::add_new_names(roles, right.roles);
    std::erase_if(roles, [&](const std::string& role) {
        const auto has_all = [&](const ColumnRight& one) {
            return !one.columns && one.is_held_with({role});
        };
        return create.empty() || !create.front().is_held_with({role}) ||
               std::ranges::any_of(updates, has_all);
    });
    return roles;
}

void describe_limited_creators(const ContractDraft& before, const ContractDraft& draft,
                               const std::string& table, ContractDifference& result) {
    auto roles = list_limited_creators(draft, table);
    for (const auto& role : list_limited_creators(before, table)) std::erase(roles, role);
    if (!roles.empty())
        result.say({"rights.sets_all", "In the table {}, {} can set all columns of a new record, "
                                       "also those that they may not change afterwards."},
                   table, name_role_holders(roles));
}

void describe_state_changes(const std::string& table, const Rights& before, const Rights& after,
                            ContractDifference& result) {
    for (const auto& [column, state] : after.states)
        if (!before.states.contains(column) || before.states.at(column).first != state.first)
            result.say({"rights.first_state",
                        "In the table {}, {} changes only by steps, and begins as {}."},
                       table, column, base::quote_json(state.first));
    for (const auto& state : before.states)
        if (!after.states.contains(state.first))
            result.say({"rights.no_steps", "In the table {}, {} no longer has steps."}, table,
                       state.first);
}

}  // namespace

void describe_rights_changes(const ContractDraft& before, const ContractDraft& draft,
                             ContractDifference& result) {
    for (const auto& later : draft.parsed->tables) {
        const auto& table = later.name;
        const auto& earlier = before.parsed->table(table).rights;
        if (!earlier.is_declared && !later.rights.is_declared) continue;
        const auto old = rename_rights(earlier, later, *draft.parsed);
        auto next = rename_rights(later.rights, later, *draft.parsed);
        if (old.divides_update() && !next.divides_update())
            next.updates = find_action_right(draft, table, Verb::update);
        const auto said = result.sentences.size();
        describe_state_changes(table, old, next, result);
        const auto old_grants = list_grants(old);
        const auto grants = list_grants(next);
        for (const auto& grant : old_grants)
            describe_surplus(table, grant, grants,
                             {"rights.removed", "In the table {}, {} may no longer {}."}, result);
        for (const auto& grant : grants)
            describe_surplus(table, grant, old_grants,
                             {"rights.added", "In the table {}, {} may {}."}, result);
        if (said == result.sentences.size() &&
            !std::ranges::equal(old.steps, next.steps, {}, &StepRight::name, &StepRight::name))
            result.say({"rights.labels", "The labels of the steps of {} change."}, table);
        describe_limited_creators(before, draft, table, result);
    }
}

Sentence name_role_holders(const std::vector<std::string>& roles) {
    if (roles.empty()) return name_every_wallet();
    auto names = to_sentence_value(roles.front());
    for (std::size_t index = 1; index < roles.size(); ++index)
        append_sentence(names, make_sentence({"callers.or", "or {}"}, roles[index]));
    return make_sentence({"callers.roles", "wallets with the role {}"}, names);
}

}  // namespace registers
