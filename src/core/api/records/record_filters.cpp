// SPDX-License-Identifier: Apache-2.0
#include "api/records/record_filters.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "api/json_fractions.hpp"
#include "base/nearest.hpp"
#include "contract/formats.hpp"
#include "lang/rights/paths.hpp"
#include "lang/rights/view_conditions.hpp"

namespace api {

using base::Json;
using registers::Condition;
using registers::Conditions;
using registers::Operator;
using registers::Variable;

namespace {

constexpr std::size_t kFiltersOfOneKindMax = 8;
constexpr std::size_t kFiltersMax = 16;
constexpr std::size_t kViewConditionsMax = 64;
constexpr std::array kComparisons{Operator::eq, Operator::ne,    Operator::lt,
                                  Operator::le, Operator::gt,    Operator::ge,
                                  Operator::in, Operator::empty, Operator::refers};

/// Returns a sentence after a space, or an empty text.
std::string suggest_one_of(const std::string& typed, const std::vector<std::string>& known) {
    if (const auto meant = base::closest_match(typed, known); !meant.empty())
        return " Did you mean `" + meant + "`?";
    return known.empty() ? "" : fmt::format(" Use one of these: {}.", fmt::join(known, ", "));
}

/// Checks what does not depend on the collection.
std::optional<std::string> find_form_mistake(const Condition& filter) {
    if (const auto value = filter.write_value(); filter.op == Operator::empty && value != "true" &&
                                                 value != "false" &&
                                                 value != registers::kEmptyOrMissing)
        return "`empty." + filter.column +
               "` must be true or false. With or_missing, it also finds the missing values.";
    if (list_filter_values(filter)) return std::nullopt;
    return "`in." + filter.column + R"(` must be a list in JSON, such as ["a","b"] or [1,2].)";
}

std::optional<std::string> find_value_mistake(const std::string& member,
                                              const registers::ColumnType& type,
                                              const std::string& value) {
    const auto& kind = *type.kind;
    if (kind.is_comparable == nullptr || kind.is_comparable(value)) return std::nullopt;
    return fmt::format("`{}` is {}, so it cannot be compared with `{}`. {}", member, kind.noun,
                       value, kind.advice);
}

std::string describe_unknown_member(const std::string& collection, const std::string& member,
                                    const registers::Table& description) {
    if (const auto name = description.lineage.current_name(member); name != member)
        return fmt::format("The member `{}` of {} is now called `{}`.", member, collection, name);
    if (description.find_path(member) != nullptr)
        return fmt::format("`{}` is nested. Lists can only ask what a public nested member refers "
                           "to.",
                           member);
    return fmt::format("{} has no member `{}`.{}", collection, member,
                       suggest_one_of(member, description.list_names()));
}

std::optional<std::string> find_filter_mistake(const std::string& collection,
                                               const Condition& filter,
                                               const registers::Table& table) {
    using enum Operator;
    const auto& name = filter.column;
    const auto op = filter.op;
    const auto& type = table.type_of(name);
    if (op == refers && table.find_path(name) != nullptr && !type.is_private) return std::nullopt;
    if (table.find(name) == nullptr) return describe_unknown_member(collection, name, table);
    if (op == empty || op == refers) return std::nullopt;
    const bool has_choices = !type.choices.empty() && (op == eq || op == ne || op == in);
    for (const auto& value : list_filter_values(filter).value_or(std::vector<std::string>{})) {
        if (auto mistake = find_value_mistake(name, type, value)) return mistake;
        if (has_choices && table.is_declared && !std::ranges::contains(type.choices, value))
            return fmt::format("`{}` is never `{}`.{}", name, value,
                               suggest_one_of(value, type.choices));
    }
    return std::nullopt;
}

std::optional<std::string> find_condition_value(const Condition& condition,
                                                const ConditionValues& values) {
    const auto& [today, caller, now] = values;
    switch (condition.variable) {
        case Variable::none:
            if (!condition.value.is_null()) return condition.write_value();
            break;
        case Variable::today: return contract::write_date(today + condition.days.value_or(0));
        case Variable::now:
            if (now) return contract::write_instant(now->seconds);
            break;
        case Variable::caller:
            if (caller) return base::text(caller->id);
            break;
        case Variable::organisation:
            if (caller) return std::string{caller->organisation()};
            break;
        case Variable::invalid: break;
    }
    return std::nullopt;
}

std::optional<Condition> bind_comparison(const Condition& condition,
                                         const std::optional<std::string>& value) {
    if (!value || condition.variable == Variable::invalid ||
        (!std::ranges::contains(kComparisons, condition.op) && condition.op != Operator::revoked))
        return std::nullopt;
    Condition bound{condition.column, condition.op, *value};
    return find_form_mistake(bound) ? std::nullopt : std::optional{std::move(bound)};
}

std::optional<Condition> bind_search(const Condition& condition, const ConditionValues& values) {
    if (condition.variable == Variable::invalid) return std::nullopt;
    Condition search{
        .op = condition.op, .table = condition.table, .reference = condition.reference};
    bool has_index = !search.reference.empty();
    for (const auto& inner : condition.where) {
        auto bound =
            bind_comparison(inner, inner.other.empty() ? find_condition_value(inner, values) : "");
        if (!bound || bound->op == Operator::refers || bound->op == Operator::revoked)
            return std::nullopt;
        if (inner.op == Operator::eq && !inner.is_negated && inner.variable == Variable::caller) {
            bound->op = Operator::refers;
            has_index = true;
        }
        bound->other = inner.other;
        bound->is_negated = inner.is_negated;
        search.where.push_back(std::move(*bound));
    }
    if (!has_index || search.where.size() > lang::kSearchComparisonsMax) return std::nullopt;
    return search;
}

/// The path of `refers` leads into a column with objects, and not to another record.
std::size_t count_references(const Condition& comparison) {
    if (comparison.op == Operator::refers) return 0;
    return static_cast<std::size_t>(std::ranges::count(comparison.column, '.'));
}

}  // namespace

Conditions take_filters(ListParameters& parameters) {
    Conditions filters;
    for (const auto op : kComparisons)
        for (auto& [column, value] : parameters.take_prefixed(
                 std::string{registers::name_list_parameter(op)} + '.', kFiltersOfOneKindMax)) {
            filters.push_back({std::move(column), op, std::move(value)});
            if (auto mistake = find_form_mistake(filters.back())) parameters.report(*mistake);
        }
    if (filters.size() > kFiltersMax)
        parameters.report(
            fmt::format("The list has {} filters; the limit is {}.", filters.size(), kFiltersMax));
    return filters;
}

std::optional<std::vector<std::string>> list_filter_values(const Condition& filter) {
    if (filter.op != Operator::in) return std::vector{filter.write_value()};
    const auto list = base::parse_json(quote_fractions(filter.write_value())).value_or(Json{});
    if (list.array() == nullptr) return std::nullopt;
    std::vector<std::string> values;
    for (const Json& item : *list.array()) {
        if (!item.string() && !item.integer() && !item.boolean()) return std::nullopt;
        values.push_back(registers::write_compared_value(item));
    }
    return values;
}

std::optional<std::string> find_query_mistake(const RecordQuery& query,
                                              const registers::Table& description) {
    if (description.columns.empty()) return std::nullopt;
    for (const auto& filter : query.filters)
        if (description.is_declared || filter.op != Operator::eq)
            if (auto mistake = find_filter_mistake(query.collection, filter, description))
                return mistake;
    if (query.sort.empty() || query.sort == "key") return std::nullopt;
    return find_member_mistake(query.collection, query.sort, description);
}

std::optional<std::string> find_member_mistake(const std::string& collection,
                                               const std::string& member,
                                               const registers::Table& description) {
    if (!description.is_declared || description.find(member) != nullptr) return std::nullopt;
    return describe_unknown_member(collection, member, description);
}

std::optional<Conditions> bind_conditions(const Conditions& where, const ConditionValues& values) {
    if (where.size() > kViewConditionsMax ||
        std::cmp_greater(std::ranges::count_if(where, &Condition::is_search),
                         lang::kRowSearchesMax))
        return std::nullopt;
    Conditions all;
    for (const auto& condition : where) {
        auto bound = condition.is_search()
                         ? bind_search(condition, values)
                         : bind_comparison(condition, find_condition_value(condition, values));
        if (!bound || count_references(*bound) > lang::kPathReferencesMax) return std::nullopt;
        all.push_back(std::move(*bound));
    }
    return all;
}

bool is_link(const Condition& condition) {
    return condition.is_search() || condition.op == Operator::revoked ||
           count_references(condition) > 0;
}

std::expected<const registers::View*, std::string> find_view(const registers::Registers& contracts,
                                                             const std::string& collection,
                                                             const std::string& name) {
    std::vector<std::string> names;
    for (const auto& contract : contracts)
        for (const auto& view : contract->views) {
            if (contract->is_retired || view.collection != collection) continue;
            if (view.name == name) return &view;
            names.push_back(view.name);
        }
    return std::unexpected{
        fmt::format("{} has no view `{}`.{}", collection, name, suggest_one_of(name, names))};
}

std::expected<Conditions, std::string> bind_view(const registers::View& view,
                                                 const ConditionValues& values) {
    const auto start = "The view `" + view.name;
    if (view.needs_caller() && !values.caller)
        return std::unexpected{start + "` depends on who asks. Sign in with a wallet."};
    if (auto bound = bind_conditions(view.where, values)) return std::move(*bound);
    return std::unexpected{start + "` has an invalid condition, or more than 64. An admin must "
                                   "correct its contract."};
}

}  // namespace api
