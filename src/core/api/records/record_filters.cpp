// SPDX-License-Identifier: Apache-2.0
#include "api/records/record_filters.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "api/json_fractions.hpp"
#include "base/loose_json.hpp"
#include "base/nearest.hpp"
#include "contract/formats.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

using QueryFilter = RecordQuery::Filter;

constexpr std::size_t kFiltersOfOneKindMax = 8;
constexpr std::size_t kFiltersMax = 16;
constexpr std::size_t kViewConditionsMax = 64;

struct OperatorName {
    FilterOperator op;
    std::string_view parameter;
    std::string_view in_view;
};
constexpr std::array<OperatorName, 9> kOperatorNames{
    {{FilterOperator::eq, "where", "eq"},
     {FilterOperator::ne, "ne", "ne"},
     {FilterOperator::lt, "lt", "lt"},
     {FilterOperator::le, "le", "le"},
     {FilterOperator::gt, "gt", "gt"},
     {FilterOperator::ge, "ge", "ge"},
     {FilterOperator::in, "in", "in"},
     {FilterOperator::empty, "empty", "empty"},
     {FilterOperator::refers, "refers", "refers"}}};

std::string write_filter_value(const Json& value) {
    return value.string() != nullptr ? *value.string() : base::write_json(value);
}

/// Returns a sentence after a space, or an empty text.
std::string suggest_one_of(const std::string& typed, const std::vector<std::string>& known) {
    if (const auto meant = base::closest_match(typed, known); !meant.empty())
        return " Did you mean `" + meant + "`?";
    return known.empty() ? "" : fmt::format(" Use one of these: {}.", fmt::join(known, ", "));
}

/// Checks what does not depend on the collection.
std::optional<std::string> find_form_mistake(const QueryFilter& filter) {
    if (filter.op == FilterOperator::empty && filter.value != "true" && filter.value != "false" &&
        filter.value != kEmptyOrMissing)
        return "`empty." + filter.member +
               "` must be true or false. With or_missing, it also finds the missing values.";
    if (list_filter_values(filter)) return std::nullopt;
    return "`in." + filter.member + R"(` must be a list in JSON, such as ["a","b"] or [1,2].)";
}

std::optional<std::string> find_value_mistake(const std::string& member,
                                              const registers::MemberType& type,
                                              const std::string& value) {
    const auto& kind = *type.kind;
    if (kind.is_comparable == nullptr || kind.is_comparable(value)) return std::nullopt;
    return fmt::format("`{}` is {}, so it cannot be compared with `{}`. {}", member, kind.noun,
                       value, kind.advice);
}

std::string describe_unknown_member(const std::string& collection, const std::string& member,
                                    const registers::Table& description) {
    if (const auto name = description.current_name(member); name != member)
        return fmt::format("The member `{}` of {} is now called `{}`.", member, collection, name);
    if (description.types.contains(member))
        return fmt::format("`{}` is nested. Lists can only ask what a public nested member refers "
                           "to.",
                           member);
    return fmt::format("{} has no member `{}`.{}", collection, member,
                       suggest_one_of(member, description.members));
}

std::optional<std::string> find_filter_mistake(const std::string& collection,
                                               const QueryFilter& filter,
                                               const registers::Table& description) {
    using enum FilterOperator;
    const auto& [member, text, op] = filter;
    const auto& type = description.type_of(member);
    if (op == refers && description.types.contains(member) && !type.is_private) return std::nullopt;
    if (std::ranges::count(description.members, member) == 0)
        return describe_unknown_member(collection, member, description);
    if (op == empty || op == refers) return std::nullopt;
    const bool has_choices = !type.choices.empty() && (op == eq || op == ne || op == in);
    for (const auto& value : list_filter_values(filter).value_or(std::vector<std::string>{})) {
        if (auto mistake = find_value_mistake(member, type, value)) return mistake;
        if (has_choices && description.is_declared && std::ranges::count(type.choices, value) == 0)
            return fmt::format("`{}` is never `{}`.{}", member, value,
                               suggest_one_of(value, type.choices));
    }
    return std::nullopt;
}

/// Requires: there is a caller if the condition names it.
std::optional<std::string> find_condition_value(const Json& condition, std::int64_t today,
                                                const std::optional<ledger::Wallet>& caller) {
    const auto variable = loose::text_or_empty(condition, "variable");
    if (variable == "caller") return base::text(caller.value().id);
    if (variable == "organisation") return std::string{caller.value().organisation()};
    if (variable == "today")
        return contract::write_date(today + loose::number_or(condition, "days", 0));
    const Json* value = condition.find("value");
    return value != nullptr ? std::optional{write_filter_value(*value)} : std::nullopt;
}

}  // namespace

std::vector<QueryFilter> take_filters(ListParameters& parameters) {
    std::vector<QueryFilter> filters;
    for (const auto& name : kOperatorNames)
        for (auto& [member, value] :
             parameters.take_prefixed(std::string{name.parameter} + '.', kFiltersOfOneKindMax)) {
            filters.push_back({std::move(member), std::move(value), name.op});
            if (auto mistake = find_form_mistake(filters.back())) parameters.report(*mistake);
        }
    if (filters.size() > kFiltersMax)
        parameters.report(
            fmt::format("The list has {} filters; the limit is {}.", filters.size(), kFiltersMax));
    return filters;
}

std::optional<std::vector<std::string>> list_filter_values(const QueryFilter& filter) {
    if (filter.op != FilterOperator::in) return std::vector{filter.value};
    const auto list = base::parse_json(quote_fractions(filter.value)).value_or(Json{});
    if (list.array() == nullptr) return std::nullopt;
    std::vector<std::string> values;
    for (const Json& item : *list.array()) {
        if (!item.string() && !item.integer() && !item.boolean()) return std::nullopt;
        values.push_back(write_filter_value(item));
    }
    return values;
}

std::optional<std::string> find_query_mistake(const RecordQuery& query,
                                              const registers::Table& description) {
    if (description.members.empty()) return std::nullopt;
    for (const auto& filter : query.filters)
        if (description.is_declared || filter.op != FilterOperator::eq)
            if (auto mistake = find_filter_mistake(query.collection, filter, description))
                return mistake;
    if (query.sort.empty() || query.sort == "key") return std::nullopt;
    return find_member_mistake(query.collection, query.sort, description);
}

std::optional<std::string> find_member_mistake(const std::string& collection,
                                               const std::string& member,
                                               const registers::Table& description) {
    if (!description.is_declared || std::ranges::count(description.members, member) > 0)
        return std::nullopt;
    return describe_unknown_member(collection, member, description);
}

std::optional<std::vector<QueryFilter>> read_conditions(
    const Json::Array& conditions, std::int64_t today,
    const std::optional<ledger::Wallet>& caller) {
    if (conditions.size() > kViewConditionsMax) return std::nullopt;
    std::vector<QueryFilter> filters;
    for (const Json& condition : conditions) {
        const auto* name = std::ranges::find(kOperatorNames, loose::text_or_empty(condition, "op"),
                                             &OperatorName::in_view);
        const auto value = find_condition_value(condition, today, caller);
        if (name == kOperatorNames.end() || !value) return std::nullopt;
        filters.push_back({loose::text_or_empty(condition, "member"), *value, name->op});
        if (find_form_mistake(filters.back())) return std::nullopt;
    }
    return filters;
}

std::expected<ContractView, std::string> ContractView::find(const Json::Array& contracts,
                                                            const std::string& collection,
                                                            const std::string& name) {
    std::vector<std::string> names;
    for (const Json& contract : contracts)
        for (const Json& view :
             loose::items_or_none(loose::part_or_null(contract, {"description", "views"}))) {
            if (contract.find("retired") || loose::text_or_empty(view, "collection") != collection)
                continue;
            if (names.emplace_back(loose::text_or_empty(view, "name")) == name)
                return ContractView{view};
        }
    return std::unexpected{
        fmt::format("{} has no view `{}`.{}", collection, name, suggest_one_of(name, names))};
}

std::string ContractView::sort() const { return loose::text_or_empty(view_, "sort"); }

std::vector<std::string> ContractView::columns() const {
    return loose::list_texts(view_, "columns");
}

std::string ContractView::group() const { return loose::text_or_empty(view_, "group"); }

std::vector<std::string> ContractView::list_tested() const {
    std::vector<std::string> members;
    for (const Json& condition : loose::items_or_none(loose::member_or_null(view_, "where")))
        members.push_back(loose::text_or_empty(condition, "member"));
    return members;
}

bool ContractView::needs_caller() const {
    return std::ranges::any_of(
        loose::items_or_none(loose::member_or_null(view_, "where")), [](const Json& condition) {
            const auto variable = loose::text_or_empty(condition, "variable");
            return variable == "caller" || variable == "organisation";
        });
}

std::expected<std::vector<QueryFilter>, std::string> ContractView::filters(
    std::int64_t today, const std::optional<ledger::Wallet>& caller) const {
    const auto start = "The view `" + loose::text_or_empty(view_, "name");
    if (needs_caller() && !caller)
        return std::unexpected{start + "` depends on who asks. Sign in with a wallet."};
    const auto& conditions = loose::items_or_none(loose::member_or_null(view_, "where"));
    if (auto filters = read_conditions(conditions, today, caller)) return std::move(*filters);
    return std::unexpected{start + "` has an invalid condition, or more than 64. An admin must "
                                   "correct its contract."};
}

}  // namespace api
