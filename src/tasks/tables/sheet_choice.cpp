// SPDX-License-Identifier: Apache-2.0
#include "tables/sheet_choice.hpp"

#include <algorithm>
#include <expected>
#include <iterator>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "tables/column_names.hpp"
#include "tables/exports/report.hpp"
#include "tables/layout/drop_down_lists.hpp"
#include "tables/layout/joined_sheets.hpp"
#include "tables/layout/stacked_lists.hpp"
#include "tables/layout/table_selection.hpp"
#include "tables/sheet_layout.hpp"

namespace tables {

using base::Json;

namespace {

constexpr std::ptrdiff_t kComparedSheetsMax = 5;  // the file is read once for each

Question ask_for_encoding(const sheets::Sheet& sheet) {
    const bool is_western = sheet.encoding_certainty == sheets::Certainty::western;
    Question question{{"encoding",
                       "The file does not say which encoding it has, and " + sheet.encoding +
                           " is a guess. " +
                           (is_western ? "If the letters are wrong, choose another with --encoding."
                                       : "Choose the one with the right letters with --encoding."),
                       Json::object({{"encoding", sheet.encoding}})},
                      "encoding"};
    for (const auto& encoding : sheet.encodings)
        question.choices.push_back({encoding.name, encoding.examples});
    if (is_western) question.proposal = sheet.encoding;
    return question;
}

/// Returns how many fields the header names, or 0 if it lacks a required one.
std::size_t count_fitting_fields(sheets::Sheet sheet, const client::ArgumentFields& fields,
                                 ImportChoices choices) {
    try {
        select_table(sheet, choices);
    } catch (const ImportError&) {
        return 0;
    }
    choices.header_row = 0;
    const auto header = find_header(sheet.rows, fields, choices);
    if (!header.is_complete) return 0;
    const ColumnNames names{fields};
    std::set<std::string> paths;
    for (const auto& cell : sheet.rows[header.index].to_texts()) {
        const auto meaning = names.find(cell);
        paths.insert(meaning.paths.begin(), meaning.paths.end());
    }
    return std::max<std::size_t>(paths.size(), 1);  // the user may have assigned all columns
}

/// Replaces `sheet` by the visible one that fits the action best.  Returns false unless it names
/// at least twice as many fields as any other one that fits.
bool find_fitting_sheet(std::string_view bytes, const client::ArgumentFields& fields,
                        const ImportChoices& choices, sheets::Sheet& sheet) {
    const auto all = sheet.sheets;
    if (std::ranges::count(all, false, &sheets::SheetChoice::is_hidden) > kComparedSheetsMax)
        return false;
    auto best = count_fitting_fields(sheet, fields, choices);
    std::size_t second = 0;
    const auto first = sheet.name;
    for (const auto& other : all) {
        if (other.is_hidden || other.name == first) continue;
        auto read = sheets::read_sheet(bytes, {.sheet = other.name});
        if (!read) return false;
        const auto count = count_fitting_fields(*read, fields, choices);
        second = std::max(second, std::min(best, count));
        if (count <= best) continue;
        sheet = std::move(*read);
        best = count;
    }
    return best > 0 && best >= 2 * second;
}

/// Whether it is the first sheet of an export, whose only other sheet has its totals.
bool is_report(const sheets::Sheet& sheet) {
    return sheet.sheets.size() == 2 && sheet.sheets[0].name == sheet.name &&
           is_totals_sheet(sheet.sheets[1].name) && !sheet.rows.empty() &&
           std::ranges::contains(sheet.rows[0].to_texts(), registers::kRevisionArgument);
}

}  // namespace

ChosenSheet read_whole_sheet(std::string_view bytes, const ImportChoices& choices) try {
    if (auto list = read_list_sheet(bytes, choices.sheet, choices.header_row))
        return {std::move(*list)};
    if (auto joined = read_joined_sheet(bytes, choices.sheet))
        return {std::move(joined->sheet), {}, std::move(joined->notes)};
    const auto stacked = StackedName::parse(choices.sheet);
    auto read = sheets::read_sheet(
        bytes, {.encoding = choices.encoding, .sheet = stacked ? stacked->sheet : choices.sheet});
    if (!read) refuse_unreadable(read.error());
    ChosenSheet chosen{std::move(*read)};
    if (chosen.sheet.encoding_certainty != sheets::Certainty::certain)
        chosen.questions.push_back(ask_for_encoding(chosen.sheet));
    if (stacked) stack_lists(chosen.sheet, stacked->header_row);
    return chosen;
} catch (const sheets::Refusal& refusal) {
    refuse_unreadable(refusal);
}

ChosenSheet choose_sheet(std::string_view bytes, const client::ArgumentFields& fields,
                         const ImportChoices& choices) {
    auto chosen = read_whole_sheet(bytes, choices);
    auto& sheet = chosen.sheet;
    if (sheet.is_sheet_guess && !is_report(sheet)) {
        Question question{{"sheet", "The workbook has several sheets. Choose one with --sheet."},
                          "sheet"};
        for (const auto& one : sheet.sheets) question.choices.push_back({one.name, one.first_row});
        if (find_fitting_sheet(bytes, fields, choices, sheet)) {
            question.proposal = sheet.name;
            question.remark.message = "The workbook has several sheets, and one has most columns "
                                      "for the action. To read another, pass --sheet.";
        }
        chosen.questions.push_back(std::move(question));
    }
    if (choices.unfolded_rows) chosen.all_rows = sheet.rows;
    std::ranges::move(select_table(sheet, choices), std::back_inserter(chosen.notes));
    return chosen;
}

}  // namespace tables
