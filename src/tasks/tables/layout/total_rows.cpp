// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/total_rows.hpp"

#include <algorithm>
#include <string_view>

#include "tables/fields/currencies.hpp"
#include "tables/layout/total_words.hpp"

namespace tables {

namespace {

bool is_figure(std::string_view cell) {
    return remove_currency(cell).find_first_of("0123456789-") == 0;
}

/// The running number 3 is the sum of those above it by chance.
bool has_next_number(sheets::Row row, sheets::Row above) {
    return read_figure(row[0], DecimalMark::point) == read_figure(above[0], DecimalMark::point) + 1;
}

}  // namespace

TotalRows::Verdict TotalRows::classify(sheets::Row row, std::span<const std::string> cells,
                                       bool has_gap) {
    auto verdict = classify_by_formula(row);
    if (verdict == Verdict::record) verdict = classify_by_text(row, cells, has_gap);
    if (verdict == Verdict::record) sums_.add_record(row);
    if (verdict == Verdict::total) sums_.end_section();
    return verdict;
}

/// A total has a label at most.  A record with further values may estimate one as an average.
TotalRows::Verdict TotalRows::classify_by_formula(sheets::Row row) const {
    bool has_total = false;
    std::size_t entered = 0;
    for (std::size_t column = 0; column < std::min(width_, row.size()); ++column) {
        const auto cell = row[column];
        if (cell.origin == sheets::CellOrigin::total) has_total = true;
        if (cell.is_entered()) ++entered;
    }
    if (!has_total) return Verdict::record;
    return entered > 1 ? Verdict::doubtful : Verdict::total;
}

TotalRows::Verdict TotalRows::classify_by_text(sheets::Row row, std::span<const std::string> cells,
                                               bool has_gap) {
    if (!std::ranges::all_of(cells.subspan(1), is_figure)) return Verdict::record;
    const auto& label = cells[0];
    const bool begins_so = begins_like_total(label);
    // In a row with many figures, one can be a sum by chance.
    if ((begins_so || hints_at_total(label)) &&
        count_sums(row) * 2 >= std::max<std::size_t>(cells.size() - 1, 1))
        return Verdict::total;
    const bool has_only_sums = has_gap && is_figure(label) && count_sums(row) == cells.size() &&
                               !has_next_number(row, sums_.records().back());
    return has_only_sums || is_total_label(label) ||
                   (begins_so && (has_gap || sums_.follows_total()))
               ? Verdict::doubtful
               : Verdict::record;
}

std::size_t TotalRows::count_sums(sheets::Row row) {
    return static_cast<std::size_t>(sums_.find_sums(row).columns);
}

}  // namespace tables
