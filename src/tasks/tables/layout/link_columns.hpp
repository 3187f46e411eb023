// SPDX-License-Identifier: Apache-2.0
// A cell with a link has two values.  Its text stays in the column, and its address gets a further
// one.
#pragma once
#include <cstddef>
#include <functional>
#include <string>

#include "sheets/sheet.hpp"

namespace tables {

/// Inserts columns such as `Data sheet URL` after the last named one, if `is_wanted` accepts the
/// name and the index of any of them.  A link that shows its address needs none.  All links that
/// are lost become `extras`.  Throws ImportError at a limit of the rows.
void add_link_columns(sheets::Sheet& sheet, std::size_t header_index,
                      const std::function<bool(const std::string&, std::size_t)>& is_wanted);

}  // namespace tables
