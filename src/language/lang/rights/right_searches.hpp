// SPDX-License-Identifier: Apache-2.0
// A `read` right can open the records to which certain rows of another collection refer, as in
// `exists(results by student where course.teacher == caller)`.
#pragma once

#include <expected>
#include <vector>

#include "base/json.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Returns an item for the `where` of the right.
std::expected<base::Json, Diagnostic> describe_right_search(const RowSearch& search,
                                                            const Collection& collection,
                                                            const File& file);

/// Returns null if the contract has no such collection.
const Collection* find_searched(const RowSearch& search, const File& file);
/// Returns the reference and the paths that a search tests in each row.
std::vector<Token> list_searched_paths(const RowSearch& search);

}  // namespace lang
