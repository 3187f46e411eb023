// SPDX-License-Identifier: Apache-2.0
#include "design/file_survey.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "design/drop_downs.hpp"
#include "design/keys.hpp"
#include "sheets/drop_downs.hpp"
#include "tables/layout/drop_down_lists.hpp"
#include "tables/layout/link_columns.hpp"
#include "tables/layout/sheet_extras.hpp"
#include "tables/layout/sheet_header.hpp"
#include "tables/sheet_choice.hpp"

namespace design {

using base::Json;

namespace {

constexpr std::size_t kPrivateColumnsMax = 64;  // of a collection

/// Returns an action with a required text for each column, since the true one does not exist yet.
client::ArgumentFields make_provisional_fields(std::size_t columns) {
    auto properties = Json::object();
    Json::Array required;
    for (std::size_t column = 0; column < columns; ++column) {
        required.emplace_back(fmt::format("c{:03}", column));
        properties.set(*required.back().string(),
                       Json::object({{"maxLength", 10'000}, {"type", "string"}}));
    }
    return {"create", Json::object({{"additionalProperties", false},
                                    {"properties", std::move(properties)},
                                    {"required", std::move(required)},
                                    {"type", "object"}})};
}

template <class Enum>
std::optional<Enum> parse_spelling(const char* option, const std::string& value,
                                   const auto& names) {
    if (value.empty()) return std::nullopt;
    const auto found = std::ranges::find(names, value);
    if (found == names.end())
        refuse("bad_choice", fmt::format("--{} must be {}.", option, fmt::join(names, " or ")));
    return static_cast<Enum>(found - names.begin());
}

/// Empty rows also part the groups of one table, so the rows after them stay records.  But they may
/// be another table if they follow a total, or begin with a heading.
void note_second_table(const sheets::Sheet& sheet, const std::vector<std::size_t>& body,
                       SheetSurvey& survey) {
    for (std::size_t at = 1; at < body.size() && survey.columns.size() > 1; ++at) {
        const auto row = sheet.rows[body[at]];
        if (sheet.rows[body[at] - 1].number() + 1 == row.number()) continue;
        const auto cells = row.to_texts();
        const bool is_heading = std::ranges::count(cells, "") + 1 == std::ssize(cells);
        if (!is_heading && body[at - 1] + 1 == body[at]) continue;
        survey.notes.push_back(
            {row.number(),
             {"second_table", "Another table may begin here. Its rows become "
                              "records unless you move it to a sheet of its own."}});
        return;
    }
}

/// Finds the header and the rows of data, and returns the latter.
std::vector<sheets::Row> survey_layout(sheets::Sheet& sheet, int header_row, SheetSurvey& survey) {
    const auto header = header_row == 0
                            ? tables::guess_header_index(sheet.rows)
                            : tables::find_header(sheet.rows, make_provisional_fields(1),
                                                  {.header_row = header_row})
                                  .index;
    survey.header_row = sheet.rows[header].number();
    tables::add_link_columns(sheet, header, [](const std::string&, std::size_t) { return true; });
    survey.link_columns = sheet.link_columns;
    const auto names = tables::list_column_names(sheet.rows[header]);
    tables::ImportChoices choices;
    for (const auto& name : names) {
        choices.maps.push_back(
            fmt::format("#{}=c{:03}", choices.maps.size() + 1, choices.maps.size()));
        survey.columns.push_back({name});
    }
    const tables::ImportColumns columns{make_provisional_fields(names.size()), sheet.rows, header,
                                        choices};
    const tables::SheetLayout layout{sheet, header, columns};
    using enum sheets::Extra;
    survey.notes = tables::describe_extras(
        sheet, survey.header_row, {comment, link, drawing, validation, conditional_format});
    note_second_table(sheet, layout.body(), survey);
    survey.notes.insert(survey.notes.end(), layout.notes().begin(), layout.notes().end());
    std::vector<sheets::Row> body;
    for (const auto index : layout.body()) {
        const auto row = sheet.rows[index];
        if (auto fault = layout.find_fault(row)) {
            survey.notes.push_back({row.number(), std::move(*fault)});
            if (!survey.first_fault) survey.first_fault = survey.notes.back();
        } else {
            body.push_back(row);
            survey.row_numbers.push_back(row.number());
        }
    }
    return body;
}

/// An index has a column with the names of other sheets, and notes are one column of sentences.
bool is_about_workbook(const SheetSurvey& survey, const std::vector<sheets::SheetChoice>& all) {
    const auto names_sheet = [&](const std::string& text) {
        return std::ranges::count(all, text, &sheets::SheetChoice::name) > 0;
    };
    const auto is_sentence = [](const std::string& text) {
        return std::ranges::count(text, ' ') >= 3 && std::string_view{".!?"}.contains(text.back());
    };
    return std::ranges::any_of(survey.columns, [&](const ColumnSurvey& column) {
        const auto& examples = column.examples;
        const bool is_index = survey.rows <= all.size() && examples.size() > 1 &&
                              std::ranges::all_of(examples, names_sheet);
        return is_index ||
               (survey.columns.size() == 1 &&
                std::ranges::count_if(examples, is_sentence) * 2 > std::ssize(examples));
    });
}

bool is_unreadable(const tables::Remark& remark) {
    return remark.code == "unreadable" || remark.code == "too_many_cells";
}

class FileSurveyor {
  public:
    FileSurveyor(std::string_view bytes, const Choices& choices, const std::function<void()>& tick)
        : bytes_{bytes}, choices_{choices}, tick_{tick} {}

    std::vector<SheetSurvey> run() {
        std::vector<SheetSurvey> surveys;
        std::size_t included = 0;
        const auto all = list_sheets();
        for (const auto& sheet : all) {
            auto& survey = surveys.emplace_back(SheetSurvey{sheet.name});
            survey.is_left_out =
                choices_.of(sheet.name)
                    .is_left_out.value_or(sheet.is_hidden || included == kSheetsMax);
            if (survey.is_left_out && !choices_.of(sheet.name).is_left_out)
                survey.why_left_out =
                    sheet.is_hidden
                        ? tables::Remark{"hidden_sheet", "It is hidden."}
                        : tables::Remark{"too_many_sheets", "A register can have 15 sheets."};
            if (survey.is_left_out) continue;
            if (++included > kSheetsMax)
                refuse("too_many_sheets",
                       fmt::format("A register can have {} sheets. Leave some out.", kSheetsMax));
            if (all.size() == 1 || choices_.of(sheet.name).is_left_out.has_value())
                survey_sheet(survey);
            else
                survey.why_left_out = survey_if_table(survey, all);
            if (survey.why_left_out) --included;
        }
        for (auto& survey : surveys) {
            if (!survey.why_left_out || survey.is_left_out) continue;
            if (included > 0) {
                survey = {
                    .name = survey.name, .is_left_out = true, .why_left_out = survey.why_left_out};
                continue;
            }
            // No sheet is a table, so the user must see what each one lacks.
            if (is_unreadable(*survey.why_left_out))
                throw tables::ImportError{*survey.why_left_out};
            survey.why_left_out.reset();
        }
        return surveys;
    }

  private:
    /// Returns why the sheet is no table.
    std::optional<tables::Remark> survey_if_table(SheetSurvey& survey,
                                                  const std::vector<sheets::SheetChoice>& all) {
        try {
            survey_sheet(survey);
        } catch (const tables::ImportError& error) {
            if (!is_unreadable(error.remark())) throw;
            return error.remark();
        }
        const auto& chosen = choices_.of(survey.name);
        if (survey.rows == 0 && (survey.first_fault || survey.columns.size() < 2))
            return tables::Remark{"no_table",
                                  "It has no rows below a row with the names of columns."};
        if (chosen.columns.empty() && is_about_workbook(survey, all))
            return tables::Remark{"no_table", "It looks like an index or like notes."};
        if (chosen.columns.empty() && survey.columns.size() > kPrivateColumnsMax)
            return tables::Remark{"too_many_columns", "It has more than 64 columns."};
        const bool may_get_number = choices_.has_protocol_3 && survey.columns.size() > 1;
        if (chosen.columns.empty() && !may_get_number && find_key(survey, chosen).empty())
            return tables::Remark{"no_key", "No columns tell its rows apart."};
        return std::nullopt;
    }

    /// If the file is unreadable, `survey_sheet` says why.
    [[nodiscard]] std::vector<sheets::SheetChoice> list_sheets() const {
        auto first = sheets::read_sheet(bytes_, {.encoding = choices_.encoding});
        if (first && !first->sheets.empty()) return std::move(first->sheets);
        return std::vector<sheets::SheetChoice>(1);
    }

    void survey_sheet(SheetSurvey& survey) {
        tick_();
        const auto& choices = choices_.of(survey.name);
        const auto spellings = parse_spellings(choices.date_order, choices.decimal_mark);
        auto chosen = tables::choose_sheet(bytes_, make_provisional_fields(1),
                                           {.sheet = survey.name,
                                            .encoding = choices_.encoding,
                                            .header_row = choices.header_row});
        survey.questions = std::move(chosen.questions);
        const auto sheet = std::make_shared<sheets::Sheet>(std::move(chosen.sheet));
        auto body = survey_layout(*sheet, choices.header_row, survey);
        survey.rows = body.size();
        const auto count = body.size() * survey.columns.size();
        if (body.size() > sheets::kRowsMax || cells_ + count > kSurveyedCellsMax)
            refuse("too_many_cells", "A sheet can have 100,000 rows, and all sheets 10 million "
                                     "cells. Design the register from a part of the file.");
        cells_ += count;
        std::vector<sheets::Cell> cells(body.size());
        for (std::size_t index = 0; auto& column : survey.columns) {
            tick_();
            std::ranges::transform(body, cells.begin(), [index](auto row) { return row[index]; });
            column = survey_column(std::move(column.header), cells, spellings);
            ++index;
        }
        for (const auto& [index, formulas] : sheet->formulas)
            for (const auto& formula : formulas)
                if (index < survey.columns.size() &&
                    std::ranges::binary_search(survey.row_numbers, formula.row))
                    survey.columns[index].formulas.push_back(formula);
        survey_drop_downs(*sheet, survey);
        if (sheet->format == sheets::Format::csv ||
            kept_bytes_ + sheet->rows.text_bytes() > kKeptTextBytesMax)
            return;
        kept_bytes_ += sheet->rows.text_bytes();
        survey.cells = sheet;
        survey.body = std::move(body);
    }

    void survey_drop_downs(const sheets::Sheet& sheet, SheetSurvey& survey) {
        for (const auto& [index, lists] : sheet.drop_downs) {
            tick_();
            const auto last = std::ranges::max(lists, {}, &sheets::DropDown::last_row).last_row;
            if (index >= survey.columns.size() || std::cmp_less_equal(last, survey.header_row))
                continue;
            ColumnDropDown found{
                tables::list_offered_values(drop_downs_, sheet, index, survey.header_row)};
            for (const auto& list : lists)
                if (auto cells = sheets::parse_reference(list.source))
                    found.sources.push_back(std::move(*cells));
            survey.columns[index].drop_down = std::move(found);
        }
    }

    std::string_view bytes_;
    const Choices& choices_;
    const std::function<void()>& tick_;
    sheets::DropDownReader drop_downs_{bytes_};
    std::size_t cells_ = 0;
    std::size_t kept_bytes_ = 0;
};

}  // namespace

int SheetSurvey::find_row(const std::function<bool(std::size_t)>& condition) const {
    for (std::size_t row = 0; row < rows; ++row)
        if (condition(row)) return row_numbers[row];
    return 0;
}

std::vector<SheetSurvey> survey_file(std::string_view bytes, const Choices& choices,
                                     const std::function<void()>& tick) {
    auto surveys = FileSurveyor{bytes, choices, tick}.run();
    leave_out_list_sheets(surveys, choices);
    plan_list_tables(surveys, choices);
    return surveys;
}

Spellings parse_spellings(const std::string& date_order, const std::string& decimal_mark) {
    return {parse_spelling<tables::DateOrder>("date-order", date_order, tables::kDateOrderNames),
            parse_spelling<tables::DecimalMark>("decimal-mark", decimal_mark,
                                                tables::kDecimalMarkNames)};
}

void refuse(const char* code, std::string message) {
    throw tables::ImportError{{code, std::move(message)}};
}

}  // namespace design
