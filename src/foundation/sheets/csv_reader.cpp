// SPDX-License-Identifier: Apache-2.0
#include "sheets/csv_reader.hpp"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>
#include <vector>

#include "csv/table.hpp"
#include "sheets/csv_text.hpp"
#include "sheets/refusals.hpp"

namespace sheets {

namespace {

constexpr std::string_view kCsvSeparators = ",;\t|";
constexpr std::size_t kSampledRowsMax = 200;

using SeparatorCounts = std::array<int, kCsvSeparators.size()>;

/// Counts the separators outside quotes in each of the first rows that are not blank.
std::vector<SeparatorCounts> count_separators(std::string_view text) {
    std::vector<SeparatorCounts> rows;
    bool is_in_row = false;
    bool may_open_quote = true;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char c = text[at];
        if (c == ' ') continue;
        if (c == '\r' || c == '\n') {
            if (rows.size() == kSampledRowsMax) break;
            is_in_row = false;
            may_open_quote = true;
            continue;
        }
        if (!is_in_row) rows.emplace_back();
        is_in_row = true;
        if (c == '"' && may_open_quote) {  // a doubled quote closes and opens
            at = std::min(text.find('"', at + 1), text.size());
            continue;
        }
        const auto index = kCsvSeparators.find(c);
        may_open_quote = index != std::string_view::npos;
        if (may_open_quote) ++rows.back().at(index);
    }
    return rows;
}

/// Prefers a separator that every row has, and among those the most frequent one of the first row.
/// If there is none, the file has titles or notes, and the longest block of rows decides.
char find_csv_separator(std::string_view text) {
    const auto rows = count_separators(text);
    const auto rank = [&rows](char separator) {
        const auto index = kCsvSeparators.find(separator);
        const int in_first_row = rows.empty() ? 0 : rows.front().at(index);
        std::tuple best{false, std::size_t{0}, in_first_row, false};
        std::size_t begin = 0;
        for (std::size_t end = 1; end <= rows.size(); ++end) {
            if (rows[end - 1].at(index) == 0) begin = end;
            if (end - begin == rows.size()) return std::tuple{true, end, in_first_row, false};
            if (end - begin < 2) continue;
            // Titles can form a block too, but not the last one, and usually with commas.
            const auto length = end - begin + (end == rows.size() ? 2 : 0);
            best = std::max(best, {false, length, rows[begin].at(index), separator != ','});
        }
        return best;
    };
    return *std::ranges::max_element(kCsvSeparators, {}, rank);
}

/// Removes a first line such as `sep=;`, which Excel obeys and does not show.  Returns its
/// separator, or 0.
char take_separator_line(std::string_view& text) {
    const auto end = std::min(text.find_first_of("\r\n"), text.size());
    auto line = text.substr(0, end);
    if (line.starts_with('"')) line.remove_prefix(1);
    if (line.size() < 5 || (!line.starts_with("sep=") && !line.starts_with("SEP="))) return 0;
    const char separator = line[4];
    if (line.find_first_not_of(std::string{separator, '"', ' '}, 5) != std::string_view::npos)
        return 0;
    text.remove_prefix(std::min(text.size(), end + (text.substr(end, 2) == "\r\n" ? 2 : 1)));
    return separator;
}

void refuse_markup(std::string_view text) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
    std::string head{text.substr(0, 20)};
    for (char& c : head) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    for (const auto* start : {"<!doctype", "<html", "<table", "<meta", "<head", "<body", "<style",
                              "<div", "<!--", "mime-version:"})
        if (head.starts_with(start)) refuse_format("a web page (HTML), whatever its name says");
    if (head.starts_with("<?xml")) refuse_format("an XML file");
    if (head.starts_with("{\\rtf")) refuse_format("a text document (RTF)");
}

class CsvRowReader {
  public:
    CsvRowReader(std::string_view text, char separator) : rest_{text}, separator_{separator} {}

    void read_rows(Sheet& sheet) {
        auto& rows = sheet.rows;
        while (!rest_.empty()) {
            ++number_;
            skip(csv::kByteOrderMark);  // joined files have one before each header
            std::size_t column = 0;
            bool has_space = false;
            bool was_quoted = false;
            do {
                const auto text =
                    rest_.substr(std::min(rest_.find_first_not_of(' '), rest_.size()));
                const bool is_quoted = text.starts_with('"');
                const bool is_first_space =
                    column > 0 && text.size() < rest_.size() && !std::exchange(has_space, true);
                if (is_first_space && column > 1 && !is_quoted && !was_quoted)
                    sheet.spaced_cells.emplace_back(number_, column);
                if (is_first_space && column == 1) sheet.has_spaced_rows = true;
                was_quoted = is_quoted;
                read_cell();
                rows.add_cell(number_, column++, {cell_, cell_});
            } while (skip({&separator_, 1}));
            if (!skip("\r\n") && !skip("\n")) skip("\r");
            rows.end_row(number_, column, false);
        }
    }

  private:
    [[noreturn]] void refuse_quotes(const char* what) const {
        throw Refusal{"quotes", "Row " + std::to_string(number_) + ' ' + what};
    }
    bool skip(std::string_view text) {
        if (!rest_.starts_with(text)) return false;
        rest_.remove_prefix(text.size());
        return true;
    }
    std::string_view take(std::size_t size) {
        const auto text = rest_.substr(0, size);
        rest_.remove_prefix(text.size());
        return text;
    }
    /// Reads up to the end of the cell, and drops the spaces there.
    std::string_view read_unquoted() {
        std::size_t size = 0;
        for (const char c : rest_) {
            if (c == separator_ || c == '\n' || c == '\r') break;
            ++size;
        }
        const auto text = take(size);
        return text.substr(0, text.find_last_not_of(' ') + 1);
    }
    void read_quoted() {
        const auto start = rest_;
        cell_.clear();
        while (skip("\"")) {
            if (rest_.size() + 1 < start.size()) cell_ += '"';
            cell_ += take(rest_.find('"'));
            if (!skip("\""))
                refuse_quotes("has a quote that is never closed. Remove it, or close it.");
        }
        const auto after = read_unquoted();
        if (after.empty()) return;
        // In `"Bob" Smith`, the quotes are part of the text.  With more quotes, separators or line
        // breaks, the end of the cell is uncertain.
        if (after.contains('"') ||
            cell_.find_first_of(std::string{separator_, '"', '\r', '\n'}) != std::string::npos)
            refuse_quotes("has text after a closing quote. Inside quotes, write each quote twice.");
        rest_ = start;
        cell_ = read_unquoted();
    }
    void read_cell() {
        while (separator_ != ' ' && skip(" ")) continue;
        if (rest_.starts_with('"'))
            read_quoted();
        else
            cell_ = read_unquoted();
        // Programs write ="007" so that Excel keeps the zeros.
        if (cell_.starts_with("=\"") && cell_.find('"', 2) == cell_.size() - 1)
            cell_ = cell_.substr(2, cell_.size() - 3);
        else if (cell_.contains('\''))
            cell_ = csv::unescape_formulas(cell_);
    }

    std::string_view rest_;
    char separator_;
    int number_ = 0;
    std::string cell_;
};

}  // namespace

Sheet read_csv(std::string_view bytes, const ReadOptions& options) {
    Sheet sheet;
    const auto utf8 = decode_csv(bytes, options.encoding, sheet);
    std::string_view text = utf8;
    refuse_markup(text);
    const char named = take_separator_line(text);
    sheet.separator = options.separator != 0 ? options.separator
                      : named != 0           ? named
                                             : find_csv_separator(text);
    if (static_cast<unsigned char>(sheet.separator) >= 0x80 ||
        std::string_view{"\"\r\n"}.contains(sheet.separator))
        refuse_format("a text whose separator is a quote, a line break or not ASCII");
    CsvRowReader{text, sheet.separator}.read_rows(sheet);
    return sheet;
}

}  // namespace sheets
