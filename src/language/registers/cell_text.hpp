// SPDX-License-Identifier: Apache-2.0
// Writes a cell for a file of rows.
#pragma once

#include <cstdint>
#include <optional>

#include "base/json.hpp"
#include "registers/cell.hpp"

namespace registers {

/// Says what takes the place of a missing value.
enum class CellStyle : std::uint8_t {
    marked,  // its mark, such as `#withheld`
    worded,  // words, such as `(private)`; such a file is never imported
};

/// Returns the cell of a file or of a list of files, which has only names.  Returns nullopt for
/// other values.
std::optional<base::Json> find_files_cell(const base::Json& value);

/// The result is null for an empty cell.
base::Json write_cell(Cell cell, CellStyle style);

}  // namespace registers
