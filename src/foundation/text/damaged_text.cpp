// SPDX-License-Identifier: Apache-2.0
#include "text/damaged_text.hpp"

#include <unicode/uchar.h>
#include <unicode/utf8.h>
#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "text/spellings.hpp"
#include "text/strings_icu.hpp"

namespace text {

namespace {

/// Returns the characters of the bytes from 0x80, for the encodings in which programs misread
/// UTF-8.
const std::vector<icu::UnicodeString>& list_upper_halves() {
    static const auto halves = [] {
        std::string bytes;
        for (int byte = 0x80; byte <= 0xff; ++byte) bytes += static_cast<char>(byte);
        std::vector<icu::UnicodeString> result;
        for (const char* name : {"windows-1252", "ISO-8859-1", "windows-1250", "windows-1251",
                                 "macintosh", "ibm-850", "ibm-437"})
            result.emplace_back(bytes.data(), 0x80, name);
        return result;
    }();
    return halves;
}

/// Returns true if the bytes of the text in an encoding are UTF-8, and hardly so by chance.
bool hides_utf8(const icu::UnicodeString& text, const icu::UnicodeString& upper_half) {
    std::vector<std::uint8_t> bytes;
    bool has_latin = false;
    for (std::int32_t at = 0; at < text.length(); ++at) {
        const char16_t c = text[at];
        const auto byte = c < 0x80 ? c : 0x80 + upper_half.indexOf(c);
        if (c >= 0x80 && byte < 0x80) return false;
        has_latin = has_latin || (c < 0x80 && u_isalpha(c) != 0);
        bytes.push_back(static_cast<std::uint8_t>(byte));
    }
    const auto* data = bytes.data();
    const auto size = static_cast<std::int32_t>(bytes.size());
    bool is_likely = false;
    UChar32 previous = 0;
    for (std::int32_t at = 0; at < size;) {
        UChar32 c = 0;
        U8_NEXT(data, at, size, c);  // NOLINT(bugprone-*): a macro of ICU
        if (c < 0) return false;
        const bool suits_latin = c < 0x180 || (c >= 0x218 && c <= 0x21b) || c >= 0x1e00;
        is_likely = is_likely || (c >= 0x80 && (previous >= 0x80 || (has_latin && suits_latin)));
        previous = c;
    }
    return is_likely;
}

/// Returns true for what Windows-1252 makes of the letters of other encodings.
bool has_misread_letters(const icu::UnicodeString& text) {
    constexpr std::u16string_view kNeverInWords = u"£¤¥¦§¨©¬¯±³¶¸¹¼½¾‰”„†‡˜";
    int accented = 0;  // letters in a row
    for (std::int32_t at = 0; at < text.length(); ++at) {
        const char16_t c = text[at];
        const char16_t next = text[at + 1];  // U+FFFF outside the text
        accented = c >= u'À' && c <= u'ÿ' ? accented + 1 : 0;
        const bool is_in_word =
            u_islower(next) != 0 && (u_isalpha(text[at - 1]) != 0 || c == u'£' || c == u'¯');
        if (accented == 5 || (c >= 0x80 && c < 0xa0) || (is_in_word && kNeverInWords.contains(c)) ||
            (c == u'Ã' && next > 0xa0 && next < 0xbb))
            return true;
        if (accented == 4 && u_isalpha(next) == 0 && u_isalpha(text[at - 4]) == 0) return true;
    }
    return false;
}

bool begins_like_question(std::string_view utf8) {
    constexpr std::array kWords{"what", "why",  "who",    "how",      "when", "where", "which",
                                "is",   "are",  "does",   "should",   "was",  "warum", "wer",
                                "wie",  "wozu", "welche", "pourquoi", "que",  "quoi",  "comment"};
    const auto first = fold_name(utf8.substr(0, utf8.find_first_of(" ?'")));
    return utf8.contains("¿") || (utf8.contains(' ') && std::ranges::contains(kWords, first));
}

}  // namespace

bool looks_garbled(std::string_view utf8) {
    if (std::ranges::all_of(utf8, [](unsigned char c) { return c < 0x80; })) return false;
    const auto text = from_utf8(utf8);
    return has_misread_letters(text) ||
           std::ranges::any_of(list_upper_halves(),
                               [&text](const auto& half) { return hides_utf8(text, half); });
}

bool may_have_lost_letter(std::string_view utf8, bool is_prose) {
    if (utf8.contains("\ufffd") || utf8.contains("ï¿½")) return true;
    if (!utf8.contains('?')) return false;
    if (utf8.starts_with('?') || (!is_prose && !begins_like_question(utf8))) return true;
    const auto text = from_utf8(utf8);
    for (auto at = text.indexOf(u'?'); at >= 0; at = text.indexOf(u'?', at + 1))
        if (u_isalpha(text[at + 1]) != 0 || (text[at + 1] == u'?' && text[at - 1] == u' '))
            return true;
    return false;
}

}  // namespace text
