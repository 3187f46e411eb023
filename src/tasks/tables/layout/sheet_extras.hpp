// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <initializer_list>
#include <vector>

#include "sheets/sheet.hpp"
#include "tables/sheet_layout.hpp"

namespace tables {

/// Returns a note for each of these kinds that the sheet has, which says that it is left behind. It
/// names cells, but never their content.
std::vector<RowNote> describe_extras(const sheets::Sheet& sheet, int header_row,
                                     std::initializer_list<sheets::Extra> kinds);

}  // namespace tables
