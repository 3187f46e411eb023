// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/total_rows.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <string_view>

#include "text/spellings.hpp"

namespace tables {

namespace {

bool is_total_label(std::string_view cell) {
    constexpr std::array kWords{
        "total",          "totals",      "subtotal",     "grandtotal", "sum",    "count",
        "average",        "summe",       "gesamt",       "insgesamt",  "anzahl", "totale",
        "totaal",         "razem",       "итого",        "всего",      "合計",   "合计",
        "gesamtergebnis", "gesamtsumme", "zwischensumme"};
    return std::ranges::count(kWords, text::fold_name(cell)) > 0;
}

/// Returns true for `March total` and `Jahressumme`.
bool hints_at_total(std::string_view cell) {
    const auto name = text::fold_name(cell);
    return name.contains("total") || name.contains("gesamt") || name.ends_with("summe");
}

std::string_view remove_currency(std::string_view cell) {
    for (const std::string_view sign : {"$", "€", "£", "¥", "CHF ", "EUR ", "USD ", " "})
        if (cell.starts_with(sign)) cell.remove_prefix(sign.size());
    return cell;
}

bool is_figure(std::string_view cell) {
    return remove_currency(cell).find_first_of("0123456789-") == 0;
}

/// Returns 0 for a cell without a number.
double read_figure(const sheets::Cell& cell, DecimalMark mark) {
    const auto figure =
        remove_currency(cell.shown.substr(0, cell.shown.find_last_of("0123456789") + 1));
    const auto number = cell.type == sheets::CellType::number
                            ? std::string{cell.value}
                            : NumberColumn{mark}.read(figure).value_or("");
    return std::strtod(number.c_str(), nullptr);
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
    if (verdict == Verdict::record) records_.push_back(row);
    if (verdict == Verdict::total) section_ = records_.size();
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
    const bool begins_so = is_total_label(label.substr(0, label.find_first_of(" :")));
    // In a row with many figures, one can be a sum by chance.
    if ((begins_so || hints_at_total(label)) &&
        count_sums(row) * 2 >= std::max<std::size_t>(cells.size() - 1, 1))
        return Verdict::total;
    const bool follows_total = section_ > 0 && section_ == records_.size();
    const bool has_only_sums = has_gap && is_figure(label) && count_sums(row) == cells.size() &&
                               !has_next_number(row, records_.back());
    return has_only_sums || is_total_label(label) || (begins_so && (has_gap || follows_total))
               ? Verdict::doubtful
               : Verdict::record;
}

std::size_t TotalRows::count_sums(sheets::Row row) {
    std::size_t count = 0;
    for (std::size_t column = 0; column < std::min(width_, row.size()) && records_.size() > 1;
         ++column)
        if (is_sum(row, column, DecimalMark::point) || is_sum(row, column, DecimalMark::comma))
            ++count;
    return count;
}

bool TotalRows::is_sum(sheets::Row row, std::size_t column, DecimalMark mark) {
    const double figure = read_figure(row[column], mark);
    if (figure == 0) return false;
    auto& sum = sums_[{column, mark}];
    for (; sum.records < records_.size(); ++sum.records) {
        if (sum.records == section_) sum.before_section = sum.all;
        sum.all += read_figure(records_[sum.records][column], mark);
    }
    const auto equals = [figure](double other) {
        return std::abs(figure - other) <= std::abs(figure) * 1e-10;
    };
    return equals(sum.all) || equals(sum.all - sum.before_section);
}

}  // namespace tables
