// SPDX-License-Identifier: Apache-2.0
// Recognises what spreadsheet programs leave in cells.  tests/csv_cases.json has examples.
#pragma once
#include <string>
#include <string_view>

namespace tables {

/// Removes the spaces at each end if a non-breaking one is among them.
std::string trim_non_breaking_spaces(std::string_view cell);
bool has_line_break(std::string_view cell);
/// Returns true for `#N/A` and the like.
bool is_spreadsheet_error(std::string_view cell);
/// Returns true if the text looks as if it was saved in an encoding that lacks one of its letters.
bool may_have_lost_letter(std::string_view cell);

}  // namespace tables
