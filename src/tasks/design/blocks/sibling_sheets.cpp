// SPDX-License-Identifier: Apache-2.0
#include "design/blocks/sibling_sheets.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "tables/layout/joined_sheets.hpp"
#include "text/spellings.hpp"

namespace design {

namespace {

using base::Json;

std::vector<const ColumnSurvey*> list_used_columns(const SheetSurvey& survey) {
    std::vector<const ColumnSurvey*> used;
    for (const auto& column :
         std::span{survey.columns}.first(survey.columns.size() - survey.link_columns))
        if (!column.header.empty() || column.filled > 0) used.push_back(&column);
    return used;
}

bool may_be_joined(const SheetSurvey& survey) {
    return !survey.is_left_out && !survey.is_joined && survey.name == survey.sheet &&
           !survey.heading_column;
}

std::string list_sheet_names(std::span<SheetSurvey* const> group, std::string_view separator) {
    std::vector<std::string> names;
    for (const auto* survey : group) names.push_back(survey->name);
    return fmt::format("{}", fmt::join(names, separator));
}

tables::Question ask_to_join(std::span<SheetSurvey* const> group, bool is_chosen) {
    const auto names = list_sheet_names(group, ", ");
    return {{"sibling_sheets",
             fmt::format("The sheets {} have the same columns. --join makes them one table, with a "
                         "column for the name of the sheet, and without formulas and drop-downs.",
                         names),
             Json::object({{"sheets", names}})},
            "join",
            {{"no"}, {"yes"}},
            is_chosen ? "yes" : "no"};
}

/// The names of the sheets can be those of people, so the public label has none of them.
SheetSurvey name_joined_survey(std::span<SheetSurvey* const> group, const Choices& choices) {
    std::vector<tables::ImportChoices> parts;
    for (const auto* survey : group) {
        // Users run the import again after adding rows.
        auto range = survey->range;
        if (!survey->has_cells_below) range.last_row = sheets::kRowNumberMax;
        parts.push_back({.sheet = survey->sheet,
                         .header_row = survey->header_row,
                         .range = sheets::write_range(range),
                         .omitted_rows = survey->import.omitted_rows});
    }
    return {.name = list_sheet_names(group, tables::kJoinMark),
            .sheet = tables::name_joined_sheet(parts),
            .title = choices.title.empty() ? "Joined sheets" : choices.title,
            .is_joined = true};
}

void leave_out_part(SheetSurvey& part) {
    const auto whole = part;
    leave_out(part, tables::Remark{"joined", "Its records are in a joined table."});
    part.header_row = whole.header_row;
    part.notes = whole.notes;
    part.questions = whole.questions;
    part.odd_rows = whole.odd_rows;
    part.is_joined_part = true;
}

}  // namespace

bool are_siblings(const SheetSurvey& one, const SheetSurvey& other) {
    const auto has_same_name = [](const ColumnSurvey* left, const ColumnSurvey* right) {
        return text::fold_name(left->header) == text::fold_name(right->header);
    };
    const auto columns = list_used_columns(one);
    return columns.size() > 1 && !one.import.lacks_header && !other.import.lacks_header &&
           std::ranges::equal(columns, list_used_columns(other), has_same_name);
}

bool have_similar_columns(const SheetSurvey& one, const SheetSurvey& other) {
    const auto fold = [](const SheetSurvey& survey) {
        std::set<std::string> names;
        for (const auto* column : list_used_columns(survey))
            names.insert(text::fold_name(column->header));
        return names;
    };
    auto all = fold(one);
    auto shared = fold(other);
    const auto most = std::max(all.size(), shared.size());
    all.merge(shared);
    return shared.size() > 1 && shared.size() * 4 >= most * 3 && !one.import.lacks_header;
}

void join_siblings(std::vector<SheetSurvey>& surveys, const Choices& choices,
                   const std::function<void(SheetSurvey&)>& survey) {
    std::vector<std::vector<SheetSurvey*>> groups;
    for (auto& one : surveys) {
        if (!may_be_joined(one)) continue;
        const auto group = std::ranges::find_if(
            groups, [&one](const auto& known) { return are_siblings(*known[0], one); });
        (group == groups.end() ? groups.emplace_back() : *group).push_back(&one);
    }
    std::vector<SheetSurvey> joined;
    for (const auto& group : groups) {
        if (group.size() < 2) continue;
        const bool is_chosen = std::ranges::any_of(
            group, [&](const SheetSurvey* one) { return choices.of(one->name).joins_siblings; });
        group[0]->questions.push_back(ask_to_join(group, is_chosen));
        if (!is_chosen) continue;
        survey(joined.emplace_back(name_joined_survey(group, choices)));
        for (auto* part : group) leave_out_part(*part);
    }
    std::ranges::move(joined, std::back_inserter(surveys));
}

tables::RowNote note_joined_rows(const sheets::Sheet& joined) {
    std::vector<std::string> places;
    const auto& rows = joined.rows;
    for (std::size_t index = 1, first = 1; index < rows.size(); ++index) {
        const auto sheet = rows[index][0].shown;
        if (index + 1 < rows.size() && rows[index + 1][0].shown == sheet) continue;
        places.push_back(fmt::format("{} {}-{}", sheet, first + 1, index + 1));
        first = index + 1;
    }
    const auto list = fmt::format("{}", fmt::join(places, ", "));
    return {1,
            {"joined_rows_of", "In notes on this table, the rows count through: " + list + '.',
             Json::object({{"rows", list}})}};
}

}  // namespace design
