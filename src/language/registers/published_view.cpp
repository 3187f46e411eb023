// SPDX-License-Identifier: Apache-2.0
#include "registers/published_view.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/rights/paths.hpp"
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

class PublishedViewParser {
  public:
    PublishedViewParser(const Json& contract, std::string collection, std::string name)
        : contract_{contract},
          view_{std::move(collection), std::move(name)},
          table_{Table::parse(loose::part_or_null(contract, {"collections", view_.collection}))},
          formulas_{contract} {}

    std::optional<PublishedView> parse(std::vector<std::string> columns,
                                       const Json::Array& where) && {
        view_.columns = std::move(columns);
        view_.where = where;
        std::map<std::string, std::vector<std::string>> rests;  // of the paths, by their reference
        for (const auto& column : view_.columns) {
            if (const auto dot = column.find('.'); dot != std::string::npos)
                rests[column.substr(0, dot)].push_back(column.substr(dot + 1));
            else if (!add_column(column))
                return std::nullopt;
        }
        // The links have the order of the columns, so that a rename does not change it.
        for (const auto& column : view_.columns)
            if (const auto link = rests.extract(column.substr(0, column.find('.')));
                link && !add_link(link.key(), link.mapped()))
                return std::nullopt;
        for (const Json& condition : where)
            if (!add_condition(condition)) return std::nullopt;
        return std::move(view_);
    }

  private:
    /// Returns null if a published view cannot use the column.
    const MemberType* use(const std::string& name, std::set<std::string>& inputs) {
        if (table_.is_declared && std::ranges::count(table_.members, name) > 0) {
            inputs.insert(name);
            return &table_.type_of(name);
        }
        const auto* column = formulas_.find(view_.collection, name);
        if (column == nullptr || column->is_linked) return nullptr;
        view_.derived.insert(name);
        for (const auto index : column->inputs) inputs.insert(formulas_.inputs()[index].member);
        return &column->type;
    }

    bool add_column(const std::string& column) {
        const auto* type = use(column, view_.shown_inputs);
        if (type == nullptr || !is_publishable(*type)) return false;
        if (type->is_private) view_.private_columns.push_back(column);
        return true;
    }

    bool add_link(const std::string& reference, const std::vector<std::string>& paths) {
        const auto* type = use(reference, view_.tested_inputs);
        if (type == nullptr || type->is_private || !is_publishable(*type) ||
            view_.derived.contains(reference))
            return false;
        auto linked = PublishedViewParser{contract_, type->target, reference}.parse(paths, {});
        if (!linked || !linked->derived.empty()) return false;
        for (const auto& column : linked->private_columns)
            view_.private_columns.push_back(fmt::format("{}.{}", reference, column));
        view_.linked.push_back(std::move(*linked));
        return true;
    }

    bool add_condition(const Json& condition) {
        const auto* type = use(loose::text_or_empty(condition, "member"), view_.tested_inputs);
        const auto variable = loose::text_or_empty(condition, "variable");
        if (type == nullptr || (!variable.empty() && variable != "today")) return false;
        view_.has_private_condition |= type->is_private;
        return true;
    }

    const Json& contract_;
    PublishedView view_;
    Table table_;
    DerivedColumns formulas_;
};

std::optional<PublishedView> parse_published_view(const Json& item, const Json& contract) {
    const auto columns = loose::list_texts(item, "published");
    const auto* where = loose::member_or_null(item, "where").array();
    const auto is_too_long = [](const std::string& path) {
        return std::cmp_greater(std::ranges::count(path, '.'), lang::kPathReferencesMax);
    };
    if (columns.empty() || columns.size() > lang::kPublishedColumnsMax ||
        std::ranges::any_of(columns, is_too_long) || where == nullptr ||
        where->size() > lang::kPublishedConditionsMax)
        return std::nullopt;
    PublishedViewParser parser{contract, loose::text_or_empty(item, "collection"),
                               loose::text_or_empty(item, "name")};
    auto view = std::move(parser).parse(columns, *where);
    if (!view) return std::nullopt;
    view->sort = loose::text_or_empty(item, "sort");
    // The order of an unpublished column would tell something about its values.
    if (std::ranges::count(columns, view->sort.substr(view->sort.starts_with('-') ? 1 : 0)) == 0)
        view->sort = columns.front();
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

std::vector<TableColumn> PublishedView::list_steps(const std::string& column) const {
    std::vector<TableColumn> steps;
    const PublishedView* reached = this;
    for (const auto& member : lang::split_path(column)) {
        if (!steps.empty())
            reached = &*std::ranges::find(reached->linked, steps.back().name, &PublishedView::name);
        steps.push_back({reached->collection, member});
    }
    return steps;
}

bool PublishedView::reads_private() const {
    const auto is_own = [](const std::string& column) { return !column.contains('.'); };
    return has_private_condition || std::ranges::any_of(private_columns, is_own);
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
