// SPDX-License-Identifier: Apache-2.0
// Chooses the records of a block, before their keys and types are chosen.
#pragma once
#include "design/blocks/sheet_blocks.hpp"
#include "design/file_survey.hpp"

namespace design {

/// Fills in all members of the survey, but only the names of its columns.  The options of the
/// import have a range, unless the block `is_alone` and an import takes the same rows without one.
/// Throws tables::ImportError.
void survey_records(const sheets::Sheet& sheet, const NamedBlock& named, bool is_alone,
                    SheetSurvey& survey);

/// A table that is left out has only its frame.
tables::PicturedTable picture_table(const NamedBlock& named, const SheetSurvey& survey);

}  // namespace design
