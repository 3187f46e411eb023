// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "tables/import_row.hpp"

namespace tables {

/// Nobody reads a warning that many rows have.  If it is about the look of a whole column,
/// only the first row keeps it, with the number of the others.  Each doubt stays.
void merge_frequent_warnings(std::vector<ImportRow>& rows);

}  // namespace tables
