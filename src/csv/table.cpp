// SPDX-License-Identifier: Apache-2.0
#include "csv/table.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "csv/encoding.hpp"

namespace csv {

namespace {

constexpr std::string_view kSeparators = ",;\t";
constexpr std::string_view kCellEnds = ",;\t\r\n";

/// Returns true if a cell could begin at this position, and would be a formula without its
/// leading apostrophes, quotes and spaces.
bool begins_formula(std::string_view cell, std::size_t at) {
    if (at > 0 && !kCellEnds.contains(cell[at - 1])) return false;
    const auto first = cell.find_first_not_of("'\" ", at);
    return first < cell.size() && std::string_view{"=+-@"}.contains(cell[first]);
}

std::string escape_formulas(const std::string& cell) {
    if (cell.starts_with('-') && cell.find_first_not_of("0123456789", 1) == std::string::npos)
        return cell;
    std::string escaped;
    for (std::size_t at = 0; at < cell.size(); ++at) {
        if (begins_formula(cell, at)) escaped += '\'';
        escaped += cell[at];
    }
    return escaped;
}

std::string quote_if_needed(const std::string& cell) {
    if (cell.find_first_of(kCellEnds) == std::string::npos && !cell.contains('"') &&
        !cell.starts_with(' ') && !cell.ends_with(' '))
        return cell;
    std::string quoted{'"'};
    for (const char c : cell) quoted.append(c == '"' ? 2 : 1, c);
    return quoted + '"';
}

/// Returns the separator that the header has most often outside of quotes.
char find_separator(std::string_view text) {
    std::map<char, int> counts;
    bool is_quoted = false;
    for (auto at = text.find_first_not_of(" \r\n"); at < text.size(); ++at) {
        if (text[at] == '"') is_quoted = !is_quoted;
        if (is_quoted) continue;
        if (text[at] == '\r' || text[at] == '\n') break;
        ++counts[text[at]];
    }
    return *std::ranges::max_element(kSeparators, {}, [&counts](char c) { return counts[c]; });
}

class RowReader {
  public:
    explicit RowReader(std::string_view text) : rest_{text}, separator_{find_separator(text)} {
        // Excel takes the separator from such a line, and does not show the line.
        if (skip(std::string{"sep="} + separator_) && !skip_line_end()) rest_ = text;
    }
    [[nodiscard]] char separator() const { return separator_; }
    [[nodiscard]] bool is_at_end() const { return rest_.empty(); }

    std::expected<Row, std::string> read_row() {
        Row row{++number_, {}};
        for (std::size_t column = 0;; ++column) {
            const auto cell = read_cell();
            if (!cell) return fail("has a quote that is never closed. Remove it, or close it.");
            if (!cell->empty()) {
                if (column >= kColumnsMax)
                    return fail("has more than " + std::to_string(kColumnsMax) +
                                " columns. Remove those that you do not need.");
                row.cells.resize(column);
                row.cells.push_back(unescape_formulas(*cell));
            }
            if (skip_line_end()) return row;
            if (!skip({&separator_, 1}))
                return fail(
                    "has text after a closing quote. Inside quotes, write each quote twice.");
        }
    }

  private:
    [[nodiscard]] std::unexpected<std::string> fail(const std::string& what) const {
        return std::unexpected{"Row " + std::to_string(number_) + ' ' + what};
    }
    bool skip(std::string_view text) {
        if (!rest_.starts_with(text)) return false;
        rest_.remove_prefix(text.size());
        return true;
    }
    bool skip_line_end() { return is_at_end() || skip("\r\n") || skip("\n") || skip("\r"); }
    std::string_view read_until(std::string_view ends) {
        const auto text = rest_.substr(0, rest_.find_first_of(ends));
        rest_.remove_prefix(text.size());
        return text;
    }
    std::optional<std::string> read_cell() {
        while (skip(" ")) continue;
        if (skip("\"")) return read_quoted_cell();
        const auto text = read_until(std::string{separator_, '\r', '\n'});
        return std::string{text.substr(0, text.find_last_not_of(' ') + 1)};
    }
    std::optional<std::string> read_quoted_cell() {
        std::string cell{read_until("\"")};
        while (skip("\"\"")) (cell += '"') += read_until("\"");
        if (!skip("\"")) return std::nullopt;
        while (skip(" ")) continue;
        return cell;
    }

    std::string_view rest_;
    char separator_;
    int number_ = 0;
};

std::unexpected<std::string> refuse_size(std::size_t limit, const char* unit) {
    return std::unexpected{"The file has more than " + std::to_string(limit) + ' ' + unit +
                           ". Split it into several files."};
}

}  // namespace

std::string unescape_formulas(std::string_view cell) {
    std::string plain;
    for (std::size_t at = 0; at < cell.size(); ++at)
        if (cell[at] != '\'' || !begins_formula(cell, at)) plain += cell[at];
    return plain;
}

std::expected<Table, std::string> read_table(std::string_view bytes) {
    if (bytes.size() > kFileBytesMax) return refuse_size(kFileBytesMax >> 20, "MiB");
    const auto text = decode(bytes);
    if (!text) return std::unexpected{text.error()};
    RowReader reader{text->utf8};
    Table table{text->encoding, reader.separator(), {}, {}};
    while (!reader.is_at_end()) {
        auto row = reader.read_row();
        if (!row) return std::unexpected{row.error()};
        if (table.header.empty())
            table.header = std::move(row->cells);
        else if (!row->cells.empty())
            table.rows.push_back(std::move(*row));
        if (table.rows.size() > kRowsMax) return refuse_size(kRowsMax, "rows");
    }
    if (table.header.empty())
        return std::unexpected{"The file is empty. Its first row must name the columns."};
    return table;
}

std::string write_row(const std::vector<std::string>& cells, char separator) {
    std::string line;
    for (const auto& cell : cells) line += quote_if_needed(escape_formulas(cell)) + separator;
    if (!line.empty()) line.pop_back();
    return line + '\n';
}

}  // namespace csv
