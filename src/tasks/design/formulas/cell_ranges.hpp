// SPDX-License-Identifier: Apache-2.0
// Finds the table and the columns that a reference in the formula of a cell means.
#pragma once
#include <cstddef>
#include <optional>
#include <span>
#include <string_view>

#include "design/proposal.hpp"

namespace design {

/// The row of a formula, among all tables of its file.
struct FormulaSite {
    int row = 0;
    std::size_t sheet = 0;
    std::span<const SheetSurvey> surveys;
    std::span<const ProposedSheet> proposed;
};

struct ReferencedColumns {
    ColumnPlace first;
    std::size_t last = 0;
    bool is_own_row = false;
    bool has_all_rows = false;
};

/// Reads an address such as `C2`, `[.B2:.D2]` or `Payments!$B:$B`, or a structured reference such
/// as `Table1[Amount]`, `Table1[#All]`, `[@Fee]` or `Table1[[#This Row],[May]:[July]]`.  Returns
/// nothing unless it has the own row, or all records of a table.  `$C$2` is not of the own row.
std::optional<ReferencedColumns> find_referenced_columns(std::string_view reference,
                                                         const FormulaSite& site);

}  // namespace design
