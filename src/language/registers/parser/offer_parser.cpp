// SPDX-License-Identifier: Apache-2.0
// Finds the published views and the forms.  One that the compiler would refuse is left out.
#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/file_schema.hpp"
#include "lang/rights/forms.hpp"
#include "lang/rights/paths.hpp"
#include "lang/rights/published_columns.hpp"
#include "registers/parser/parser.hpp"
#include "registers/parser/parts.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

bool is_publishable(const ColumnType& type) {
    return !type.is(kAnyType) && !type.is(kListType) && !type.is(kObjectType) &&
           !type.is(kWalletType);
}

class PublishedViewParser {
  public:
    PublishedViewParser(const Register& parsed, std::string collection, std::string name)
        : register_{parsed},
          view_{std::move(collection), std::move(name)},
          table_{parsed.table(view_.collection)} {}

    std::optional<PublishedView> parse(std::vector<std::string> columns,
                                       const Conditions& where) && {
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
        for (const auto& condition : where)
            if (!add_condition(condition)) return std::nullopt;
        return std::move(view_);
    }

  private:
    /// Returns null if a published view cannot use the column.
    const ColumnType* use(const std::string& name, std::set<std::string>& inputs) {
        if (table_.is_declared && table_.find(name) != nullptr) {
            inputs.insert(name);
            return &table_.type_of(name);
        }
        const auto& formulas = register_.formulas;
        const auto* column = formulas.find(view_.collection, name);
        if (column == nullptr || column->is_linked) return nullptr;
        view_.derived.insert(name);
        for (const auto index : column->inputs) inputs.insert(formulas.inputs()[index].member);
        return &column->type;
    }

    bool add_column(const std::string& column) {
        const auto* type = use(column, view_.shown_inputs);
        const auto& stored = table_.column(column);
        const bool is_file = contract::read_file_limits(stored.schema).has_value();
        if (type == nullptr || !(is_file || is_publishable(*type))) return false;
        if (type->is_private || stored.has_private_part()) view_.private_columns.push_back(column);
        return true;
    }

    bool add_link(const std::string& reference, const std::vector<std::string>& paths) {
        const auto* type = use(reference, view_.tested_inputs);
        if (type == nullptr || type->is_private || !is_publishable(*type) ||
            view_.derived.contains(reference))
            return false;
        auto linked = PublishedViewParser{register_, type->target, reference}.parse(paths, {});
        if (!linked || !linked->derived.empty()) return false;
        for (const auto& column : linked->private_columns)
            view_.private_columns.push_back(fmt::format("{}.{}", reference, column));
        view_.linked.push_back(std::move(*linked));
        return true;
    }

    bool add_condition(const Condition& condition) {
        const auto* type = use(condition.column, view_.tested_inputs);
        const auto variable = condition.variable;
        if (type == nullptr || (variable != Variable::none && variable != Variable::today))
            return false;
        view_.has_private_condition |= type->is_private;
        return true;
    }

    const Register& register_;
    PublishedView view_;
    const Table& table_;
};

std::optional<PublishedView> parse_published_view(const Json& item, const Register& parsed) {
    const auto columns = loose::list_texts(item, "published");
    const Json& where = loose::member_or_null(item, "where");
    const auto is_too_long = [](const std::string& path) {
        return std::cmp_greater(std::ranges::count(path, '.'), lang::kPathReferencesMax);
    };
    if (columns.empty() || columns.size() > lang::kPublishedColumnsMax ||
        std::ranges::any_of(columns, is_too_long) || where.array() == nullptr ||
        where.array()->size() > lang::kPublishedConditionsMax)
        return std::nullopt;
    PublishedViewParser parser{parsed, loose::text_or_empty(item, "collection"),
                               loose::text_or_empty(item, "name")};
    auto view = std::move(parser).parse(columns, parse_conditions(where));
    if (!view) return std::nullopt;
    view->sort = loose::text_or_empty(item, "sort");
    // The order of an unpublished column would tell something about its values.
    if (!std::ranges::contains(columns, view->sort.substr(view->sort.starts_with('-') ? 1 : 0)))
        view->sort = columns.front();
    return view;
}

bool is_valid_form(const Json& item, const Json& contract, const Register& parsed) {
    const auto name = loose::text_or_empty(item, "name");
    return !lang::find_form_mistake(item) &&
           !lang::find_column_mistake(item, loose::member_or_null(contract, "collections")) &&
           !std::ranges::contains(parsed.views, name, &View::name) &&
           !std::ranges::contains(parsed.forms, name, &Form::name);
}

}  // namespace

void add_offers(const Json& contract, Register& parsed) {
    const Json& description = loose::member_or_null(contract, "description");
    auto& views = parsed.published_views;
    for (const Json& item : loose::items_or_none(loose::member_or_null(description, "views")))
        if (auto view = parse_published_view(item, parsed);
            view && !std::ranges::contains(views, view->name, &PublishedView::name))
            views.push_back(std::move(*view));
    for (const Json& item : loose::items_or_none(loose::member_or_null(description, "forms")))
        if (is_valid_form(item, contract, parsed))
            parsed.forms.push_back(
                {loose::text_or_empty(item, "collection"), loose::text_or_empty(item, "name"),
                 loose::list_texts(item, "columns"), loose::text_or_empty(item, "introduction"),
                 loose::text_or_empty(item, "office"), loose::text_or_empty(item, "declaration")});
}

}  // namespace registers
