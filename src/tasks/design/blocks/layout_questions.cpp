// SPDX-License-Identifier: Apache-2.0
#include "design/blocks/layout_questions.hpp"
#include "design/columns/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace design {

using base::Json;

namespace {

/// Returns the index of the only record that keeps the column from having numbers or dates.
std::optional<std::size_t> find_only_text(const ColumnSurvey& column, std::size_t rows) {
    constexpr std::size_t kCellsMin = 4;
    if (column.meaningful_words.count == 1) return column.meaningful_words.first;
    const auto kind = guess_value_kind(column, column.filled - 1);
    if (column.filled < kCellsMin || !kind || *kind == Kind::boolean ||
        guess_value_kind(column, column.filled))
        return std::nullopt;
    for (std::size_t row = 0; row < rows; ++row)
        if (column.is_misfit(row, *kind)) return row;
    return std::nullopt;
}

}  // namespace

tables::Question ask_about_repeated_lists(std::size_t count, int header_row) {
    return {{"repeated_lists",
             fmt::format("The headings of row {} repeat, so the sheet seems to have {} lists. With "
                         "--stack yes, they become one table.",
                         header_row, count),
             Json::object({{"count", static_cast<std::int64_t>(count)}, {"row", header_row}})},
            "stack",
            {{"no", {"keep them as they are"}}, {"yes", {"one table"}}}};
}

std::optional<tables::Question> ask_about_text_row(const SheetSurvey& survey,
                                                   const SheetChoices& choices) {
    std::map<std::size_t, std::vector<std::string>> texts;  // by the index of the record
    for (std::size_t index = 0; index < survey.columns.size(); ++index)
        if (const auto row = find_only_text(survey.columns[index], survey.rows);
            row && choices.of(index).type.empty())
            texts[*row].emplace_back(survey.body[*row][index].shown);
    for (const auto& [index, cells] : texts) {
        const int row = survey.row_numbers[index];
        if (cells.size() < 2 || choices.kept_rows.contains(row)) continue;
        return tables::Question{
            {"text_row",
             fmt::format("Row {0} alone turns {1} columns of numbers or dates into texts. If it is "
                         "no record, pass --omit-rows {0}, and otherwise --keep-rows {0}.",
                         row, cells.size()),
             Json::object({{"count", static_cast<std::int64_t>(cells.size())}, {"row", row}})},
            "omit-rows",
            {{std::to_string(row), cells}}};
    }
    return std::nullopt;
}

}  // namespace design
