// SPDX-License-Identifier: Apache-2.0
// The options and the questions with which `jotchain contract new --from` chooses the records.
#pragma once
#include <string>
#include <vector>

#include "design/file_survey.hpp"

namespace programs {

struct RecordOptions {
    std::vector<std::string> joined;  // names of sheets
    // Each value of these options can begin with `SHEET=`.
    std::vector<std::string> header_rows;
    std::vector<std::string> ranges;
    std::vector<std::string> kept_rows;
    std::vector<std::string> omitted_rows;
    std::vector<std::string> new_tables;
    std::vector<std::string> headings;
    std::vector<std::string> stacks;
};

/// Throws UsageError.
void apply_record_options(const RecordOptions& options, design::Choices& choices);
/// Throws UsageError if an option names no table, or a row that its table lacks.
void check_record_options(const RecordOptions& options, const design::Choices& choices,
                          const std::vector<design::SheetSurvey>& surveys);

/// They ask at the terminal, and return true if they may have changed the choices.
bool ask_about_headers(const std::vector<design::SheetSurvey>& surveys, design::Choices& choices);
bool ask_about_ranges(const std::vector<design::SheetSurvey>& surveys, design::Choices& choices);
bool ask_about_layouts(const std::vector<design::SheetSurvey>& surveys, design::Choices& choices);
bool ask_about_siblings(const std::vector<design::SheetSurvey>& surveys, design::Choices& choices);
bool ask_about_odd_rows(const std::vector<design::SheetSurvey>& surveys, design::Choices& choices);

/// Returns the questions with the values that their options take among several sheets.
std::vector<tables::Question> name_sheet_in(std::vector<tables::Question> questions,
                                            const std::string& sheet);

/// Prints the first and the last record, their neighbours that are left out, and doubtful records.
void print_table_edges(const design::SheetSurvey& survey);
/// `sheet` is empty if the options need no name of one.
void print_odd_rows(const design::SheetSurvey& survey, const std::string& sheet);

}  // namespace programs
