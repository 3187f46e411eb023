// SPDX-License-Identifier: Apache-2.0
#include "csv/encoding.hpp"

#include <optional>

#include "base/json.hpp"

namespace csv {

namespace {

void append_utf8(std::string& text, char32_t code) {
    const int following = (code >= 0x80) + (code >= 0x800) + (code >= 0x10000);
    const char32_t mark = following == 0 ? 0 : 0xFF80U >> following;
    text += static_cast<char>(mark | code >> (6 * following));
    for (int i = following - 1; i >= 0; --i)
        text += static_cast<char>(0x80 | (code >> (6 * i) & 0x3F));
}

std::optional<Text> decode_utf16(std::string_view bytes, bool is_big_endian) {
    if (bytes.size() % 2 != 0) return std::nullopt;
    Text text{{}, "UTF-16"};
    char32_t high = 0;  // a surrogate that waits for its second half
    for (std::size_t at = 0; at < bytes.size(); at += 2) {
        const char32_t first = static_cast<unsigned char>(bytes[at]);
        const char32_t second = static_cast<unsigned char>(bytes[at + 1]);
        const char32_t unit = is_big_endian ? first << 8 | second : second << 8 | first;
        if (((unit & 0xFC00) == 0xDC00) != (high != 0)) return std::nullopt;
        const auto code = high == 0 ? unit : 0x10000 + ((high & 0x3FF) << 10 | (unit & 0x3FF));
        high = (unit & 0xFC00) == 0xD800 ? unit : 0;
        if (high == 0) append_utf8(text.utf8, code);
    }
    if (high != 0) return std::nullopt;
    return text;
}

std::optional<Text> decode_windows_1252(std::string_view bytes) {
    // The other bytes are their own code points.  A question mark is a byte without a meaning.
    constexpr std::u32string_view kFrom0x80 = U"€?‚ƒ„…†‡ˆ‰Š‹Œ?Ž??‘’“”•–—˜™š›œ?žŸ";
    Text text{{}, "Windows-1252"};
    for (const char byte : bytes) {
        char32_t code = static_cast<unsigned char>(byte);
        if (code >= 0x80 && code < 0xA0) {
            code = kFrom0x80[code - 0x80];
            if (code == '?') return std::nullopt;
        }
        append_utf8(text.utf8, code);
    }
    return text;
}

std::optional<Text> recognise(std::string_view bytes) {
    if (bytes.starts_with("\xFF\xFE")) return decode_utf16(bytes.substr(2), false);
    if (bytes.starts_with("\xFE\xFF")) return decode_utf16(bytes.substr(2), true);
    // Without a byte order mark, the zero byte of the first letter shows the order.
    if (const auto zero = bytes.find('\0'); zero < 2) return decode_utf16(bytes, zero == 0);
    const bool has_mark = bytes.starts_with("\xEF\xBB\xBF");
    if (base::is_utf8(bytes)) return Text{std::string{bytes.substr(has_mark ? 3 : 0)}, "UTF-8"};
    return has_mark ? std::nullopt : decode_windows_1252(bytes);
}

}  // namespace

std::expected<Text, std::string> decode(std::string_view bytes) {
    auto text = recognise(bytes);
    if (text && !text->utf8.contains('\0')) return std::move(*text);
    return std::unexpected{"This is not a text in UTF-8, UTF-16 or Windows-1252. Save it in your "
                           "spreadsheet program as \"CSV UTF-8\"."};
}

}  // namespace csv
