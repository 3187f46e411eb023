// SPDX-License-Identifier: Apache-2.0
#include "design/text_length.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "design/columns/column_survey.hpp"
#include "design/file_survey.hpp"
#include "design/member_uses.hpp"
#include "registers/types/changes.hpp"

namespace design {

namespace {

lang::TypeExpr find_text_type(const EditedCollection& edited, const std::string& name) {
    const auto kind = edited.describe(name).kind;
    if (edited.find_rules(name).number_pattern || edited.find_rules(name).office_pattern ||
        !registers::has_adjustable_length(kind))
        refuse("bad_type", "The member " + name + " is not a text.");
    const auto record = std::ranges::find(edited.file().types, edited.collection().name,
                                          &lang::TypeDeclaration::name);
    const auto& type =
        std::ranges::find(record->members, name, &lang::TypeExpr::Member::name)->type_expr;
    return type.item.empty() ? type : type.item.front();
}

}  // namespace

std::size_t require_length(std::optional<std::int64_t> chosen) {
    const auto characters = chosen.value_or(0);
    if (characters < 1 || std::cmp_greater(characters, kTextCharactersMax))
        refuse("bad_length", "The length must be from 1 to 10,000 characters.");
    return static_cast<std::size_t>(characters);
}

std::string write_resized_type(const EditedCollection& edited, const ConvertColumn& change) {
    const auto type = find_text_type(edited, change.column);
    return fmt::format("{}({}..{})", type.name, type.min.value_or(0),
                       require_length(change.type.characters));
}

void apply_change(EditedCollection& edited, const SetLength& change) {
    const auto characters = require_length(change.characters);
    const auto old = find_text_type(edited, change.column).max;
    if (!old || std::cmp_less(characters, *old))
        refuse("shorter_text", "Records can have longer texts. To shorten the column, change its "
                               "type.");
    auto& text = edited.text();
    // The limit stands before the closing bracket.
    text.replace(find_plain_type(text, edited.find_member(change.column)).last - 1,
                 std::to_string(characters));
}

}  // namespace design
