// SPDX-License-Identifier: Apache-2.0
#include "design/file_survey.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

#include "design/blocks/block_records.hpp"
#include "design/blocks/layout_questions.hpp"
#include "design/blocks/sibling_sheets.hpp"
#include "design/columns/drop_downs.hpp"
#include "design/columns/keys.hpp"
#include "sheets/drop_downs.hpp"
#include "tables/cell_checks.hpp"
#include "tables/layout/drop_down_lists.hpp"
#include "tables/layout/header_guess.hpp"
#include "tables/layout/sheet_extras.hpp"
#include "tables/layout/stacked_lists.hpp"
#include "tables/layout/table_selection.hpp"
#include "tables/sheet_choice.hpp"

namespace design {

namespace {

template <class Enum>
std::optional<Enum> parse_spelling(const char* option, const std::string& value,
                                   const auto& names) {
    if (value.empty()) return std::nullopt;
    const auto found = std::ranges::find(names, value);
    if (found == names.end())
        refuse("bad_choice", fmt::format("--{} must be {}.", option, fmt::join(names, " or ")));
    return static_cast<Enum>(found - names.begin());
}

/// Keeps what the records have of a formula.
std::optional<sheets::CellFormula> limit_to_records(const sheets::CellFormula& formula,
                                                    const std::vector<int>& records) {
    std::vector<int> rows;
    for (const int row : formula.rows)
        if (std::ranges::binary_search(records, row)) rows.push_back(row);
    if (rows.empty()) return std::nullopt;
    return sheets::CellFormula{rows[0],
                               sheets::move_formula(formula.text, rows[0] - formula.row, 0), rows};
}

void find_column_totals(const sheets::Sheet& whole, SheetSurvey& survey) {
    const tables::Area area{whole.rows, survey.range};
    for (std::size_t index = 0; index < survey.columns.size(); ++index)
        survey.columns[index].has_total = survey.has_column(index) &&
                                          whole.formulas.contains(index) &&
                                          std::ranges::any_of(area.rows, [index](sheets::Row row) {
                                              return row[index].origin == sheets::CellOrigin::total;
                                          });
}

std::size_t count_own_columns(const SheetSurvey& survey) {
    return survey.columns.size() -
           std::min<std::size_t>(survey.columns.size(), survey.range.first_column);
}

/// A block beside a table often has only labels, and figures that are computed from that table.
bool is_calculation(const SheetSurvey& survey) {
    const auto is_entered = [](const ColumnSurvey& column) {
        std::size_t computed = 0;
        for (const auto& formula : column.formulas) computed += formula.rows.size();
        return column.filled > 1 && computed * 2 < column.filled;
    };
    return survey.rows < 2 || std::ranges::count_if(survey.columns, is_entered) < 2;
}

/// Excel calls a table `Table1`, which says less than the name of its first column.
std::string choose_block_title(const SheetSurvey& survey) {
    const auto& declared = survey.declared_name;
    if (!declared.empty() && !tables::has_only_digits({&declared.back(), 1})) return declared;
    for (const auto& column : survey.columns)
        if (!column.header.empty() && !survey.import.lacks_header)
            return fmt::format("{} ({})", column.header,
                               survey.sheet.empty() ? sheets::write_range(survey.range)
                                                    : survey.sheet);
    return survey.sheet;
}

tables::Remark describe_sheet_limit() {
    const auto limit = static_cast<std::int64_t>(kSheetsMax);
    return {"too_many_sheets", fmt::format("A register can have {} sheets.", limit),
            base::Json::object({{"limit", limit}})};
}

tables::Remark describe_side_block() {
    return {"side_block", "It may be a note, a list of choices or a calculation."};
}

/// An index has a column with the names of other sheets, and notes are one column of sentences.
bool is_about_workbook(const SheetSurvey& survey, const std::vector<sheets::SheetChoice>& all) {
    const auto names_sheet = [&](const std::string& text) {
        return std::ranges::contains(all, text, &sheets::SheetChoice::name);
    };
    const auto is_sentence = [](const std::string& text) {
        return std::ranges::count(text, ' ') >= 3 && std::string_view{".!?"}.contains(text.back());
    };
    return std::ranges::any_of(survey.columns, [&](const ColumnSurvey& column) {
        const auto& examples = column.examples;
        const bool is_index = survey.rows <= all.size() && examples.size() > 1 &&
                              std::ranges::all_of(examples, names_sheet);
        return is_index ||
               (count_own_columns(survey) == 1 &&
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
        surveys.reserve(sheets_.size());
        for (const auto& sheet : sheets_) surveys.push_back(survey_sheet(sheet));
        for (auto& block : blocks_) {
            if (block.is_left_out) continue;
            if (included_ >= kSheetsMax && choices_.of(block.name).is_left_out != false)
                leave_out(block, describe_sheet_limit());
            else
                count_table();
        }
        for (auto& survey : surveys) {
            if (!survey.why_left_out || survey.is_left_out) continue;
            if (included_ > 0) {
                leave_out(survey, survey.why_left_out);
                continue;
            }
            // No sheet is a table, so the user must see what each one lacks.
            if (is_unreadable(*survey.why_left_out))
                throw tables::ImportError{*survey.why_left_out};
            survey.why_left_out.reset();
        }
        std::ranges::move(blocks_, std::back_inserter(surveys));
        join_siblings(surveys, choices_, [this](SheetSurvey& joined) { survey_joined(joined); });
        return surveys;
    }

  private:
    void count_table() {
        if (++included_ <= kSheetsMax) return;
        auto remark = describe_sheet_limit();
        remark.message += " Leave some out.";
        throw tables::ImportError{std::move(remark)};
    }

    /// If the file is unreadable, `survey_sheet` says why.
    [[nodiscard]] std::vector<sheets::SheetChoice> list_sheets() const {
        auto first = sheets::read_sheet(bytes_, {.encoding = choices_.encoding});
        if (first && !first->sheets.empty()) return std::move(first->sheets);
        return std::vector<sheets::SheetChoice>(1);
    }

    /// Returns its main table.  If that is none, it has the reason, but is not yet left out.
    SheetSurvey survey_sheet(const sheets::SheetChoice& sheet) {
        SheetSurvey survey{.name = sheet.name, .sheet = sheet.name};
        const auto is_left_out = choices_.of(sheet.name).is_left_out;
        survey.is_left_out = is_left_out.value_or(sheet.is_hidden || included_ == kSheetsMax);
        if (survey.is_left_out && !is_left_out)
            survey.why_left_out = sheet.is_hidden ? tables::Remark{"hidden_sheet", "It is hidden."}
                                                  : describe_sheet_limit();
        // The user may want only another block of a sheet.
        const bool is_named = std::ranges::any_of(choices_.sheets, [&sheet](const auto& one) {
            return one.first == sheet.name || names_block_of(one.first, sheet.name);
        });
        if (survey.is_left_out && !is_named) return survey;
        const bool is_wanted =
            !survey.is_left_out && (sheets_.size() == 1 || is_left_out.has_value());
        try {
            survey_blocks(survey);
            if (!is_wanted && !survey.is_left_out) survey.why_left_out = find_obstacle(survey);
        } catch (const tables::ImportError& error) {
            if (is_wanted || !is_unreadable(error.remark())) throw;
            survey.why_left_out = error.remark();
        }
        if (!survey.is_left_out && !survey.why_left_out) count_table();
        return survey;
    }

    /// Returns nothing unless the headings of the main table repeat.  A user who arranges the
    /// lists in another way needs no question.
    [[nodiscard]] std::optional<tables::StackedName> find_stacked_name(
        const sheets::Sheet& sheet, const SheetChoices& own) const {
        if (!own.stacks_lists &&
            (!own.headings.empty() || !own.new_tables.empty() || !own.range.empty()))
            return std::nullopt;
        auto choices = choices_;
        choices.sheets[sheet.name] = {.header_row = own.header_row};
        int first = choose_header_row(name_blocks(sheet, choices).named[0]);
        const tables::Area area{sheet.rows, tables::kWholeSheet};
        const auto header = std::ranges::find(area.rows, first, &sheets::Row::number);
        if (header == area.rows.end()) return std::nullopt;
        // The main table is the longest list, which need not be the first.
        first =
            std::ranges::find_if(area.rows, [&](sheets::Row row) {
                return row.number() == first || tables::repeats_names(area.grid(), row, *header);
            })->number();
        if (tables::count_repeated_lists(sheet.rows, first) == 1) return std::nullopt;
        return tables::StackedName{sheet.name, first};
    }

    void survey_blocks(SheetSurvey& main) {
        tick_();
        auto whole =
            tables::read_whole_sheet(bytes_, {.sheet = main.name, .encoding = choices_.encoding});
        const auto& own = choices_.of(main.name);
        const auto stacked = find_stacked_name(whole.sheet, own);
        auto choices = choices_;
        if (stacked && own.stacks_lists == true) {
            tables::stack_lists(whole.sheet, stacked->header_row);
            whole.sheet.name = main.name;
            choose_block(choices, main.name).range = "A:IV";
            choose_block(choices, main.name).header_row = 1;
        }
        const auto blocks = name_blocks(whole.sheet, choices);
        if (!main.is_left_out) {
            main.questions = std::move(whole.questions);
            if (stacked && !own.stacks_lists)
                main.questions.push_back(ask_about_repeated_lists(
                    tables::count_repeated_lists(whole.sheet.rows, stacked->header_row),
                    stacked->header_row));
            if (blocks.outside) main.notes.push_back(*blocks.outside);
            survey_records(whole.sheet, blocks.named[0], blocks.has_only_titles, main);
            if (stacked && own.stacks_lists == true) main.import.sheet = stacked->write();
            using enum sheets::Extra;
            const auto extras =
                tables::describe_extras(*main.cells, main.header_row,
                                        {comment, link, drawing, validation, conditional_format});
            main.notes.insert(main.notes.begin(), extras.begin(), extras.end());
            survey_columns(whole.sheet, main);
        }
        std::vector pictured{picture_table(blocks.named[0], main)};
        for (const auto& named : std::span{blocks.named}.subspan(1)) {
            blocks_.push_back(survey_other_block(whole.sheet, named, main.is_left_out));
            pictured.push_back(picture_table(named, blocks_.back()));
        }
        if (!choices_.wants_pictures) return;
        main.picture = std::make_shared<tables::SheetPicture>(
            tables::draw_sheet(whole.sheet.rows, pictured, choices_.of(main.name).unfolded_rows));
        for (auto& block : std::span{blocks_}.last(pictured.size() - 1))
            block.picture = main.picture;
    }

    SheetSurvey survey_other_block(const sheets::Sheet& sheet, const NamedBlock& named,
                                   bool is_sheet_left_out) {
        SheetSurvey survey{.name = named.name, .sheet = sheet.name, .range = named.block.range};
        const auto is_left_out = named.choices.is_left_out;
        if (is_left_out.value_or(is_sheet_left_out)) {
            leave_out(survey, std::nullopt);
        } else if (!is_left_out && !is_clearly_table(named.block)) {
            leave_out(survey, describe_side_block());
        } else {
            survey_records(sheet, named, false, survey);
            survey_columns(sheet, survey);
            survey.title = named.title.empty() ? choose_block_title(survey) : named.title;
            const auto obstacle = !named.block.declared && is_calculation(survey)
                                      ? describe_side_block()
                                      : find_obstacle(survey);
            if (!is_left_out && obstacle) leave_out(survey, obstacle);
        }
        return survey;
    }

    /// Its parts have decided which rows are records.
    void survey_joined(SheetSurvey& survey) {
        tick_();
        if (choices_.sheets.contains(survey.name) && choices_.of(survey.name).is_left_out == true)
            return leave_out(survey, std::nullopt);
        const auto sheet = tables::read_whole_sheet(bytes_, {.sheet = survey.sheet}).sheet;
        const tables::Area area{sheet.rows, tables::kWholeSheet};
        NamedBlock named{survey.name, {.range = area.range, .header_row = 1}, {}};
        for (const auto row : area.rows) named.choices.kept_rows.insert(row.number());
        survey_records(sheet, named, false, survey);
        survey.odd_rows.clear();
        survey.notes.push_back(note_joined_rows(sheet));
        survey_columns(sheet, survey);
    }

    /// Returns why the block is no table.
    [[nodiscard]] std::optional<tables::Remark> find_obstacle(const SheetSurvey& survey) const {
        const auto& chosen = choices_.of(survey.name);
        const auto columns = count_own_columns(survey);
        if (survey.rows == 0 && (survey.first_fault || columns < 2))
            return tables::Remark{"no_table",
                                  "It has no rows below a row with the names of columns."};
        if (chosen.columns.empty() && is_about_workbook(survey, sheets_))
            return tables::Remark{"no_table", "It looks like an index or like notes."};
        const auto is_filled = [](const ColumnSurvey& column) { return column.filled > 0; };
        if (chosen.columns.empty() && columns > kPrivateColumnsMax &&
            std::cmp_greater(std::ranges::count_if(survey.columns, is_filled), kPrivateColumnsMax))
            return tables::Remark{"too_many_columns", "It has more than 64 columns."};
        const bool may_get_number = columns > 1;
        if (chosen.columns.empty() && !may_get_number && find_key(survey, chosen).empty())
            return tables::Remark{"no_key", "No columns tell its rows apart."};
        return std::nullopt;
    }

    void survey_columns(const sheets::Sheet& whole, SheetSurvey& survey) {
        const auto& choices = choices_.of(survey.name);
        const auto spellings = parse_spellings(choices.date_order, choices.decimal_mark);
        const auto count = survey.rows * survey.columns.size();
        if (survey.rows > sheets::kRowsMax || cells_ + count > kSurveyedCellsMax)
            refuse("too_many_cells", "A sheet can have 100,000 rows, and all sheets 10 million "
                                     "cells. Design the register from a part of the file.");
        cells_ += count;
        std::vector<sheets::Cell> cells(survey.rows);
        for (std::size_t index = 0; auto& column : survey.columns) {
            tick_();
            std::ranges::transform(survey.body, cells.begin(),
                                   [index](auto row) { return row[index]; });
            column = survey_column(std::move(column.header), cells, spellings);
            ++index;
        }
        for (const auto& [index, formulas] : whole.formulas)
            for (const auto& formula : formulas)
                if (auto own = survey.has_column(index)
                                   ? limit_to_records(formula, survey.row_numbers)
                                   : std::nullopt)
                    survey.columns[index].formulas.push_back(std::move(*own));
        if (survey.questions.empty())
            if (auto question = ask_about_text_row(survey, choices))
                survey.questions.push_back(std::move(*question));
        survey_drop_downs(whole, survey);
        find_column_totals(whole, survey);
        const auto bytes = survey.cells->rows.text_bytes();
        if (whole.format != sheets::Format::csv && kept_bytes_ + bytes <= kKeptTextBytesMax) {
            kept_bytes_ += bytes;
            return;
        }
        survey.body.clear();
        survey.cells.reset();
    }

    void survey_drop_downs(const sheets::Sheet& sheet, SheetSurvey& survey) {
        for (const auto& [index, lists] : sheet.drop_downs) {
            tick_();
            const auto is_in_block = [&survey](const sheets::DropDown& list) {
                return std::cmp_greater(list.last_row, survey.header_row) &&
                       list.first_row <= survey.range.last_row + 1;
            };
            if (!survey.has_column(index) || std::ranges::none_of(lists, is_in_block)) continue;
            ColumnDropDown found{
                tables::list_offered_values(drop_downs_, sheet, index, survey.header_row)};
            for (const auto& list : lists)
                if (auto cells = sheets::parse_reference(list.source))
                    found.sources.push_back(
                        {cells->sheet.empty() ? sheet.name : cells->sheet, cells->range});
            survey.columns[index].drop_down = std::move(found);
        }
    }

    std::string_view bytes_;
    const Choices& choices_;
    const std::function<void()>& tick_;
    sheets::DropDownReader drop_downs_{bytes_};
    std::vector<sheets::SheetChoice> sheets_ = list_sheets();
    std::vector<SheetSurvey> blocks_;  // other than the main tables
    std::size_t included_ = 0;
    std::size_t cells_ = 0;
    std::size_t kept_bytes_ = 0;
};

}  // namespace

bool SheetSurvey::has_cells(const sheets::Reference& other) const {
    return other.sheet == sheet && has_column(other.range.first_column) &&
           other.range.first_row <= range.last_row && other.range.last_row >= range.first_row;
}

void leave_out(SheetSurvey& survey, std::optional<tables::Remark> why) {
    survey = {.name = survey.name,
              .is_left_out = true,
              .why_left_out = std::move(why),
              .sheet = survey.sheet,
              .range = survey.range,
              .picture = survey.picture};
}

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
