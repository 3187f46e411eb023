// SPDX-License-Identifier: Apache-2.0
#include "design/columns/column_questions.hpp"

#include <fmt/format.h>

#include <string>

#include "design/columns/labels.hpp"
#include "design/columns/row_ids.hpp"

namespace design {

namespace {

tables::Question ask_for_key(const ProposedSheet& sheet, const ColumnSurvey& survey,
                             std::size_t column, bool is_needed) {
    const auto& member = sheet.columns[column].member;
    const bool is_personal = survey.has_sparse_numbers;
    return {
        {is_personal ? "personal_key" : "possible_key",
         fmt::format("The column {0} stays private, because its values {2}. To make it the "
                     "key, which is public permanently, pass --key {1}.{0}.",
                     member.name, sheet.collection,
                     is_personal ? "may identify people" : "may not be the office's own numbers"),
         base::Json::object({{"label", name_column(member, column)}}), column},
        "key",
        {{"no"}, {"yes", survey.examples}},
        is_needed ? "" : "no"};
}

tables::Question ask_for_reference(const ProposedSheet& sheet, std::size_t index,
                                   const PossibleType& type, const ProposedSheet& target) {
    const auto& column = sheet.columns[index];
    return {{"doubtful_reference",
             fmt::format("The values in {0} also occur in {2}, perhaps by chance. If they "
                         "mean its records, pass --type {1}.{0}=ref:{2}.",
                         column.member.name, sheet.collection, target.collection),
             base::Json::object(
                 {{"label", name_column(column.member, index)}, {"table", target.label}}),
             index},
            "type",
            {{column.type.name()}, {type.name()}},
            column.type.name()};
}

}  // namespace

std::vector<tables::Question> ask_about_columns(std::span<const SheetSurvey> surveys,
                                                std::span<const ProposedSheet> proposed,
                                                std::size_t index, const Choices& choices) {
    const auto& sheet = proposed[index];
    std::vector<tables::Question> questions;
    if (const auto key = sheet.possible_key;
        key && !choices.of(surveys[index].name).has_number.has_value()) {
        const auto& survey = surveys[index].columns[*key];
        const bool is_needed = choices.finds_keys_by_values && !sheet.columns[*key].names_rows &&
                               is_referred_to(survey, surveys);
        questions.push_back(ask_for_key(sheet, survey, *key, is_needed));
    }
    for (std::size_t column = 0; column < sheet.columns.size(); ++column)
        if (const auto& type = sheet.columns[column].doubtful_reference)
            questions.push_back(ask_for_reference(sheet, column, *type, proposed[type->target]));
    return questions;
}

}  // namespace design
