// SPDX-License-Identifier: Apache-2.0
#include "tables/cell_checks.hpp"

#include <algorithm>
#include <array>
#include <cctype>

namespace tables {

std::string trim_non_breaking_spaces(std::string_view cell) {
    constexpr std::string_view kSpace = "\u00a0";
    auto rest = cell;
    while (rest.starts_with(' ') || rest.starts_with(kSpace))
        rest.remove_prefix(rest.starts_with(' ') ? 1 : kSpace.size());
    if (cell.substr(0, cell.size() - rest.size()).contains(kSpace)) cell = rest;
    rest = cell;
    while (rest.ends_with(' ') || rest.ends_with(kSpace))
        rest.remove_suffix(rest.ends_with(' ') ? 1 : kSpace.size());
    return std::string{cell.substr(rest.size()).contains(kSpace) ? rest : cell};
}

bool has_line_break(std::string_view cell) { return cell.contains('\n') || cell.contains('\r'); }

bool is_spreadsheet_error(std::string_view cell) {
    constexpr std::array kErrors{"#N/A",   "#REF!",  "#VALUE!", "#DIV/0!", "#NAME?",
                                 "#NULL!", "#NUM!",  "#SPILL!", "#CALC!",  "#ERROR!",
                                 "#NV",    "#WERT!", "#BEZUG!", "#ZAHL!"};
    if (cell.starts_with("###")) return cell.find_first_not_of('#') == cell.npos;
    if (cell.starts_with("Err:"))  // LibreOffice
        return cell.size() == 7 && cell.find_first_not_of("0123456789", 4) == cell.npos;
    return std::ranges::count(kErrors, cell) > 0;
}

bool may_have_lost_letter(std::string_view cell) {
    const auto is_gap = [](char first, unsigned char second) {
        const bool is_accented = second >= 0xc3 && second <= 0xc5;  // U+00C0 to U+017F
        return first == '?' && (std::isalpha(second) != 0 || is_accented);
    };
    return cell.contains("\ufffd") || std::ranges::adjacent_find(cell, is_gap) != cell.end();
}

}  // namespace tables
