// SPDX-License-Identifier: Apache-2.0
#include "design/file_survey.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "design/cell_formulas.hpp"
#include "design/keys.hpp"
#include "design/names.hpp"
#include "tables/sheet_choice.hpp"
#include "text/normal_form.hpp"

namespace design {

using base::Json;

namespace {

constexpr std::size_t kHeaderSearchRows = 100;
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

/// A title has fewer cells than the table below it, or is a line such as `Date:,2027-03-01`.
std::size_t guess_header_index(const sheets::Rows& rows) {
    std::vector<std::size_t> widths;
    for (std::size_t index = 0; index < std::min(rows.size(), kHeaderSearchRows); ++index) {
        const auto cells = rows[index].to_texts();
        const auto width = std::ranges::count_if(
            cells, [](const std::string& cell) { return !text::clean(cell).empty(); });
        const bool is_remark =
            width == 2 && cells[0].ends_with(':') && !cells.back().ends_with(':');
        widths.push_back(is_remark ? 1 : static_cast<std::size_t>(width));
    }
    const auto widest = std::ranges::max(widths);
    const auto found =
        std::ranges::find_if(widths, [widest](auto one) { return one * 2 > widest; });
    return found == widths.end() ? 0 : static_cast<std::size_t>(found - widths.begin());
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

/// Finds the header and the rows of data, and returns the latter.
std::vector<sheets::Row> survey_layout(const sheets::Sheet& sheet, int header_row,
                                       SheetSurvey& survey) {
    const auto header = header_row == 0
                            ? guess_header_index(sheet.rows)
                            : tables::find_header(sheet.rows, make_provisional_fields(1),
                                                  {.header_row = header_row})
                                  .index;
    survey.header_row = sheet.rows[header].number();
    auto names = sheet.rows[header].to_texts();
    while (!names.empty() && text::clean(names.back()).empty()) names.pop_back();
    tables::ImportChoices choices;
    for (const auto& name : names) {
        choices.maps.push_back(
            fmt::format("#{}=c{:03}", choices.maps.size() + 1, choices.maps.size()));
        survey.columns.push_back({text::clean(name)});
    }
    const tables::ImportColumns columns{make_provisional_fields(names.size()), sheet.rows, header,
                                        choices};
    const tables::SheetLayout layout{sheet, header, columns};
    survey.notes = layout.notes();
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

std::optional<ColumnFormula> survey_formula(std::span<const sheets::CellFormula> formulas,
                                            std::size_t column, const SheetSurvey& survey,
                                            std::span<const sheets::Row> body) {
    const auto first = std::ranges::find_if(formulas, [&](const sheets::CellFormula& one) {
        return std::ranges::binary_search(survey.row_numbers, one.row);
    });
    if (first == formulas.end()) return std::nullopt;
    std::vector<std::string> headers;
    headers.reserve(survey.columns.size());
    for (const auto& one : survey.columns) headers.push_back(one.header);
    ColumnFormula formula{make_label(first->text.substr(first->text.starts_with("of:=") ? 4 : 0)),
                          parse_cell_formula(*first, headers)};
    if (!formula.simple) return formula;
    round_quotients(*formula.simple,
                    std::max(survey.columns[column].decimals, kProposedDecimalsMin));
    const auto other = std::ranges::find_if_not(
        body, [&](sheets::Row row) { return gives_result(*formula.simple, row, column); });
    if (other != body.end()) formula.other_row = other->number();
    return formula;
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
                                           {.sheet = survey.name, .encoding = choices_.encoding});
        survey.questions = std::move(chosen.questions);
        const auto body = survey_layout(chosen.sheet, choices.header_row, survey);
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
        for (const auto& [index, formulas] : chosen.sheet.formulas) {
            tick_();
            if (index < survey.columns.size())
                survey.columns[index].formula = survey_formula(formulas, index, survey, body);
        }
    }

    std::string_view bytes_;
    const Choices& choices_;
    const std::function<void()>& tick_;
    std::size_t cells_ = 0;
};

}  // namespace

int SheetSurvey::find_row(const std::function<bool(std::size_t)>& condition) const {
    for (std::size_t row = 0; row < rows; ++row)
        if (condition(row)) return row_numbers[row];
    return 0;
}

std::vector<SheetSurvey> survey_file(std::string_view bytes, const Choices& choices,
                                     const std::function<void()>& tick) {
    return FileSurveyor{bytes, choices, tick}.run();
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
