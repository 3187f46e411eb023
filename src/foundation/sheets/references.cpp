// SPDX-License-Identifier: Apache-2.0
#include "sheets/references.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <cstddef>
#include <vector>

namespace sheets {

namespace {

bool take_prefix(std::string_view& text, std::string_view prefix) {
    if (!text.starts_with(prefix)) return false;
    text.remove_prefix(prefix.size());
    return true;
}

/// Reads one cell or one whole column, and ignores the name of a sheet before it.
std::optional<CellRange> parse_corner(std::string_view text) {
    text.remove_prefix(text.find_last_of("!.") + 1);
    take_prefix(text, "$");
    const auto letters = text.substr(0, text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ"));
    if (letters.empty() || letters.size() > 3) return std::nullopt;
    std::uint64_t column = 0;
    for (const char letter : letters)
        column = (column * 26) + static_cast<std::uint64_t>(letter & 0x1F);
    text.remove_prefix(letters.size());
    if (text.empty()) return CellRange{1, kRowNumberMax, column - 1, column - 1};
    take_prefix(text, "$");
    std::uint64_t row = 0;
    if (std::from_chars(text.begin(), text.end(), row).ptr != text.end() || row == 0 ||
        row > kRowNumberMax)
        return std::nullopt;
    return CellRange{row, row, column - 1, column - 1};
}

std::string write_column_letters(std::size_t column) {
    return (column < 26 ? "" : write_column_letters(column / 26 - 1)) +
           static_cast<char>('A' + column % 26);
}

std::string unquote_sheet_name(std::string_view text) {
    take_prefix(text, "$");
    if (!take_prefix(text, "'")) return std::string{text};
    std::string name;
    for (std::size_t at = 0; at + 1 < text.size(); at += text[at] == '\'' ? 2U : 1U)
        name += text[at];
    return name;
}

/// A cell, or one end of a range, in the text of a formula.
struct FormulaCorner {
    std::string_view text;
    CellRange cells;
    bool is_in_other_sheet = false;
    bool spans_rows = false;  // its range has several rows
};

bool is_in_formula_word(char c) {
    const auto byte = static_cast<unsigned char>(c);
    return std::isalnum(byte) != 0 || byte >= 0x80 || c == '$' || c == '_';
}

std::vector<FormulaCorner> list_formula_corners(std::string_view formula) {
    const bool is_ods = take_prefix(formula, "of:=");
    const auto at = [formula](std::size_t index) {
        return index < formula.size() ? formula[index] : ' ';
    };
    std::vector<FormulaCorner> corners;
    for (std::size_t begin = 0, end = 0; begin < formula.size(); begin = std::max(end, begin + 1)) {
        const char c = formula[begin];
        if (c == '"' || c == '\'' || (c == '[' && !is_ods)) {
            end = std::min(formula.find(c == '[' ? ']' : c, begin + 1), formula.size()) + 1;
            continue;
        }
        for (end = begin; is_in_formula_word(at(end));) ++end;
        const auto word = formula.substr(begin, end - begin);
        const auto cells = parse_corner(word);
        if (!cells || std::string_view{"(![."}.contains(at(end))) continue;
        const char before = at(begin - (is_ods ? 2 : 1));  // .ods writes `[.A1]`
        const bool ends_range = before == ':' && !corners.empty();
        if (cells->first_row != cells->last_row && !ends_range && at(end) != ':') continue;
        const bool has_sheet = is_ods ? before != '[' : before == '!';
        FormulaCorner corner{word, *cells,
                             ends_range ? corners.back().is_in_other_sheet : has_sheet};
        if (ends_range)
            corner.spans_rows = corners.back().spans_rows =
                corners.back().cells.first_row != cells->last_row;
        corners.push_back(corner);
    }
    return corners;
}

std::string move_corner(const FormulaCorner& corner, std::int64_t rows, std::int64_t columns) {
    const bool has_fixed_column = corner.text.starts_with('$');
    const bool has_fixed_row = corner.text.substr(1).contains('$');
    const auto column =
        static_cast<std::int64_t>(corner.cells.first_column) + (has_fixed_column ? 0 : columns);
    const auto row = static_cast<std::int64_t>(corner.cells.first_row) + (has_fixed_row ? 0 : rows);
    const bool is_whole_column = corner.cells.first_row != corner.cells.last_row;
    if (column < 0 || (row < 1 && !is_whole_column)) return "#REF!";
    return (has_fixed_column ? "$" : "") + write_column_letters(static_cast<std::size_t>(column)) +
           (has_fixed_row ? "$" : "") + (is_whole_column ? "" : std::to_string(row));
}

bool reads_only_other_rows(std::string_view formula, std::uint64_t row) {
    std::size_t cells = 0;
    for (const auto& corner : list_formula_corners(formula)) {
        if (corner.is_in_other_sheet) continue;
        if (corner.cells.last_row == row && !corner.spans_rows) return false;
        ++cells;
    }
    // `Table1[Fee]` is a whole column.
    const bool names_columns = !formula.starts_with("of:") && formula.contains("])");
    return !formula.contains('@') && !formula.contains("[#This Row]") &&
           (cells > 1 || names_columns);
}

/// `1000-SUM(C2:C4)` is no total, but a last instalment.
bool is_column_total(std::string_view formula, std::uint64_t row, std::uint64_t column) {
    take_prefix(formula, "of:=");
    take_prefix(formula, "+");
    const bool is_rounded = take_prefix(formula, "ROUND(");
    const bool is_subtotal = take_prefix(formula, "SUBTOTAL(");
    constexpr std::array kCalls{"SUM(", "AVERAGE(", "COUNT(", "COUNTA(", "MIN(", "MAX(", "MEDIAN("};
    const auto take_call = [&formula](const char* call) { return take_prefix(formula, call); };
    if (!is_subtotal && std::ranges::none_of(kCalls, take_call)) return false;
    if (is_subtotal) formula.remove_prefix(formula.find_first_of(",;") + 1);
    take_prefix(formula, " ");
    const auto argument = formula.substr(0, formula.find(')'));
    const auto rest = formula.substr(argument.size());
    if (is_rounded ? !rest.starts_with("),") && !rest.starts_with(");") : rest != ")") return false;
    const auto cells = parse_reference(argument);
    // The row of totals of a table in Excel has `SUBTOTAL(109,Table1[Fee])`.
    if (!cells)
        return is_subtotal && argument.ends_with(']') &&
               argument.find_first_of("#@:") == std::string_view::npos;
    return cells->sheet.empty() && cells->range.last_row < row &&
           cells->range.first_column == column && cells->range.last_column == column;
}

}  // namespace

std::optional<Reference> parse_reference(std::string_view text) {
    if (text.ends_with(']') && take_prefix(text, "[")) text.remove_suffix(1);
    const auto head = text.substr(0, text.find(':'));
    const auto first = parse_corner(head);
    const auto last = parse_corner(text.substr(text.find(':') + 1));
    if (!first || !last || std::ranges::count(text, ':') > 1) return std::nullopt;
    const auto end = head.find_last_of("!.");
    return Reference{unquote_sheet_name(head.substr(0, end == std::string_view::npos ? 0 : end)),
                     {first->first_row, last->last_row, first->first_column, last->last_column}};
}

std::string write_address(std::uint64_t row, std::uint64_t column) {
    return write_column_letters(column) + std::to_string(row);
}

std::string write_range(const CellRange& range) {
    if (range.last_row == kRowNumberMax)
        return write_address(range.first_row, range.first_column) + ':' +
               write_column_letters(range.last_column);
    const auto first = write_address(range.first_row, range.first_column);
    const auto last = write_address(range.last_row, range.last_column);
    return first == last ? first : first + ':' + last;
}

std::string move_formula(std::string_view formula, std::int64_t rows, std::int64_t columns) {
    std::string moved;
    const auto* rest = formula.begin();
    for (const auto& corner : list_formula_corners(formula)) {
        moved.append(rest, corner.text.begin()).append(move_corner(corner, rows, columns));
        rest = corner.text.end();
    }
    return moved.append(rest, formula.end());
}

CellOrigin classify_formula(std::string_view formula, CellType result, std::uint64_t row,
                            std::uint64_t column) {
    if (result == CellType::text && (formula.contains('!') || formula.contains("[$")))
        return CellOrigin::fetched;
    if (is_column_total(formula, row, column)) return CellOrigin::total;
    return reads_only_other_rows(formula, row) ? CellOrigin::summary : CellOrigin::formula;
}

}  // namespace sheets
