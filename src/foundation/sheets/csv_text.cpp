// SPDX-License-Identifier: Apache-2.0
#include "sheets/csv_text.hpp"

#include <algorithm>
#include <array>

#include "base/json.hpp"
#include "csv/table.hpp"
#include "sheets/refusals.hpp"
#include "text/encoding.hpp"

namespace sheets {

namespace {

[[noreturn]] void refuse_encoding(const std::string& encoding) {
    throw Refusal{"encoding", "This is not a text in " + encoding +
                                  ". Save it in your spreadsheet program as .xlsx or as "
                                  "\"CSV UTF-8\"."};
}

void refuse_zero_bytes(std::string_view text) {
    const auto zero = text.find('\0');
    if (zero == std::string_view::npos) return;
    const auto line = std::ranges::count(text.substr(0, zero), '\n') + 1;
    refuse_format("not a workbook, and not a text: line " + std::to_string(line) +
                  " has a zero byte (NUL)");
}

/// Returns the form of UTF-16 or UTF-32 that the bytes have, or an empty name.
std::string_view find_wide_encoding(std::string_view bytes) {
    using namespace std::string_view_literals;
    if (bytes.starts_with("\0\0"sv)) return "UTF-32BE";
    if (bytes.size() >= 4 && bytes.substr(2, 2) == "\0\0"sv) return "UTF-32LE";
    if (bytes.starts_with("\xFF\xFE")) return "UTF-16LE";
    if (bytes.starts_with("\xFE\xFF")) return "UTF-16BE";
    // Without a byte order mark, the zero bytes of ASCII show the order.  A table in any script
    // has at least its separators and line breaks in ASCII.
    std::array<int, 2> zeros{};
    const auto head = bytes.substr(0, 4096);
    for (std::size_t at = 0; at < head.size(); ++at) zeros.at(at % 2) += head[at] == 0 ? 1 : 0;
    const bool is_wide = head.find('\0') < 2 || head.contains("\n\0"sv) || head.contains("\0\n"sv);
    if (!is_wide || zeros[0] == zeros[1]) return {};
    return zeros[0] > zeros[1] ? "UTF-16BE" : "UTF-16LE";
}

std::string decode_as(std::string_view bytes, std::string_view encoding, Sheet& sheet) {
    auto utf8 = text::decode(bytes, encoding);
    if (!utf8) refuse_encoding(std::string{encoding});
    sheet.encoding = encoding;
    return std::move(*utf8);
}

std::string decode_by_guess(std::string_view bytes, bool has_mark, Sheet& sheet) {
    auto guess = text::guess_encoding(bytes);
    if (guess.candidates.empty()) refuse_encoding("any known encoding");
    for (auto& [name, description, examples] : guess.candidates)
        sheet.encodings.push_back({std::move(name), std::move(description), std::move(examples)});
    sheet.encoding = sheet.encodings.front().name;
    sheet.encoding_certainty =
        guess.is_western && !has_mark ? Certainty::western : Certainty::guess;
    return std::move(guess.utf8);
}

std::string decode_with_mark(std::string_view bytes, const std::string& chosen, Sheet& sheet) {
    if (const auto wide = find_wide_encoding(bytes); !wide.empty()) {
        auto utf8 = decode_as(bytes, wide, sheet);
        sheet.encoding = wide.substr(0, wide.size() - 2);  // without the order of the bytes
        return utf8;
    }
    refuse_zero_bytes(bytes);
    const bool has_mark = bytes.starts_with(csv::kByteOrderMark);
    if (has_mark) bytes.remove_prefix(csv::kByteOrderMark.size());
    if (bytes.ends_with('\x1a')) bytes.remove_suffix(1);  // DOS ends a file with it
    if ((chosen.empty() || has_mark) && base::is_utf8(bytes)) {
        sheet.encoding = "UTF-8";
        return std::string{bytes};
    }
    return chosen.empty() ? decode_by_guess(bytes, has_mark, sheet)
                          : decode_as(bytes, chosen, sheet);
}

}  // namespace

std::string decode_csv(std::string_view bytes, const std::string& chosen, Sheet& sheet) {
    if (!chosen.empty() && !text::is_known_encoding(chosen))
        throw Refusal{"encoding", "The chosen encoding is unknown. Use a name such as UTF-8, "
                                  "Windows-1250, CP850 or Shift_JIS."};
    auto utf8 = decode_with_mark(bytes, chosen, sheet);
    refuse_zero_bytes(utf8);
    if (utf8.starts_with(csv::kByteOrderMark)) utf8.erase(0, csv::kByteOrderMark.size());
    return utf8;
}

}  // namespace sheets
