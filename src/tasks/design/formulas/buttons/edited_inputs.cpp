// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/buttons/edited_inputs.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "registers/table.hpp"

namespace design {

EditedInputs::EditedInputs(registers::DerivedSource& stored, std::string table, std::string key,
                           std::map<std::string, registers::Cell> cells)
    : stored_{stored}, table_{std::move(table)}, key_{std::move(key)}, cells_{std::move(cells)} {}

registers::Cell EditedInputs::read(const registers::DerivedInput& input, const std::string& key) {
    const bool is_edited =
        input.collection == table_ && key == key_ && cells_.contains(input.member);
    return is_edited ? cells_.at(input.member) : stored_.read(input, key);
}

std::expected<std::vector<std::string>, registers::Cause> EditedInputs::list_referring(
    const registers::DerivedInput& reference, const std::string& key) {
    return stored_.list_referring(reference, key);
}

std::vector<const registers::DerivedColumn*> list_following_columns(
    const registers::DerivedColumns& plan, const registers::Table& table,
    const std::set<std::string>& edited, const std::vector<std::string>& growing) {
    const auto is_edited = [&](std::size_t index) {
        const auto& input = plan.inputs().at(index);
        return input.collection == table.name && edited.contains(input.member);
    };
    const auto changes_rows = [&](std::size_t index) {
        return is_edited(index) ||
               std::ranges::contains(growing, plan.inputs().at(index).collection);
    };
    std::vector<const registers::DerivedColumn*> following;
    for (const auto& derived : table.derived) {
        const auto* column = plan.find(table.name, derived.name);
        if (column != nullptr && std::ranges::any_of(column->inputs, is_edited) &&
            std::ranges::none_of(column->references, changes_rows))
            following.push_back(column);
    }
    return following;
}

}  // namespace design
