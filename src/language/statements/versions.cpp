// SPDX-License-Identifier: Apache-2.0
#include "statements/versions.hpp"

#include <algorithm>

#include "base/loose_json.hpp"
#include "registers/schema.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;

bool is_empty_cell(const Json* cell) {
    return cell == nullptr || (cell->array() != nullptr && cell->array()->empty());
}

const Json* find_declaration(const Json& contract, const std::string& collection) {
    const Json& declaration = loose::part_or_null(contract, {"collections", collection});
    return declaration.members() != nullptr ? &declaration : nullptr;
}

void Versions::add(std::int64_t height, const Json& declaration) {
    for (const char* kind : {"predecessors", "was"})
        for (const auto& [member, names] : loose::members_or_none(declaration, kind))
            for (const auto& name : loose::list_texts(names)) successors_[name] = member;
    // A change of type can be given up.
    for (const auto& member :
         registers::list_member_schemas(loose::member_or_null(declaration, "schema")))
        successors_.erase(member.name);
    for (const auto& [name, successor] : loose::members_or_none(declaration, "replaced"))
        if (successor.string() != nullptr) successors_[name] = *successor.string();

    const auto earlier = std::exchange(formulas_, {});
    for (const auto& [member, text] : loose::members_or_none(declaration, "computed")) {
        if (text.string() == nullptr) continue;
        const std::pair formula{member, *text.string()};
        formulas_[formula] = earlier.contains(formula) ? earlier.at(formula) : height;
    }

    derived_count_ =
        std::ssize(loose::items_or_none(loose::member_or_null(declaration, "derived")));
    const Json& number = loose::member_or_null(declaration, "number");
    if (number.members() == nullptr) return;
    auto pattern = loose::text_or_empty(number, "pattern");
    if (pattern.empty()) pattern = "{0}";
    std::erase(patterns_, pattern);
    patterns_.insert(patterns_.begin(), std::move(pattern));
}

std::string Versions::find_column(std::string name) const {
    constexpr int kStepsMax = 64;
    const std::string* column = &name;
    for (int step = 0; step < kStepsMax; ++step) {
        const auto next = successors_.find(*column);
        if (next == successors_.end()) return *column;
        column = &next->second;
    }
    return name;
}

std::string Versions::name_column(const std::string& member) const {
    const auto end = member.find_last_not_of("0123456789");
    if (end == std::string::npos || member[end] != '_') return member;
    const auto stem = member.substr(0, end);
    return find_column(stem) == member ? stem : member;
}

Json Versions::join_columns(const Json& record) const {
    Json joined = record;
    for (const auto& [name, value] : loose::members_or_none(record)) {
        const auto column = find_column(name);
        if (column == name) continue;
        const bool is_free = is_empty_cell(joined.find(column));
        if (is_free) joined.set(column, value);
        if (is_free || is_empty_cell(&value)) joined.erase(name);
    }
    return joined;
}

bool Versions::has_formula(const std::string& member) const {
    const auto first = formulas_.lower_bound({member, ""});
    return first != formulas_.end() && first->first.first == member;
}

bool Versions::is_outdated(std::int64_t height) const {
    // A new version applies from the next block on.
    return std::ranges::any_of(formulas_, [&](const auto& one) { return one.second >= height; });
}

}  // namespace statements
