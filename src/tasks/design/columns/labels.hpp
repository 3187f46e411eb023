// SPDX-License-Identifier: Apache-2.0
// The labels of a proposed table and of its columns.
#pragma once
#include <cstddef>
#include <string>

#include "design/file_survey.hpp"

namespace design {

std::string choose_label(const SheetSurvey& survey, const Choices& choices);
/// The import needs the sign, so a label that the user has chosen, or that is cut, gets it too.
void add_percent_to_label(Member& member);
/// A number keeps no unit, so its label does, as in `Fee (€)`.
void add_unit_to_label(Member& member, const std::string& unit);
/// Returns the label for a note, which is `Column 4` if the column has none.
std::string name_column(const Member& member, std::size_t index);

}  // namespace design
