// SPDX-License-Identifier: Apache-2.0
// Finds figures that were computed from other rows, although the file has no formula for them.
#pragma once
#include <cstddef>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "tables/fields/local_numbers.hpp"
#include "tables/layout/usual_row.hpp"

namespace tables {

/// It must get the rows in order.  It reads a column only when asked.
class ColumnSums {
  public:
    struct Found {
        int columns = 0;
        /// How hard it is to be chance: the addends other than 0, and one more for each sum that is
        /// not round.
        std::size_t weight = 0;
    };

    explicit ColumnSums(const Grid& body) : body_{body} {}

    void add_record(sheets::Row row) { records_.push_back(row); }
    /// Notes a total.
    void end_section() { section_ = records_.size(); }
    [[nodiscard]] bool follows_total() const { return section_ > 0 && section_ == records_.size(); }
    [[nodiscard]] const std::vector<sheets::Row>& records() const { return records_; }
    [[nodiscard]] std::size_t count_before_section() const { return section_; }

    /// Finds the cells that are the sum of all records, or of those since the last total.  Above
    /// the first record, it compares them with the sums of the rows below.
    Found find_sums(sheets::Row row);
    /// Whether a cell is the sum of the records since the last total.
    bool closes_section(sheets::Row row);

  private:
    struct Sum {
        double value = 0;
        std::size_t addends = 0;

        void add(double figure);
        [[nodiscard]] bool gives(double figure) const;
    };
    struct Column {
        std::size_t records = 0;  // that were added
        Sum all;
        Sum section;
    };

    /// Returns none unless the row is one of the first of `body_`, and above all records.
    [[nodiscard]] std::span<const sheets::Row> list_rows_below(sheets::Row row) const;
    const Column& add_up(std::size_t column, DecimalMark mark);
    std::size_t count_addends(sheets::Row row, std::size_t column, DecimalMark mark);

    Grid body_;
    std::vector<sheets::Row> records_;
    std::size_t section_ = 0;  // the number of records before the last total
    std::map<std::pair<std::size_t, DecimalMark>, Column> columns_;
};

}  // namespace tables
