// SPDX-License-Identifier: Apache-2.0
// A column of references can have the keys of its records, or their values in a unique column, such
// as invoice numbers.  One text can be both, so all cells of a column get the same *meaning*.
#pragma once
#include <string>
#include <vector>

#include "client/node.hpp"
#include "tables/columns.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Replaces the unique values by keys.  If two meanings fit a column, it returns a question.
/// Throws ImportError if a choice of the user is invalid.
std::vector<Question> resolve_unique_references(const client::Node& node,
                                                const ImportColumns& columns, const RowList& rows,
                                                const std::string& wallet);

}  // namespace tables
