// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/record_choice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "client/client.hpp"
#include "design/blocks/sheet_blocks.hpp"
#include "programs/jotchain/cli/confirm.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/records/import_report.hpp"
#include "tables/layout/table_selection.hpp"

namespace programs {

namespace {

constexpr std::size_t kPrintedOddRowsMax = 30;

/// A value without a sheet is for all sheets, so it comes first.
void apply_to_sheets(const std::vector<std::string>& values, design::Choices& choices,
                     const std::function<void(design::SheetChoices&, const std::string&)>& apply) {
    for (const auto& value : values) {
        if (value.contains('=')) continue;
        apply(choices.other_sheets, value);
        for (auto& [name, chosen] : choices.sheets) apply(chosen, value);
    }
    for (const auto& value : values)
        if (const auto equals = value.rfind('='); equals != std::string::npos)
            apply(design::choose_block(choices, value.substr(0, equals)), value.substr(equals + 1));
}

void check_named_tables(const char* option, const std::vector<std::string>& values, bool needs_name,
                        const std::vector<design::SheetSurvey>& surveys) {
    for (const auto& value : values) {
        const auto equals = value.rfind('=');
        if (equals == std::string::npos && needs_name)
            throw client::UsageError{
                fmt::format("The file has several sheets. Write --{} SHEET={}.", option, value)};
        const auto name = value.substr(0, equals);
        if (equals != std::string::npos &&
            !std::ranges::contains(surveys, name, &design::SheetSurvey::name))
            throw client::UsageError{
                fmt::format("The file has no sheet {}. Correct --{}.", name, option)};
    }
}

bool is_empty(const design::SheetSurvey& survey, int row) {
    if (!survey.picture) return false;
    const auto& rows = survey.picture->rows;
    const auto next = std::ranges::lower_bound(rows, row, {}, &tables::PicturedRow::number);
    return next != rows.end() && next->number != row && next->folded == 0;
}

void check_chosen_rows(const design::SheetSurvey& survey, const design::SheetChoices& chosen) {
    auto range = survey.range;
    if (survey.picture)
        for (const auto& part : survey.picture->tables)
            if (part.origin == survey.name)
                range.last_row = std::max(range.last_row, part.range.last_row);
    std::map<int, const char*> options;
    for (const auto& [option, rows] :
         {std::pair{"keep-rows", &chosen.kept_rows}, std::pair{"omit-rows", &chosen.omitted_rows},
          std::pair{"headings", &chosen.headings}, std::pair{"new-table", &chosen.new_tables}})
        for (const int row : *rows) {
            if (const auto [other, is_new] = options.emplace(row, option);
                !is_new && rows != &chosen.new_tables)
                throw client::UsageError{
                    fmt::format("Both --{} and --{} have row {}.", other->second, option, row)};
            if (row <= survey.header_row || std::cmp_greater(row, range.last_row))
                throw client::UsageError{
                    fmt::format("Row {} is not among the rows below the header of the table {}. "
                                "Correct --{}, or pass --range.",
                                row, sheets::write_range(range), option)};
            if ((rows == &chosen.headings || rows == &chosen.new_tables) && is_empty(survey, row))
                throw client::UsageError{
                    fmt::format("Row {} is empty. Correct --{}.", row, option)};
        }
}

const tables::RowMark* find_mark(const design::SheetSurvey& survey,
                                 const tables::PicturedRow& row) {
    const auto found = std::ranges::find(row.marks, survey.name, [&](const tables::RowMark& mark) {
        return survey.picture->tables[mark.table].name;
    });
    return found == row.marks.end() ? nullptr : &*found;
}

std::string show_row(const design::SheetSurvey& survey, int row, std::vector<std::string> cells) {
    std::erase(cells, "");
    return fmt::format("Row {}{}: {}", row, survey.sheet.empty() ? "" : " of " + survey.sheet,
                       fmt::join(cells, " | "));
}

/// Returns whether a table has a question about this option.
bool ask_each(const std::vector<design::SheetSurvey>& surveys, const char* option,
              const std::function<void(const design::SheetSurvey&, const tables::Question&)>& ask) {
    bool has_asked = false;
    for (const auto& survey : surveys)
        for (const auto& question : survey.questions) {
            if (question.option != option) continue;
            ask(survey, question);
            has_asked = true;
        }
    return has_asked;
}

}  // namespace

void apply_record_options(const RecordOptions& options, design::Choices& choices) {
    apply_to_sheets(options.header_rows, choices, [](auto& sheet, const auto& value) {
        sheet.header_row = tables::parse_header_row(value);
        sheet.lacks_header = sheet.header_row == 0;
    });
    apply_to_sheets(options.ranges, choices,
                    [](auto& sheet, const auto& value) { sheet.range = value; });
    apply_to_sheets(options.kept_rows, choices, [](auto& sheet, const auto& value) {
        sheet.kept_rows.merge(tables::parse_row_list("keep-rows", value));
    });
    apply_to_sheets(options.omitted_rows, choices, [](auto& sheet, const auto& value) {
        sheet.omitted_rows.merge(tables::parse_row_list("omit-rows", value));
    });
    apply_to_sheets(options.new_tables, choices, [](auto& sheet, const auto& value) {
        sheet.new_tables.merge(tables::parse_row_list("new-table", value));
    });
    apply_to_sheets(options.headings, choices, [](auto& sheet, const auto& value) {
        sheet.headings.merge(tables::parse_row_list("headings", value));
    });
    apply_to_sheets(options.stacks, choices, [](auto& sheet, const auto& value) {
        if (value != "yes" && value != "no") throw client::UsageError{"--stack needs yes or no."};
        sheet.stacks_lists = value == "yes";
    });
}

void check_record_options(const RecordOptions& options, const design::Choices& choices,
                          const std::vector<design::SheetSurvey>& surveys) {
    const auto is_main = [](const design::SheetSurvey& one) {
        return (!one.is_left_out || one.is_joined_part) && one.name == one.sheet;
    };
    const bool needs_name = std::ranges::count_if(surveys, is_main) > 1;
    for (const auto& name : options.joined)
        if (const auto found = std::ranges::find(surveys, name, &design::SheetSurvey::name);
            found == surveys.end() || !found->is_joined_part)
            throw client::UsageError{fmt::format(
                "The file has no sheet {} whose columns another one has too. Correct --join.",
                name)};
    check_named_tables("header-row", options.header_rows, false, surveys);
    check_named_tables("range", options.ranges, needs_name, surveys);
    check_named_tables("keep-rows", options.kept_rows, needs_name, surveys);
    check_named_tables("omit-rows", options.omitted_rows, needs_name, surveys);
    check_named_tables("new-table", options.new_tables, needs_name, surveys);
    check_named_tables("stack", options.stacks, false, surveys);
    check_named_tables("headings", options.headings, needs_name, surveys);
    for (const auto& survey : surveys)
        if ((!survey.is_left_out || survey.is_joined_part) &&
            (is_main(survey) || choices.sheets.contains(survey.name)))
            check_chosen_rows(survey, choices.of(survey.name));
}

bool ask_about_headers(const std::vector<design::SheetSurvey>& surveys, design::Choices& choices) {
    return ask_each(surveys, "header-row", [&](const auto& survey, const auto& question) {
        const auto& [first, cells] = question.choices[0];
        const auto& other = question.choices[1];
        const int other_row = tables::parse_header_row(other.value);
        print_error(show_row(survey, tables::parse_header_row(first), cells));
        if (other_row != 0) print_error(show_row(survey, other_row, other.examples));
        const bool is_first =
            ask_yes(other_row == 0 ? "The row looks like a record. Does it name the columns?"
                                   : fmt::format("Does row {} name the columns, and not row {}?",
                                                 first, other_row),
                    "nothing was written");
        auto& chosen = design::choose_block(choices, survey.name);
        chosen.header_row = is_first ? tables::parse_header_row(first) : other_row;
        chosen.lacks_header = chosen.header_row == 0;
    });
}

bool ask_about_ranges(const std::vector<design::SheetSurvey>& surveys, design::Choices& choices) {
    return ask_each(surveys, "range", [&](const auto& survey, const auto& question) {
        const auto& joined = question.choices[1].value;
        if (ask_yes(fmt::format("{}{} is read as a table of its own. Is all of {} one table?",
                                survey.sheet.empty() ? "" : "In " + survey.sheet + ", ",
                                question.choices[0].value, joined),
                    "nothing was written"))
            design::choose_block(choices, survey.name).range = joined;
    });
}

bool ask_about_layouts(const std::vector<design::SheetSurvey>& surveys, design::Choices& choices) {
    const auto ask_to_stack = [&](const auto& survey, const auto& question) {
        design::choose_block(choices, survey.name).stacks_lists =
            ask_yes(fmt::format("{}The headings repeat. Make one table of these {} lists?",
                                survey.sheet.empty() ? "" : survey.sheet + ": ",
                                client::number_of(question.remark.params, "count")),
                    "nothing was written", "In a script, pass --stack yes or --stack no.");
    };
    const auto ask_to_keep = [&](const auto& survey, const auto& question) {
        const auto& [value, cells] = question.choices[0];
        const int row = std::stoi(value);
        print_error(show_row(survey, row, cells));
        const bool is_record =
            ask_yes("The row alone turns several columns into texts. Is it a record?",
                    "nothing was written", "In a script, pass --keep-rows or --omit-rows.");
        auto& chosen = design::choose_block(choices, survey.name);
        (is_record ? chosen.kept_rows : chosen.omitted_rows).insert(row);
    };
    return ask_each(surveys, "stack", ask_to_stack) || ask_each(surveys, "omit-rows", ask_to_keep);
}

bool ask_about_siblings(const std::vector<design::SheetSurvey>& surveys, design::Choices& choices) {
    return ask_each(surveys, "join", [&](const auto& survey, const auto& question) {
        if (survey.is_joined_part) return;
        design::choose_block(choices, survey.name).joins_siblings =
            ask_yes(fmt::format("The sheets {} have the same columns. Join them into one table, "
                                "with a column for the name of the sheet, and without formulas "
                                "and drop-downs?",
                                client::text_of(question.remark.params, "sheets")),
                    "nothing was written");
    });
}

bool ask_about_odd_rows(const std::vector<design::SheetSurvey>& surveys, design::Choices& choices) {
    bool has_changed = false;
    for (const auto& survey : surveys) {
        if (survey.odd_rows.size() > kPrintedOddRowsMax) continue;
        for (const auto& odd : survey.odd_rows) {
            if (odd.is_kept || choices.of(survey.name).omitted_rows.contains(odd.row)) continue;
            print_error(show_row(survey, odd.row, odd.cells));
            if (!ask_yes(odd.remark.message + " Is it a record?", "nothing was written")) continue;
            design::choose_block(choices, survey.name).kept_rows.insert(odd.row);
            has_changed = true;
        }
    }
    return has_changed;
}

std::vector<tables::Question> name_sheet_in(std::vector<tables::Question> questions,
                                            const std::string& sheet) {
    for (auto& question : questions)
        for (auto& choice : question.choices)
            if (!sheet.empty() && (question.option == "header-row" || question.option == "stack" ||
                                   question.option == "omit-rows"))
                choice.value = sheet + '=' + choice.value;
    return questions;
}

void print_table_edges(const design::SheetSurvey& survey) {
    if (!survey.picture || survey.row_numbers.empty()) return;
    const auto& rows = survey.picture->rows;
    const auto find = [&rows](int number) {
        return std::ranges::lower_bound(rows, number, {}, &tables::PicturedRow::number);
    };
    const auto show = [&survey](const char* role, const tables::PicturedRow& row) {
        auto cells = row.cells;
        cells.resize(std::min<std::size_t>(cells.size(), survey.range.last_column + 1));
        std::fill_n(cells.begin(), std::min<std::size_t>(cells.size(), survey.range.first_column),
                    "");
        if (std::erase(cells, ""); !cells.empty())
            print(fmt::format("  {:<10}row {}: {}", role, row.number, fmt::join(cells, " | ")));
    };
    const auto is_left_out = [](const tables::PicturedRow& row) {
        return std::ranges::all_of(
            row.marks, [](const auto& mark) { return mark.role == tables::RowRole::left_out; });
    };
    const auto first = find(survey.row_numbers.front());
    const auto last = find(survey.row_numbers.back());
    if (first != rows.begin() && is_left_out(first[-1])) show("left out", first[-1]);
    show("first", *first);
    std::size_t doubts = 0;
    for (const auto& row : std::span{first, last + 1})
        if (const auto* mark = find_mark(survey, row); mark != nullptr && mark->doubt &&
                                                       mark->role == tables::RowRole::record &&
                                                       ++doubts <= kPrintedOddRowsMax)
            show("doubtful", row);
    if (last != first) show("last", *last);
    if (last + 1 != rows.end() && is_left_out(last[1])) show("left out", last[1]);
    if (doubts > 0) print("  Doubtful rows are kept. If one is no record, pass --omit-rows.");
}

void print_odd_rows(const design::SheetSurvey& survey, const std::string& sheet) {
    std::set<int> rows;
    for (const auto& odd : survey.odd_rows) {
        if (odd.is_kept) continue;
        rows.insert(odd.row);
        if (rows.size() <= kPrintedOddRowsMax)
            print("    " + show_row(survey, odd.row, odd.cells) + "\n      " + odd.remark.message);
    }
    if (!rows.empty())
        print(
            "    If they are records, pass --keep-rows " +
            quote_option_value((sheet.empty() ? "" : sheet + '=') + tables::write_row_list(rows)) +
            '.');
}

}  // namespace programs
