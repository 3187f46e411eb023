// SPDX-License-Identifier: Apache-2.0
#include "tables/sheet_choice.hpp"

#include <algorithm>
#include <expected>
#include <optional>
#include <utility>

#include "tables/exports/report.hpp"
#include "tables/layout/drop_down_lists.hpp"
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

/// Replaces `sheet` by the only visible one that fits the action.  Returns false if there is none.
bool find_fitting_sheet(std::string_view bytes, const client::ArgumentFields& fields,
                        const ImportChoices& choices, sheets::Sheet& sheet) {
    const auto all = sheet.sheets;
    if (std::ranges::count(all, false, &sheets::SheetChoice::is_hidden) > kComparedSheetsMax)
        return false;
    const auto fits = [&](sheets::Sheet one) {
        try {
            select_table(one, choices);
        } catch (const ImportError&) {
            return false;
        }
        auto any_row = choices;
        any_row.header_row = 0;
        return find_header(one.rows, fields, any_row).is_complete;
    };
    bool is_found = fits(sheet);
    const auto first = sheet.name;
    for (const auto& other : all) {
        if (other.is_hidden || other.name == first) continue;
        auto read = sheets::read_sheet(bytes, {.sheet = other.name});
        if (!read || (is_found && fits(*read))) return false;
        if (is_found || !fits(*read)) continue;
        sheet = std::move(*read);
        is_found = true;
    }
    return is_found;
}

/// Whether it is the first sheet of an export, whose only other sheet has its totals.
bool is_report(const sheets::Sheet& sheet) {
    return sheet.sheets.size() == 2 && sheet.sheets[0].name == sheet.name &&
           is_totals_sheet(sheet.sheets[1].name) && !sheet.rows.empty() &&
           std::ranges::count(sheet.rows[0].to_texts(), registers::kRevisionArgument) > 0;
}

}  // namespace

ChosenSheet read_whole_sheet(std::string_view bytes, const ImportChoices& choices) try {
    if (auto list = read_list_sheet(bytes, choices.sheet, choices.header_row))
        return {std::move(*list)};
    auto read = sheets::read_sheet(bytes, {.encoding = choices.encoding, .sheet = choices.sheet});
    if (!read) refuse_unreadable(read.error());
    ChosenSheet chosen{std::move(*read)};
    if (chosen.sheet.encoding_certainty != sheets::Certainty::certain)
        chosen.questions.push_back(ask_for_encoding(chosen.sheet));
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
            question.remark.message = "The workbook has several sheets, and only one has columns "
                                      "for the action. To read another, pass --sheet.";
        }
        chosen.questions.push_back(std::move(question));
    }
    chosen.notes = select_table(sheet, choices);
    return chosen;
}

}  // namespace tables
