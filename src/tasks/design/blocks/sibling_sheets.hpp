// SPDX-License-Identifier: Apache-2.0
// Sheets with the same columns are siblings, such as one for each class or year.  Their equal
// values are no reference, and the user can join them into one table.
#pragma once
#include <functional>
#include <vector>

#include "design/file_survey.hpp"

namespace design {

bool are_siblings(const SheetSurvey& one, const SheetSurvey& other);
/// Whether they share at least three quarters of their names of columns, in any order.
bool have_similar_columns(const SheetSurvey& one, const SheetSurvey& other);

/// Offers to join each group of siblings.  If the user has accepted that, it leaves them out, and
/// appends their joined sheet.  `survey` gets that with its names, and must fill in its columns.
void join_siblings(std::vector<SheetSurvey>& surveys, const Choices& choices,
                   const std::function<void(SheetSurvey&)>& survey);

/// Says which rows of a joined sheet come from which of its parts.
tables::RowNote note_joined_rows(const sheets::Sheet& joined);

}  // namespace design
