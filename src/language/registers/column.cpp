// SPDX-License-Identifier: Apache-2.0
#include "registers/column.hpp"

#include <algorithm>

#include "contract/disclosure.hpp"

namespace registers {

std::string label_choice(const std::vector<Choice>& choices, const std::string& value,
                         const std::string& language) {
    const auto found = std::ranges::find(choices, value, &Choice::value);
    return found == choices.end() ? value : found->labels.choose(language, value);
}

bool Column::has_private_part() const {
    return type.is_private || std::ranges::any_of(parts, &Column::has_private_part);
}

base::Json Column::plain_schema() const { return contract::plain_schema(schema).value_or(schema); }

const Column* find_path(const std::vector<Column>& columns, std::string_view path) {
    for (const auto& column : columns) {
        if (column.path == path) return &column;
        if (column.parts.empty() || !path.starts_with(column.path)) continue;
        if (const auto* part = find_path(column.parts, path)) return part;
    }
    return nullptr;
}

}  // namespace registers
