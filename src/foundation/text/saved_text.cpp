// SPDX-License-Identifier: Apache-2.0
#include "text/saved_text.hpp"

#include <algorithm>
#include <array>
#include <cstdint>

namespace text {

namespace {

using namespace std::string_view_literals;

/// An invalid byte is read as this number plus the byte, and written as the same byte.
constexpr char32_t kInvalidByte = 0x110000;
constexpr std::size_t kCharacterBytesMax = 4;

struct CodeUnit {
    std::size_t bytes = 1;
    bool is_big_endian = false;
};

CodeUnit detect_code_unit(std::string_view bytes) {
    if (bytes.starts_with("\xff\xfe\0\0"sv)) return {4, false};
    if (bytes.starts_with("\0\0\xfe\xff"sv)) return {4, true};
    if (bytes.starts_with("\xff\xfe")) return {2, false};
    if (bytes.starts_with("\xfe\xff")) return {2, true};
    if (bytes.size() < 2) return {};
    if (bytes[0] != 0 && bytes[1] == 0) return {bytes.substr(2, 2) == "\0\0"sv ? 4U : 2U, false};
    if (bytes[0] == 0 && bytes[1] != 0) return {2, true};
    if (bytes.size() >= 4 && bytes.starts_with("\0\0\0"sv) && bytes[3] != 0) return {4, true};
    return {};
}

char32_t peek_unit(std::string_view bytes, CodeUnit unit) {
    char32_t value = 0;
    for (std::size_t i = 0; i < unit.bytes; ++i)
        value = (value << 8U) |
                static_cast<unsigned char>(bytes[unit.is_big_endian ? i : unit.bytes - 1 - i]);
    return value;
}

char32_t take_utf8_character(std::string_view& bytes) {
    constexpr std::array<char32_t, 5> kLowest{0, 0, 0x80, 0x800, 0x10000};
    const char32_t first = static_cast<unsigned char>(bytes.front());
    bytes.remove_prefix(1);
    if (first < 0x80) return first;
    const std::size_t size = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
    if (first < 0xc0 || first > 0xf4 || bytes.size() < size - 1) return kInvalidByte + first;
    char32_t point = first & (0x7fU >> size);
    for (const char c : bytes.substr(0, size - 1)) {
        const auto byte = static_cast<unsigned char>(c);
        if ((byte & 0xc0U) != 0x80U) return kInvalidByte + first;
        point = (point << 6U) | (byte & 0x3fU);
    }
    if (point < kLowest.at(size) || point >= kInvalidByte) return kInvalidByte + first;
    bytes.remove_prefix(size - 1);
    return point;
}

/// Removes the first character from bytes that are not empty.
char32_t take_character(std::string_view& bytes, CodeUnit unit = {}) {
    constexpr char32_t kBroken = kInvalidByte + 0xff;
    if (unit.bytes == 1) return take_utf8_character(bytes);
    if (bytes.size() < unit.bytes) {
        const bool is_line_end = bytes == "\n";  // a Unix tool has appended it
        bytes = {};
        return is_line_end ? U'\n' : kBroken;
    }
    const char32_t point = peek_unit(bytes, unit);
    bytes.remove_prefix(unit.bytes);
    if (point < 0xd800 || point > 0xdfff) return point < kInvalidByte ? point : kBroken;
    if (unit.bytes != 2 || point > 0xdbff || bytes.size() < 2) return kBroken;
    const char32_t low = peek_unit(bytes, unit);
    if (low < 0xdc00 || low > 0xdfff) return kBroken;
    bytes.remove_prefix(2);
    return 0x10000 + ((point - 0xd800) << 10U) + (low - 0xdc00);
}

void append_character(std::string& utf8, char32_t point) {
    if (point < 0x80 || point >= kInvalidByte) return utf8.push_back(static_cast<char>(point));
    const unsigned following = point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
    utf8.push_back(static_cast<char>((0xff80U >> following) | (point >> (6 * following))));
    for (unsigned i = following; i-- > 0;)
        utf8.push_back(static_cast<char>(0x80U | ((point >> (6 * i)) & 0x3fU)));
}

/// Returns an empty text that holds the decoded bytes without another allocation.  It is never so
/// short that it would be on the stack, where nothing wipes it.
std::string reserve_decoded(std::string_view bytes) {
    std::string utf8;
    utf8.reserve(bytes.size() + (is_wide_text(bytes) ? bytes.size() / 2 : 0) + sizeof(std::string));
    return utf8;
}

/// Calls `use` for each character, with LF for each line end.  Leaves out marks at the start, and
/// the Control-Z with which DOS ends a file.
void for_each_saved_character(std::string_view bytes, const auto& use) {
    const auto unit = detect_code_unit(bytes);
    bool is_start = true;
    for (char32_t before = 0; !bytes.empty();) {
        const char32_t point = take_character(bytes, unit);
        is_start = is_start && point == 0xfeff;
        if (!is_start && (point != '\n' || before != '\r') && (point != 0x1a || !bytes.empty()))
            use(point == '\r' ? U'\n' : point);
        before = point;
    }
}

bool has_no_width(char32_t c) {
    return c == '\n' || c == '\r' || c == 0xad || (c >= 0x200b && c <= 0x200f) ||
           (c >= 0x202a && c <= 0x202e) || (c >= 0x2060 && c <= 0x2069) || c == 0xfeff;
}

/// The invalid byte is the non-breaking space of the Windows code pages.
bool is_any_space(char32_t c) {
    return c == ' ' || c == '\t' || c == '\f' || c == 0x85 || c == 0xa0 ||
           (c >= 0x2000 && c <= 0x200a) || c == 0x2028 || c == 0x2029 || c == 0x202f ||
           c == 0x205f || c == 0x3000 || c == kInvalidByte + 0xa0;
}

bool is_any_blank(char32_t c) { return has_no_width(c) || is_any_space(c); }

bool is_around_token(char32_t c) { return U"\"'`<()[].,;:!?*«»‹›‘’‚“”„。「」"sv.contains(c); }

std::string_view trim_characters(std::string_view utf8, bool (*is_trimmed)(char32_t)) {
    const char* begin = nullptr;
    const char* end = nullptr;
    while (!utf8.empty()) {
        const char* const at = utf8.data();
        if (is_trimmed(take_character(utf8))) continue;
        if (begin == nullptr) begin = at;
        end = utf8.data();
    }
    return {begin, end};
}

void append_to_token(std::string& token, char32_t c) {
    if (is_any_blank(c) || c == '>' || (token.empty() && is_around_token(c))) return;
    if (c == 0x2014) token += '-';  // word processors make this dash of two hyphens
    append_character(token, (c >= 0x2010 && c <= 0x2014) || c == 0x2212 ? U'-' : c);
}

/// Follows a source character by character, to know which ones are in a string or a comment.
class CodeTracker {
  public:
    explicit CodeTracker(Syntax syntax) : syntax_{syntax} {}

    /// Removes a character or a delimiter from the text.  Returns true if it is code.
    bool take(std::string_view& utf8) {
        const bool is_code = closer_.empty() && !open(utf8);
        if (is_code)
            take_character(utf8);
        else if (!is_opened_)
            continue_inside(utf8);
        is_opened_ = false;
        return is_code;
    }

  private:
    bool open(std::string_view& utf8) {
        const bool is_toml = syntax_ == Syntax::toml;
        for (const auto opener : {R"(""")"sv, "'''"sv, "'"sv, "#"sv, "//"sv, "\""sv}) {
            const bool applies =
                opener == "\"" || (opener == "//" ? syntax_ == Syntax::contract : is_toml);
            if (!applies || !utf8.starts_with(opener)) continue;
            closer_ = opener == "#" || opener == "//" ? "\n" : opener;
            utf8.remove_prefix(opener.size());
            return is_opened_ = true;
        }
        return false;
    }

    void continue_inside(std::string_view& utf8) {
        const bool spans_lines = closer_.size() > 1;
        // In `""""`, the first quote belongs to the string.
        const bool closes =
            utf8.starts_with(closer_) && !(spans_lines && utf8.substr(1).starts_with(closer_));
        if (closes || (!spans_lines && utf8.starts_with('\n'))) {
            utf8.remove_prefix(closer_.size());
            closer_ = {};
        } else if (take_character(utf8) == '\\' && closer_.starts_with('"') && !utf8.empty()) {
            take_character(utf8);
        }
    }

    Syntax syntax_;
    std::string_view closer_;  // ends the current string or comment; empty in code
    bool is_opened_ = false;
};

/// Replaces the `>` of a quoted mail by spaces.  The first line shows how many each line has.
void blank_quote_marks(std::string& utf8) {
    const auto start =
        std::string_view{utf8}.substr(std::min(utf8.find_first_not_of(" \n"), utf8.size()));
    const auto depth = std::ranges::count(start.substr(0, start.find_first_not_of("> ")), '>');
    auto left = depth;
    for (char& c : utf8) {
        if (c == '>' && left > 0) {
            c = ' ';
            --left;
        } else if (c != ' ') {
            left = c == '\n' ? depth : 0;
        }
    }
}

/// Replaces the lines of a Markdown code block's fence by spaces.
void blank_code_fence(std::string& utf8) {
    const auto inner = trim_characters(utf8, is_any_blank);
    if (!inner.starts_with("```") || !inner.ends_with("\n```")) return;
    const auto begin = static_cast<std::size_t>(inner.data() - utf8.data());
    const auto first_line = inner.find('\n');
    utf8.replace(begin + inner.size() - 3, 3, 3, ' ');
    utf8.replace(begin, first_line, first_line, ' ');
}

/// Shortens a text without leaving the rest in its buffer.
void cut_text(std::string& utf8, std::size_t size) {
    std::ranges::fill(utf8.begin() + static_cast<std::ptrdiff_t>(size), utf8.end(), '\0');
    utf8.resize(size);
}

void cut_token_end(std::string& token) {
    cut_text(token, trim_characters(token, is_around_token).size());
}

}  // namespace

bool is_wide_text(std::string_view bytes) { return detect_code_unit(bytes).bytes > 1; }

std::string decode_saved_text(std::string_view bytes) {
    auto utf8 = reserve_decoded(bytes);
    for_each_saved_character(bytes, [&](char32_t c) { append_character(utf8, c); });
    return utf8;
}

std::string_view trim_zero_width(std::string_view utf8) {
    return trim_characters(utf8, has_no_width);
}

std::string_view trim_blanks(std::string_view utf8) { return trim_characters(utf8, is_any_blank); }

std::string decode_source(std::string_view bytes, Syntax syntax) {
    auto utf8 = decode_saved_text(bytes);
    blank_quote_marks(utf8);
    blank_code_fence(utf8);
    CodeTracker tracker{syntax};
    std::size_t size = 0;  // of the result, which overwrites what has been read
    for (std::string_view rest = utf8; !rest.empty();) {
        auto taken = rest;
        const bool is_code = tracker.take(rest);
        taken.remove_suffix(rest.size());
        if (auto copy = taken; is_code && taken != "\n" && taken != "\t") {
            const char32_t c = take_character(copy);
            if (is_any_blank(c)) taken = is_any_space(c) ? " " : "";
        }
        for (const char c : taken) utf8[size++] = c;
    }
    cut_text(utf8, size);
    return utf8;
}

std::size_t count_in_code(std::string_view utf8, Syntax syntax, char wanted) {
    std::size_t count = 0;
    for (CodeTracker tracker{syntax}; !utf8.empty();) {
        const bool is_wanted = utf8.starts_with(wanted);
        if (tracker.take(utf8) && is_wanted) ++count;
    }
    return count;
}

std::string unwrap_token(std::string_view bytes) {
    auto token = reserve_decoded(bytes);
    for_each_saved_character(bytes, [&](char32_t c) { append_to_token(token, c); });
    cut_token_end(token);
    return token;
}

std::string unwrap_link(std::string_view bytes) {
    const auto wrapped = unwrap_token(bytes);
    std::string link;
    for (const char c : wrapped) {
        link += c;
        for (const auto escape :
             {"&amp;"sv, "&AMP;"sv, "&#38;"sv, "&#038;"sv, "&#x26;"sv, R"(\u0026)"sv, R"(\&)"sv})
            if (link.ends_with(escape))
                link.replace(link.size() - escape.size(), escape.size(), "&");
    }
    for (const auto entity : {"&gt"sv, "&quot"sv})  // its semicolon counted as punctuation
        if (link.ends_with(entity)) link.resize(link.size() - entity.size());
    return link;
}

std::string unwrap_pem(std::string_view bytes) {
    auto lines = reserve_decoded(bytes);
    for_each_saved_character(bytes, [&](char32_t c) {
        const bool is_line_start = lines.empty() || lines.ends_with('\n');
        if (c != '\n' && (is_line_start ? is_any_blank(c) || c == '>' : has_no_width(c))) return;
        if (c == '\n' && is_line_start) {
            // PEM has one empty line, after headers such as `DEK-Info: …`, and allows no other.
            const auto before = std::string_view{lines}.substr(0, lines.size() - 1);
            if (!before.substr(before.rfind('\n') + 1).starts_with("DEK-Info:")) return;
        }
        append_character(lines, is_any_space(c) ? U' ' : c);
    });
    return lines;
}

std::string TokenLines::add(std::string_view piece) {
    constexpr auto kHeaderStart = "eyJhbGciOiJSUzI1NiI"sv;  // {"alg":"RS256"
    first_bytes_ += piece.substr(0, kCharacterBytesMax - first_bytes_.size());
    undecoded_ += piece;
    const auto unit = detect_code_unit(first_bytes_);
    std::string lines;
    std::string_view rest = undecoded_;
    while (rest.size() >= (piece.empty() ? 1 : kCharacterBytesMax)) {
        const char32_t c = take_character(rest, unit);
        if (c == 0x1a) continue;
        const auto before = token_.size();
        append_to_token(token_, c);
        has_line_end_ = c == '\n' || c == '\r' || (has_line_end_ && token_.size() == before);
        if (c == '.' && !token_.empty()) ++dots_;
        if (dots_ < 2 || c != 'I' || !token_.ends_with(kHeaderStart)) continue;
        lines.append(token_, 0, token_.size() - kHeaderStart.size()).push_back('\n');
        token_ = kHeaderStart;
        dots_ = 0;
    }
    undecoded_.erase(0, undecoded_.size() - rest.size());
    if (!piece.empty()) return lines;
    cut_token_end(token_);
    return lines + token_ + (has_line_end_ && !token_.empty() ? "\n" : "");
}

}  // namespace text
