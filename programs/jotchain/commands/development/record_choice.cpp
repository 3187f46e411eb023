// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/record_choice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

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
            std::ranges::count(surveys, name, &design::SheetSurvey::name) == 0)
            throw client::UsageError{
                fmt::format("The file has no sheet {}. Correct --{}.", name, option)};
    }
}

std::string show_row(const design::SheetSurvey& survey, int row, std::vector<std::string> cells) {
    std::erase(cells, "");
    return fmt::format("Row {}{}: {}", row, survey.sheet.empty() ? "" : " of " + survey.sheet,
                       fmt::join(cells, " | "));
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
}

void check_record_options(const RecordOptions& options, const design::Choices& choices,
                          const std::vector<design::SheetSurvey>& surveys) {
    const auto is_main = [](const design::SheetSurvey& one) {
        return !one.is_left_out && one.name == one.sheet;
    };
    const bool needs_name = std::ranges::count_if(surveys, is_main) > 1;
    check_named_tables("header-row", options.header_rows, false, surveys);
    check_named_tables("range", options.ranges, needs_name, surveys);
    check_named_tables("keep-rows", options.kept_rows, needs_name, surveys);
    check_named_tables("omit-rows", options.omitted_rows, needs_name, surveys);
    for (const auto& survey : surveys) {
        if (survey.is_left_out || !(is_main(survey) || choices.sheets.contains(survey.name)))
            continue;
        const auto& chosen = choices.of(survey.name);
        for (const int row : chosen.kept_rows)
            if (chosen.omitted_rows.contains(row))
                throw client::UsageError{
                    fmt::format("Both --keep-rows and --omit-rows have row {}.", row)};
        for (const auto* rows : {&chosen.kept_rows, &chosen.omitted_rows})
            for (const int row : *rows)
                if (row <= survey.header_row || std::cmp_greater(row, survey.range.last_row))
                    throw client::UsageError{
                        fmt::format("Row {} is not among the rows below the header of the table "
                                    "{}. Correct --{}, or pass --range.",
                                    row, sheets::write_range(survey.range),
                                    rows == &chosen.kept_rows ? "keep-rows" : "omit-rows")};
    }
}

bool ask_about_headers(const std::vector<design::SheetSurvey>& surveys, design::Choices& choices) {
    bool has_changed = false;
    for (const auto& survey : surveys)
        for (const auto& question : survey.questions) {
            if (question.option != "header-row") continue;
            const int row = tables::parse_header_row(question.choices[0].value);
            print_error(show_row(survey, row, question.choices[0].examples));
            auto& chosen = design::choose_block(choices, survey.name);
            chosen.lacks_header = !ask_yes("The row looks like a record. Does it name the columns?",
                                           "nothing was written");
            chosen.header_row = chosen.lacks_header ? 0 : row;
            has_changed = true;
        }
    return has_changed;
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
            if (question.option == "header-row" && !sheet.empty())
                choice.value = sheet + '=' + choice.value;
    return questions;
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
