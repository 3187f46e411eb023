// SPDX-License-Identifier: Apache-2.0
#include "csv/table.hpp"

#include <algorithm>
#include <array>

namespace csv {

namespace {

/// A table is faster than branches.
bool ends_cell(char c) {
    static constexpr auto kEnds = [] {
        std::array<bool, 256> ends{};
        for (const char end : std::string_view{",;\t\r\n"})
            ends.at(static_cast<unsigned char>(end)) = true;
        return ends;
    }();
    return kEnds[static_cast<unsigned char>(c)];
}

/// Returns true if a cell could begin at this position, and would be a formula without its
/// leading apostrophes, quotes and spaces.
bool begins_formula(std::string_view cell, std::size_t at) {
    if (at > 0 && !ends_cell(cell[at - 1])) return false;
    while (at < cell.size() && (cell[at] == '\'' || cell[at] == '"' || cell[at] == ' ')) ++at;
    return at < cell.size() &&
           (cell[at] == '=' || cell[at] == '+' || cell[at] == '-' || cell[at] == '@');
}

std::string escape_formulas(std::string_view cell) {
    std::string escaped;
    for (std::size_t at = 0; at < cell.size(); ++at) {
        if (begins_formula(cell, at)) escaped += '\'';
        escaped += cell[at];
    }
    return escaped;
}

void append_cell(std::string& line, std::string_view cell) {
    if (std::ranges::none_of(cell, ends_cell) && !cell.contains('"') && !cell.starts_with(' ') &&
        !cell.ends_with(' ')) {
        line += cell;
        return;
    }
    line += '"';
    for (const char c : cell) line.append(c == '"' ? 2 : 1, c);
    line += '"';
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

bool gets_apostrophe(std::string_view cell) {
    if (cell.starts_with('-') && cell.find_first_not_of("0123456789.", 1) == cell.npos)
        return false;
    for (std::size_t at = 0; at < cell.size(); ++at)
        if (ends_cell(cell[at]) && begins_formula(cell, at + 1)) return true;
    return begins_formula(cell, 0);
}

std::string write_row(const std::vector<std::string>& cells, char separator, Formulas formulas) {
    std::string line;
    for (const auto& cell : cells) {
        if (formulas != Formulas::kept && gets_apostrophe(cell))
            append_cell(line, escape_formulas(cell));
        else
            append_cell(line, cell);
        line += separator;
    }
    if (!line.empty()) line.pop_back();
    line += '\n';
    return line;
}

}  // namespace csv
