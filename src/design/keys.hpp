// SPDX-License-Identifier: Apache-2.0
// Finds the columns that tell the rows of a sheet apart, and those that name rows of other sheets.
#pragma once
#include <cstddef>
#include <span>
#include <vector>

#include "design/file_survey.hpp"

namespace design {

/// Returns true for `Serial no.` and `ZIP`, whose digits are no quantity.
bool names_code(const std::string& header);

/// Returns the columns of the likeliest key, which has at most three, or none.
std::vector<std::size_t> find_key(const SheetSurvey& sheet, const SheetChoices& choices);
/// Counts the rows whose key is incomplete or invalid, or is that of an earlier row.
std::size_t count_key_faults(const SheetSurvey& sheet, std::span<const std::size_t> key);

/// Counts the cells whose value is among `keys`, which are sorted hashes.
std::size_t count_references(const ColumnSurvey& column, std::span<const std::size_t> keys);

}  // namespace design
