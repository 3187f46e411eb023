// SPDX-License-Identifier: Apache-2.0
// Finds the columns that tell the rows of a sheet apart, and those that name rows of other sheets.
#pragma once
#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "design/file_survey.hpp"

namespace design {

/// Returns true for `Phone`, `ZIP` and `IBAN`.
bool has_contacts(const ColumnSurvey& column);
/// Returns true for `Serial no.` and `ZIP`, whose digits are no quantity, but not for the amounts
/// under `Phone bill`.
bool has_codes(const ColumnSurvey& column);

/// The rows whose key is incomplete or invalid, or is that of an earlier row.
struct KeyFaults {
    std::size_t count = 0;
    int row = 0;      // the number of the first one
    int same_as = 0;  // the number of the row that it repeats, or 0
};

/// Returns the columns of the likeliest key, which has at most three, or none.  They may tell
/// the present rows apart only by chance: see columns/row_ids.hpp.
std::vector<std::size_t> find_key(const SheetSurvey& sheet, const SheetChoices& choices);
/// Whether the column alone could be the key of the present rows.
bool tells_rows_apart(const SheetSurvey& sheet, const SheetChoices& choices, std::size_t column);
KeyFaults find_key_faults(const SheetSurvey& sheet, std::span<const std::size_t> key);
/// Returns the column that a user would expect as the key, if faulty rows have ruled it out.
std::optional<std::size_t> find_missed_key(const SheetSurvey& sheet, const SheetChoices& choices,
                                           bool has_other_key);

/// Returns the sorted hashes of the values that several rows have, or else of the others.
std::vector<std::size_t> select_hashes(const ColumnSurvey& column, bool are_repeated);
/// Counts the cells whose value is among `keys`, which are sorted hashes.
std::size_t count_references(const ColumnSurvey& column, std::span<const std::size_t> keys);

}  // namespace design
