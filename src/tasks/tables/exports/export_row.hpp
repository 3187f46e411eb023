// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>

#include "base/json.hpp"
#include "registers/cell.hpp"

namespace tables {

/// One record of an export.  Each part of an object is a column of its own.
struct ExportRow {
    std::string key = {};  // of the record, which can also have a column `key`
    std::map<std::string, registers::Cell> cells = {};  // by column; none of them is empty
    /// The stored columns that are erased, also in part, or not converted.  They are not among
    /// `cells` unless a part remains.
    std::set<std::string> incomplete = {};

    /// Returns null if the cell is empty, or if its value is missing.
    [[nodiscard]] const base::Json* find_value(const std::string& column) const;
    [[nodiscard]] std::optional<registers::Cause> find_cause(const std::string& column) const;

    /// These two convert it for ScratchRows.  A missing value keeps only its cause.
    [[nodiscard]] base::Json pack() &&;
    static ExportRow unpack(base::Json packed);
};

}  // namespace tables
