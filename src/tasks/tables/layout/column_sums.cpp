// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/column_sums.hpp"

#include <algorithm>
#include <cmath>

#include "tables/layout/total_words.hpp"

namespace tables {

namespace {

constexpr std::size_t kTopRowsMax = 5;  // each is compared with all rows below it

}  // namespace

void ColumnSums::Sum::add(double figure) {
    value += figure;
    if (figure != 0) ++addends;
}

bool ColumnSums::Sum::gives(double figure) const {
    return std::abs(figure - value) <= std::abs(figure) * 1e-10;
}

std::span<const sheets::Row> ColumnSums::list_rows_below(sheets::Row row) const {
    for (std::size_t at = 0; at < std::min(body_.rows.size(), kTopRowsMax) && records_.empty();
         ++at)
        if (body_.rows[at].number() == row.number()) return body_.rows.subspan(at + 1);
    return {};
}

const ColumnSums::Column& ColumnSums::add_up(std::size_t column, DecimalMark mark) {
    auto& sums = columns_[{column, mark}];
    for (;; ++sums.records) {
        if (sums.records == section_) sums.section = {};
        if (sums.records == records_.size()) return sums;
        const double figure = read_figure(records_[sums.records][column], mark);
        sums.all.add(figure);
        sums.section.add(figure);
    }
}

std::size_t ColumnSums::count_addends(sheets::Row row, std::size_t column, DecimalMark mark) {
    const double figure = read_figure(row[column], mark);
    if (figure == 0 || records_.size() == 1) return 0;
    // The sum may end early, because a total or notes can follow the records.
    Sum below;
    const auto rest = list_rows_below(row);
    for (std::size_t at = 0; at < rest.size(); ++at) {
        below.add(read_figure(rest[at][column], mark));
        if (below.addends > 1 && (at + 1) * 3 >= rest.size() && below.gives(figure))
            return below.addends;
    }
    const auto& sums = add_up(column, mark);
    if (sums.all.gives(figure)) return sums.all.addends;
    return sums.section.gives(figure) ? sums.section.addends : 0;
}

ColumnSums::Found ColumnSums::find_sums(sheets::Row row) {
    Found found;
    for (const auto column : body_.list_filled(row)) {
        const auto addends = std::max(count_addends(row, column, DecimalMark::point),
                                      count_addends(row, column, DecimalMark::comma));
        if (addends > 0) ++found.columns;
        if (addends < 2) continue;
        const auto value = row[column].value;
        found.weight +=
            addends +
            (value.size() > 2 && !value.ends_with("00") && !value.ends_with("50") ? 1 : 0);
    }
    return found;
}

/// The best row of a ranking is a maximum too, but its figures are no rounder than the others.
bool ColumnSums::is_maximum(sheets::Row row, std::size_t column) const {
    const auto read = [column](sheets::Row one) {
        return read_figure(one[column], DecimalMark::point);
    };
    const double figure = read(row);
    const auto below = list_rows_below(row);
    const auto is_round = [&read](sheets::Row one) { return std::fmod(read(one), 5) == 0; };
    return is_round(row) && std::ranges::count_if(below, is_round) + 1 < std::ssize(below) &&
           std::ranges::none_of(below, [&](auto one) { return read(one) > figure; });
}

bool ColumnSums::is_mean(sheets::Row row, std::size_t column) {
    const double figure = read_figure(row[column], DecimalMark::point);
    const auto& all = add_up(column, DecimalMark::point).all;
    const auto last = records_.back()[column];
    return all.addends > 2 && figure != read_figure(last, DecimalMark::point) &&
           std::abs((all.value / static_cast<double>(all.addends)) - figure) <=
               std::min(0.05, figure / 500);
}

bool ColumnSums::is_bound_or_mean(sheets::Row row) {
    int columns = 0;
    for (auto column = body_.begin; column < body_.end; ++column) {
        const auto cell = row[column];
        if (find_look(cell) != CellLook::number || !cell.is_entered()) continue;
        if (!(records_.empty() ? is_maximum(row, column) : is_mean(row, column))) return false;
        ++columns;
    }
    return columns > 1;
}

}  // namespace tables
