// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/proposal_report.hpp"

#include <fmt/format.h>

#include "design/blocks/sheet_blocks.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/development/record_choice.hpp"

namespace programs {

namespace {

std::string name_misfits(const design::PossibleType& type) {
    return type.misfits == 1
               ? fmt::format("the cell in row {} does", type.row)
               : fmt::format("{} cells, the first in row {}, do", type.misfits, type.row);
}

std::string name_text_limit(design::Kind kind) {
    if (kind == design::Kind::string)
        return fmt::format(" A string is a line of at most {} characters.",
                           design::kLineCharactersMax);
    if (kind == design::Kind::text)
        return fmt::format(" A text has at most {} characters.", design::kTextCharactersMax);
    return {};
}

/// Returns the declaration, and a line about the cells that are at fault.
std::string write_proposed_column(const design::ProposedColumn& column,
                                  const design::Proposal& proposal) {
    auto text = fmt::format("  {:<8}{}", column.member.is_private ? "" : "PUBLIC",
                            design::write_member(column.member));
    if (const auto& missed = column.missed_type)
        text += fmt::format("\n            It is a text, because {} not fit the type {}.",
                            name_misfits(*missed), name_type(*missed, proposal));
    if (column.type.misfits > 0)
        text += fmt::format("\n            But {} not fit.{}", name_misfits(column.type),
                            name_text_limit(column.type.kind));
    if (const auto& doubt = column.doubt) {
        const bool is_text =
            column.type.kind == design::Kind::string || column.type.kind == design::Kind::choice;
        text +=
            fmt::format("\n            {} in row {}, {}", is_text ? "It is a text, because" : "But",
                        doubt->row, doubt->remark.message);
    }
    for (const auto& note : column.notes) text += "\n            " + note.remark.message;
    if (column.formula) text += "\n            " + column.formula->message;
    return text;
}

void print_notes(const design::SheetSurvey& survey, const design::ProposedSheet& sheet,
                 const std::string& name) {
    for (const auto& question : sheet.questions)
        if (question.proposal != "yes") print("  " + question.remark.message);
    for (const auto& [row, remark] : sheet.notes) {
        const bool names_places =
            remark.params.find("rows") != nullptr || remark.code == "outside_table";
        print((names_places ? "  " : fmt::format("  row {}: ", row)) + remark.message);
        if (remark.code == "odd_rows") print_odd_rows(survey, name);
    }
}

std::string explain_omission(const design::SheetSurvey& survey) {
    if (survey.is_joined_part)
        return "The records of the sheet " + survey.name + " go into a joined table.";
    auto text = (design::names_other_block(survey.name) ? "The area " : "The sheet ") +
                survey.name + " is left out.";
    if (survey.why_left_out)
        text += ' ' + survey.why_left_out->message +
                " To use it nevertheless, pass --sheet for it and for each other table." +
                (survey.sheet.empty() ? " The main table of a CSV file is --sheet ''." : "");
    return text;
}

std::string write_key_fault(const design::ProposedSheet& sheet) {
    const auto& [count, row, same_as] = sheet.key_faults;
    if (count == 0) return {};
    const auto fault = same_as > 0 ? fmt::format("row {} repeats row {}", row, same_as)
                                   : fmt::format("row {} has no valid value", row);
    if (const auto column = sheet.missed_key) {
        const auto& name = sheet.columns[*column].member.name;
        return fmt::format(" The column {} is not the key, because {}.",
                           name.empty() ? fmt::format("#{}", *column + 1) : name, fault);
    }
    return fmt::format(" Rows without a key of their own: {}. In the key, {}.", count, fault);
}

}  // namespace

std::string name_type(const design::PossibleType& type, const design::Proposal& proposal) {
    return type.kind == design::Kind::ref && !type.has_list_table && type.registered.empty()
               ? "ref:" + proposal.sheets[type.target].collection
               : type.name();
}

void print_sheet(const design::SheetSurvey& survey, const design::Proposal& proposal,
                 std::size_t index, const std::string& name) {
    const auto& sheet = proposal.sheets[index];
    if (survey.is_left_out) {
        print(explain_omission(survey));
        return print_notes(survey, sheet, name);
    }
    auto rows = survey.import.range.empty() ? fmt::format("rows below row {}", survey.header_row)
                                            : "rows of " + survey.import.range;
    if (!survey.list_of.empty()) rows = "values of the drop-down";
    if (survey.is_joined) rows = "rows of the joined sheets";
    print(fmt::format("{}: {} {} become the collection {}.", sheet.label, survey.rows, rows,
                      sheet.collection));
    print_table_edges(survey);
    if (sheet.number) print(write_proposed_column({*sheet.number}, proposal));
    for (const auto& column : sheet.columns)
        if (!column.is_left_out) print(write_proposed_column(column, proposal));
    if (sheet.key_faults.count > 0) print(' ' + write_key_fault(sheet));
    print_notes(survey, sheet, name);
}

bool print_choices(const design::Proposal& proposal, bool takes_drop_downs) {
    std::string lines;
    bool has_left_lists = false;
    for (const auto& sheet : proposal.sheets) {
        for (const auto& column : sheet.columns)
            if (column.member.kind == design::Kind::choice && !column.is_left_out)
                lines += fmt::format("\n  {}.{}: {}", sheet.collection, column.member.name,
                                     fmt::join(column.member.choices, ", "));
        for (const auto& note : sheet.notes)
            if (note.remark.code == "left_drop_downs") has_left_lists = true;
    }
    if (has_left_lists && !takes_drop_downs)
        print("To take the drop-downs of private columns, pass --drop-downs. Their lists become "
              "public.");
    if (lines.empty()) return false;
    print("These lists of choices become public permanently. For a list of people, pass --type "
          "COLUMN=table or COLUMN=string." +
          lines);
    return true;
}

}  // namespace programs
