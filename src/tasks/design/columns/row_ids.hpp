// SPDX-License-Identifier: Apache-2.0
// Finds the column that is the id of the rows of a sheet.
//
// A key is public and permanent, and different values prove little: names and amounts differ too,
// and today each licence may have only one invoice.  So the cells must look like ids, and the
// header or the workbook must show that they are the ids of these rows.  A running number costs
// little if that misses a key.
#pragma once
#include <cstddef>
#include <optional>
#include <span>
#include <string>

#include "design/file_survey.hpp"

namespace design {

/// `sheet` is one of `all`.  `label` is that of its table.
std::optional<std::size_t> find_row_id(const SheetSurvey& sheet, const std::string& label,
                                       const SheetChoices& choices,
                                       std::span<const SheetSurvey> all);

}  // namespace design
