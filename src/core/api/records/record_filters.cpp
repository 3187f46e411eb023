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
#include "lang/rights/paths.hpp"
#include "lang/rights/view_conditions.hpp"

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

std::optional<std::string> find_condition_value(const Json& condition,
                                                const ConditionValues& values) {
    const auto& [today, caller, now] = values;
    const auto variable = loose::text_or_empty(condition, "variable");
    if (variable == "caller" && caller) return base::text(caller->id);
    if (variable == "organisation" && caller) return std::string{caller->organisation()};
    if (variable == "now" && now) return contract::write_instant(now->seconds);
    if (variable == "today")
        return contract::write_date(today + loose::number_or(condition, "days", 0));
    const Json* value = condition.find("value");
    return value != nullptr ? std::optional{write_filter_value(*value)} : std::nullopt;
}

std::optional<QueryFilter> read_comparison(const Json& condition,
                                           const std::optional<std::string>& value) {
    const auto* name = std::ranges::find(kOperatorNames, loose::text_or_empty(condition, "op"),
                                         &OperatorName::in_view);
    if (name == kOperatorNames.end() || !value) return std::nullopt;
    QueryFilter filter{loose::text_or_empty(condition, "member"), *value, name->op};
    return find_form_mistake(filter) ? std::nullopt : std::optional{std::move(filter)};
}

const Json::Array& list_where(const Json& owner) {
    return loose::items_or_none(loose::member_or_null(owner, "where"));
}

std::optional<RecordQuery::RowSearch> read_row_search(const Json& condition,
                                                      const ConditionValues& values) {
    RecordQuery::RowSearch search{loose::text_or_empty(condition, "collection"),
                                  loose::text_or_empty(condition, "op") == "none",
                                  loose::text_or_empty(condition, "by")};
    bool has_index = !search.reference.empty();
    for (const Json& inner : list_where(condition)) {
        auto other = loose::text_or_empty(inner, "other");
        auto filter =
            read_comparison(inner, other.empty() ? find_condition_value(inner, values) : "");
        if (!filter || filter->op == FilterOperator::refers) return std::nullopt;
        const bool is_negated = inner.find("not") != nullptr;
        if (filter->op == FilterOperator::eq && !is_negated &&
            loose::text_or_empty(inner, "variable") == "caller") {
            filter->op = FilterOperator::refers;
            has_index = true;
        }
        search.comparisons.push_back({std::move(*filter), std::move(other), is_negated});
    }
    if (!has_index || search.comparisons.size() > lang::kSearchComparisonsMax) return std::nullopt;
    return search;
}

/// Takes a view or a condition.
bool compares_with_caller(const Json& part) {
    const auto variable = loose::text_or_empty(part, "variable");
    return variable == "caller" || variable == "organisation" ||
           std::ranges::any_of(list_where(part), compares_with_caller);
}

}  // namespace

std::string write_filter_value(const Json& value) {
    return value.string() != nullptr ? *value.string() : base::write_json(value);
}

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

std::optional<Conditions> read_conditions(const Json::Array& where, const ConditionValues& values) {
    if (where.size() > kViewConditionsMax) return std::nullopt;
    Conditions read;
    for (const Json& condition : where) {
        if (const auto op = loose::text_or_empty(condition, "op"); op == "some" || op == "none") {
            auto search = read_row_search(condition, values);
            if (!search || read.links.searches.size() == lang::kRowSearchesMax) return std::nullopt;
            read.links.searches.push_back(std::move(*search));
            continue;
        }
        auto filter = read_comparison(condition, find_condition_value(condition, values));
        if (!filter) return std::nullopt;
        // The path of `refers` leads into a nested member.
        const auto steps =
            filter->op == FilterOperator::refers ? 1 : lang::split_path(filter->member).size();
        if (steps > lang::kPathReferencesMax + 1) return std::nullopt;
        (steps > 1 ? read.links.paths : read.filters).push_back(std::move(*filter));
    }
    return read;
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
    for (const Json& condition : list_where(view_))
        members.push_back(loose::text_or_empty(condition, "member"));
    return members;
}

bool ContractView::needs_caller() const { return compares_with_caller(view_); }

std::expected<Conditions, std::string> ContractView::conditions(
    const ConditionValues& values) const {
    const auto start = "The view `" + loose::text_or_empty(view_, "name");
    if (needs_caller() && !values.caller)
        return std::unexpected{start + "` depends on who asks. Sign in with a wallet."};
    if (auto read = read_conditions(list_where(view_), values)) return std::move(*read);
    return std::unexpected{start + "` has an invalid condition, or more than 64. An admin must "
                                   "correct its contract."};
}

}  // namespace api
