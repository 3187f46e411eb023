// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/column_sums.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <string_view>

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
    std::set<std::string_view> values;  // a copy of a column proves nothing more
    for (const auto column : body_.list_filled(row)) {
        const auto addends = std::max(count_addends(row, column, DecimalMark::point),
                                      count_addends(row, column, DecimalMark::comma));
        if (addends > 0) ++found.columns;
        const auto value = row[column].value;
        if (addends < 2 || !values.insert(value).second) continue;
        found.weight +=
            addends +
            (value.size() > 2 && !value.ends_with("00") && !value.ends_with("50") ? 1 : 0);
    }
    return found;
}

bool ColumnSums::closes_section(sheets::Row row) {
    for (const auto column : body_.list_filled(row))
        for (const auto mark : {DecimalMark::point, DecimalMark::comma})
            if (const double figure = read_figure(row[column], mark);
                figure != 0 && add_up(column, mark).section.gives(figure))
                return true;
    return false;
}

}  // namespace tables
