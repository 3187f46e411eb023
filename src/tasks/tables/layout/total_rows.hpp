// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "sheets/rows.hpp"
#include "tables/layout/column_sums.hpp"

namespace tables {

/// Recognises totals by their formulas, labels and figures.  Its time is linear in the cells.
class TotalRows {
  public:
    enum class Verdict : std::uint8_t { record, doubtful, total };

    /// The table has `width` columns.
    explicit TotalRows(std::size_t width) : width_{width} {}

    /// It must get the rows in order.  `cells` are those that the row fills, at least one.
    /// `has_gap` says that it lacks a cell which most rows have.
    Verdict classify(sheets::Row row, std::span<const std::string> cells, bool has_gap);

  private:
    [[nodiscard]] Verdict classify_by_formula(sheets::Row row) const;
    Verdict classify_by_text(sheets::Row row, std::span<const std::string> cells, bool has_gap);
    /// Counts the cells that are the sum of all records, or of those since the last total.
    std::size_t count_sums(sheets::Row row);

    std::size_t width_;
    ColumnSums sums_{{.rows = {}, .end = width_}};
};

}  // namespace tables
