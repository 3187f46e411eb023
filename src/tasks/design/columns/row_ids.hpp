// SPDX-License-Identifier: Apache-2.0
// Finds the column that is the id of the rows of a sheet.
//
// A key is public and permanent, and different values prove little: names and amounts differ too,
// and today each licence may have only one invoice.  So the cells must look like ids, and the
// header or the workbook must show that they are the ids of these rows.  A running number costs
// little if that misses a key.
//
// Words in a header exist only for a few languages, and they do not tell an office's own numbers
// from those that identify a person everywhere.  The values do: the former are a dense series.
#pragma once
#include <cstddef>
#include <optional>
#include <span>
#include <string>

#include "design/file_survey.hpp"

namespace design {

struct RowId {
    std::optional<std::size_t> key = {};
    std::optional<std::size_t> doubtful = {};  // it becomes the key only if the user agrees
};

/// Returns the column that the header suggests.  `sheet` is one of `all`.  `label` is that of its
/// table.
std::optional<std::size_t> find_row_id(const SheetSurvey& sheet, const std::string& label,
                                       const SheetChoices& choices,
                                       std::span<const SheetSurvey> all);
/// Checks that suggestion against the values.  `by_values` is as in `Choices`.
RowId choose_row_id(const SheetSurvey& sheet, const std::string& label, const SheetChoices& choices,
                    std::span<const SheetSurvey> all, bool by_values);

/// Whether another sheet uses the values under the same name, and repeats some.
bool is_referred_to(const ColumnSurvey& column, std::span<const SheetSurvey> all);

}  // namespace design
