// SPDX-License-Identifier: Apache-2.0
#include "registers/published_view.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/rights/published_columns.hpp"
#include "registers/derived/evaluator.hpp"
#include "registers/table.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

bool is_publishable(const MemberType& type) {
    return !type.is(kAnyType) && !type.is(kListType) && !type.is(kObjectType) &&
           !type.is(kWalletType);
}

std::optional<PublishedView> parse_published_view(const Json& item, const Json& contract) {
    PublishedView view{loose::text_or_empty(item, "collection"), loose::text_or_empty(item, "name"),
                       loose::list_texts(item, "published")};
    const auto* where = loose::member_or_null(item, "where").array();
    if (view.columns.empty() || view.columns.size() > lang::kPublishedColumnsMax ||
        where == nullptr || where->size() > lang::kPublishedConditionsMax)
        return std::nullopt;
    const auto table =
        Table::parse(loose::part_or_null(contract, {"collections", view.collection}));
    const DerivedColumns formulas{contract};
    // Returns null if a published view cannot use the column.
    const auto use = [&](const std::string& name,
                         std::set<std::string>& inputs) -> const MemberType* {
        if (table.is_declared && std::ranges::count(table.members, name) > 0) {
            inputs.insert(name);
            return &table.type_of(name);
        }
        const auto* column = formulas.find(view.collection, name);
        if (column == nullptr || column->is_linked) return nullptr;
        view.derived.insert(name);
        for (const auto index : column->inputs) inputs.insert(formulas.inputs()[index].member);
        return &column->type;
    };
    for (const auto& column : view.columns) {
        const auto* type = use(column, view.shown_inputs);
        if (type == nullptr || !is_publishable(*type)) return std::nullopt;
        if (type->is_private) view.private_columns.push_back(column);
    }
    for (const Json& condition : *where) {
        const auto* type = use(loose::text_or_empty(condition, "member"), view.tested_inputs);
        const auto variable = loose::text_or_empty(condition, "variable");
        if (type == nullptr || (!variable.empty() && variable != "today")) return std::nullopt;
        view.has_private_condition |= type->is_private;
    }
    view.where = *where;
    view.sort = loose::text_or_empty(item, "sort");
    // The order of an unpublished column would tell something about its values.
    if (std::ranges::count(view.columns, view.sort.substr(view.sort.starts_with('-') ? 1 : 0)) == 0)
        view.sort = view.columns.front();
    return view;
}

}  // namespace

Json::Array PublishedView::list_conditions(bool of_derived) const {
    auto conditions = where;
    std::erase_if(conditions, [&](const Json& one) {
        return derived.contains(loose::text_or_empty(one, "member")) != of_derived;
    });
    return conditions;
}

std::vector<PublishedView> list_published_views(const Json& contract) {
    std::vector<PublishedView> views;
    if (contract.find("retired") != nullptr) return views;
    const Json& description = loose::member_or_null(contract, "description");
    for (const Json& item : loose::items_or_none(loose::member_or_null(description, "views")))
        if (auto view = parse_published_view(item, contract);
            view && std::ranges::count(views, view->name, &PublishedView::name) == 0)
            views.push_back(std::move(*view));
    return views;
}

}  // namespace registers
