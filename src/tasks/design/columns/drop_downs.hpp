// SPDX-License-Identifier: Apache-2.0
// What becomes of the drop-downs of a workbook.
//
// A list of choices is public, and stays in the ledger.  So a list of people becomes a table
// instead, whose keys are running numbers, and whose names are private.  If the list is a column of
// a table already, the drop-down becomes a reference to that table.
#pragma once
#include <span>
#include <string>
#include <vector>

#include "design/choices.hpp"
#include "design/file_survey.hpp"

namespace design {

/// The type of a column that refers to a table with the values of its drop-down.
inline constexpr const char* kListTableType = "table";

/// Whether an import could find the rows of a table by the texts in this column.  A number could
/// pass for a key, and a sheet of separate lists is no table.
bool can_name_rows(std::span<const SheetSurvey> surveys, ColumnPlace place,
                   const ColumnChoices& chosen);

/// Returns the choices that a column would get, or none.  If it is private and has a drop-down, no
/// other value of a cell is among them.
std::vector<std::string> list_choices(const ColumnSurvey& column, bool is_public,
                                      const Choices& choices);
/// Whether the column has a drop-down that a contract can have, and that names no people.
bool has_plain_list(const ColumnSurvey& column);
bool may_get_list_table(const ColumnSurvey& column, const Choices& choices);

/// Leaves out each sheet that has only the lists of other sheets, unless the user has chosen it.
void leave_out_list_sheets(std::vector<SheetSurvey>& surveys, const Choices& choices);
/// Appends a survey for each list that becomes a table, in place of those of an earlier call.
/// It also finds the lists that name the rows of another sheet.
void plan_list_tables(std::vector<SheetSurvey>& surveys, const Choices& choices);

/// Surveys texts as if they were the cells of a column.
ColumnSurvey survey_list(const std::string& header, const std::vector<std::string>& values);

}  // namespace design
