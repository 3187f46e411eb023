// SPDX-License-Identifier: Apache-2.0
#include "csv/table.hpp"

#include <algorithm>

namespace csv {

namespace {

bool ends_cell(char c) { return c == ',' || c == ';' || c == '\t' || c == '\r' || c == '\n'; }

/// Returns true if a cell could begin at this position, and would be a formula without its
/// leading apostrophes, quotes and spaces.
bool begins_formula(std::string_view cell, std::size_t at) {
    if (at > 0 && !ends_cell(cell[at - 1])) return false;
    const auto first = cell.find_first_not_of("'\" ", at);
    return first < cell.size() && std::string_view{"=+-@"}.contains(cell[first]);
}

std::string escape_formulas(std::string_view cell) {
    if (cell.starts_with('-') && cell.find_first_not_of("0123456789.", 1) == std::string::npos)
        return std::string{cell};
    std::string escaped;
    for (std::size_t at = 0; at < cell.size(); ++at) {
        if (begins_formula(cell, at)) escaped += '\'';
        escaped += cell[at];
    }
    return escaped;
}

std::string quote_if_needed(const std::string& cell) {
    if (std::ranges::none_of(cell, ends_cell) && !cell.contains('"') && !cell.starts_with(' ') &&
        !cell.ends_with(' '))
        return cell;
    std::string quoted{'"'};
    for (const char c : cell) quoted.append(c == '"' ? 2 : 1, c);
    return quoted + '"';
}

}  // namespace

std::string unescape_formulas(std::string_view cell) {
    std::string plain;
    for (std::size_t at = 0; at < cell.size(); ++at)
        if (cell[at] != '\'' || !begins_formula(cell, at)) plain += cell[at];
    return plain;
}

bool is_changed_by_spreadsheets(std::string_view cell) {
    constexpr std::string_view kDigits = "0123456789";
    if (cell.starts_with('-')) cell.remove_prefix(1);
    if (cell.empty() || !kDigits.contains(cell.front()) || cell.ends_with('E') ||
        cell.ends_with('e') || cell.find_first_not_of("0123456789.,/:+-Ee%") != cell.npos)
        return false;
    if (cell.find_first_not_of(kDigits) == cell.npos)
        return cell.size() > 11 || (cell.size() > 1 && cell.starts_with('0'));
    return cell.size() != 10 || cell[4] != '-' || cell[7] != '-';
}

bool gets_apostrophe(std::string_view cell) { return escape_formulas(cell) != cell; }

std::string write_row(const std::vector<std::string>& cells, char separator, Formulas formulas) {
    std::string line;
    for (const auto& cell : cells)
        line +=
            quote_if_needed(formulas == Formulas::kept ? cell : escape_formulas(cell)) + separator;
    if (!line.empty()) line.pop_back();
    return line + '\n';
}

}  // namespace csv
