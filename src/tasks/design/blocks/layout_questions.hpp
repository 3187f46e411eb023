// SPDX-License-Identifier: Apache-2.0
// Asks about a sheet whose table may be misread as a whole.
#pragma once
#include <cstddef>
#include <optional>

#include "design/choices.hpp"
#include "design/file_survey.hpp"
#include "tables/remark.hpp"

namespace design {

tables::Question ask_about_repeated_lists(std::size_t count, int header_row);

/// Finds a row that alone makes texts of several columns of numbers or dates.  Requires: the
/// columns are surveyed, and the survey still has its cells.
std::optional<tables::Question> ask_about_text_row(const SheetSurvey& survey,
                                                   const SheetChoices& choices);

}  // namespace design
