// SPDX-License-Identifier: Apache-2.0
#include "design/upgrading/added_rights.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace design {

namespace {

/// Returns a new right for each role.
RightList divide_by_role(const RightList& rights) {
    RightList divided;
    for (auto right : rights) {
        right.statement = 0;
        right.tested.clear();
        for (const auto& role : std::exchange(right.roles, {}))
            divided.emplace_back(right).roles = {role};
    }
    return divided;
}

/// Whether `right` is `earlier`, possibly with further columns.
bool continues_right(WrittenRight right, const WrittenRight& earlier) {
    const auto columns = std::exchange(right.columns, earlier.columns);
    const auto is_kept = [&](const std::string& one) {
        return std::ranges::contains(columns, one);
    };
    return right == earlier && (columns.empty() || (!earlier.columns.empty() &&
                                                    std::ranges::all_of(earlier.columns, is_kept)));
}

/// Gives the columns to the rights of the new template in which only this role has the earlier
/// ones.  Returns false if there is none.
bool extend_successors(const WrittenRight& earlier, const std::vector<std::string>& columns,
                       RightList& next) {
    bool has_successor = false;
    for (auto& one : next) {
        if (one.verb != earlier.verb || one.roles != earlier.roles ||
            one.columns != earlier.columns)
            continue;
        one.columns = columns;
        has_successor = true;
    }
    return has_successor;
}

}  // namespace

std::expected<RightList, std::vector<std::size_t>> carry_added_rights(const RightVersions& rights) {
    const auto present = divide_by_role(rights.present);
    std::vector<std::size_t> lost;
    for (const auto& statement : rights.earlier)
        for (const auto& old : divide_by_role({statement}))
            if (std::ranges::none_of(present, [&](auto& one) { return continues_right(one, old); }))
                lost.push_back(statement.statement);
    if (!lost.empty()) return std::unexpected{std::move(lost)};

    const auto earlier = divide_by_role(rights.earlier);
    auto next = rights.next;
    for (const auto& right : present) {
        const auto old =
            std::ranges::find_if(earlier, [&](auto& one) { return continues_right(right, one); });
        if (old == earlier.end() ||
            (old->columns != right.columns && !extend_successors(*old, right.columns, next)))
            next.push_back(right);
    }
    return next;
}

}  // namespace design
