// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/total_words.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <string>

#include "tables/fields/currencies.hpp"
#include "text/spellings.hpp"

namespace tables {

bool is_total_label(std::string_view cell) {
    constexpr std::array kWords{
        "total",          "totals",      "subtotal",     "grandtotal", "sum",    "count",
        "average",        "summe",       "gesamt",       "insgesamt",  "anzahl", "totale",
        "totaal",         "razem",       "итого",        "всего",      "合計",   "合计",
        "gesamtergebnis", "gesamtsumme", "zwischensumme"};
    return std::ranges::contains(kWords, text::fold_name(cell));
}

bool hints_at_total(std::string_view cell) {
    const auto name = text::fold_name(cell);
    return name.contains("total") || name.contains("gesamt") || name.ends_with("summe");
}

double read_figure(const sheets::Cell& cell, DecimalMark mark) {
    const auto figure =
        remove_currency(cell.shown.substr(0, cell.shown.find_last_of("0123456789") + 1));
    const auto number = cell.type == sheets::CellType::number
                            ? std::string{cell.value}
                            : NumberColumn{mark}.read(figure).value_or("");
    return std::strtod(number.c_str(), nullptr);
}

bool begins_like_total(std::string_view cell) {
    return is_total_label(cell.substr(0, cell.find_first_of(" :")));
}

bool names_statistic(std::string_view cell) {
    constexpr std::size_t kLabelBytesMax = 60;
    constexpr std::array kParts{"average",      "possible",       "maximum",    "maximal",
                                "minimum",      "maxpoint",       "maxscore",   "maxmark",
                                "maxpunkt",     "hochstpunkt",    "erreichbar", "moglich",
                                "durchschnitt", "klassenschnitt", "mittelwert", "moyenne",
                                "promedio",     "максимум",       "средн",      "平均"};
    constexpr std::array kNames{"mean",          "median", "avg",     "outof",    "weight",
                                "weighting",     "target", "schnitt", "soll",     "ziel",
                                "gewichtung",    "unit",   "einheit", "ubertrag", "broughtforward",
                                "carriedforward"};
    if (cell.size() > kLabelBytesMax) return false;
    const auto name = text::fold_name(cell);
    return hints_at_total(cell) || (begins_like_total(cell) && !name.starts_with("count")) ||
           std::ranges::contains(kNames, name) ||
           std::ranges::any_of(kParts, [&name](const char* part) { return name.contains(part); });
}

bool begins_like_remark(std::string_view cell) {
    return cell.starts_with('*') || cell.starts_with("# ") || cell.contains(": ") ||
           cell.ends_with(':');
}

}  // namespace tables
