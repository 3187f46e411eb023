// SPDX-License-Identifier: Apache-2.0
#include "registers/published_view.hpp"

#include <algorithm>

#include "lang/rights/paths.hpp"

namespace registers {

Conditions PublishedView::list_conditions(bool of_derived) const {
    auto conditions = where;
    std::erase_if(conditions,
                  [&](const Condition& one) { return derived.contains(one.column) != of_derived; });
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

}  // namespace registers
