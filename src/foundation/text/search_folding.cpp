// SPDX-License-Identifier: Apache-2.0
#include "text/search_folding.hpp"

#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/uscript.h>
#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "text/normal_form.hpp"
#include "text/strings_icu.hpp"

namespace text {

namespace {

using FoldedLetter = std::pair<char32_t, std::string_view>;

/// Small letters that Unicode does not describe as another letter with a mark, sorted.
constexpr auto kFoldedLetters = std::to_array<FoldedLetter>({
    {U'ß', "ss"},
    {U'æ', "ae"},
    {U'ð', "d"},
    {U'ø', "o"},
    {U'þ', "th"},
    {U'đ', "d"},
    {U'ħ', "h"},
    {U'ı', "i"},
    {U'ł', "l"},
    {U'ŋ', "n"},
    {U'œ', "oe"},
    {U'ŧ', "t"},
    {U'ƙ', "k"},
    {U'ƴ', "y"},
    {U'ǝ', "e"},
    {U'ɓ', "b"},
    {U'ɔ', "o"},
    {U'ɖ', "d"},
    {U'ɗ', "d"},
    {U'ə', "e"},
    {U'ɛ', "e"},
    // The final forms of Hebrew, and the ligatures of Yiddish.
    {0x5da, "\u05db"},
    {0x5dd, "\u05de"},
    {0x5df, "\u05e0"},
    {0x5e3, "\u05e4"},
    {0x5e5, "\u05e6"},
    {0x5f0, "\u05d5\u05d5"},
    {0x5f1, "\u05d5\u05d9"},
    {0x5f2, "\u05d9\u05d9"},
    // Arabic, Persian and Urdu keyboards have different forms of alef, heh, kaf and yeh.
    {0x629, "\u0647"},
    {0x649, "\u064a"},
    {0x671, "\u0627"},
    {0x6a9, "\u0643"},
    {0x6c1, "\u0647"},
    {0x6c3, "\u0647"},
    {0x6cc, "\u064a"},
    {0x6d5, "\u0647"},
    // Bengali and Malayalam letters that are also typed as a consonant, a virama and a joiner.
    {0x9ce, "\u09a4\u09cd"},
    {0xd7a, "\u0d23\u0d4d"},
    {0xd7b, "\u0d28\u0d4d"},
    {0xd7c, "\u0d30\u0d4d"},
    {0xd7d, "\u0d32\u0d4d"},
    {0xd7e, "\u0d33\u0d4d"},
    {0xd7f, "\u0d15\u0d4d"},
});
static_assert(std::ranges::is_sorted(kFoldedLetters));

constexpr UChar32 kTatweel = 0x640;
constexpr UChar32 kZeroWidthSpace = 0x200b;
constexpr UChar32 kZeroWidthNonJoiner = 0x200c;
constexpr UChar32 kDiaeresis = 0x308;

UScriptCode script_of(UChar32 c) {
    return call_icu([c](UErrorCode* status) { return uscript_getScript(c, status); });
}

bool is_unspaced_letter(UChar32 c) {
    constexpr std::array kScripts{USCRIPT_HAN,    USCRIPT_HIRAGANA, USCRIPT_KATAKANA,
                                  USCRIPT_HANGUL, USCRIPT_BOPOMOFO, USCRIPT_THAI,
                                  USCRIPT_LAO,    USCRIPT_KHMER,    USCRIPT_MYANMAR};
    return c >= u'ก' && (c == u'ー' || c == u'〆' || std::ranges::contains(kScripts, script_of(c)));
}

bool is_apostrophe(UChar32 c) {
    // With the okina, the signs of transliterations, the dot of Catalan, geresh and gershayim.
    return std::u32string_view{U"'`´‘’‛′ʹʻʼʽʾʿꞌ·\u05f3\u05f4"}.contains(static_cast<char32_t>(c));
}

bool has_category(UChar32 c, std::uint32_t mask) { return (U_GET_GC_MASK(c) & mask) != 0; }

/// Characters that ICU does not know yet count as letters.
bool is_word_character(UChar32 c) {
    return has_category(c, U_GC_L_MASK | U_GC_M_MASK | U_GC_N_MASK | U_GC_CO_MASK | U_GC_CN_MASK);
}

const icu::Normalizer2& composer() {
    static const auto* const instance =
        call_icu([](UErrorCode* status) { return icu::Normalizer2::getNFKCInstance(*status); });
    return *instance;
}

/// Whether the mark makes another letter or syllable of the small letter before it.
bool is_essential_mark(UChar32 letter, UChar32 mark) {
    constexpr std::uint8_t kNuktaClass = 7;
    const auto script = script_of(letter);
    if (script == USCRIPT_CYRILLIC) {  // `й` and `ї` are letters, but people write `е` for `ё`
        const auto composed = composer().composePair(letter, mark);
        return composed > 0 && composed != u'ё' && composed != u'ѐ' && composed != u'ѝ';
    }
    constexpr std::array kWithOptionalMarks{USCRIPT_COMMON, USCRIPT_LATIN,  USCRIPT_GREEK,
                                            USCRIPT_ARABIC, USCRIPT_HEBREW, USCRIPT_SYRIAC};
    if (std::ranges::contains(kWithOptionalMarks, script)) return false;
    const bool is_accent = ublock_getCode(mark) == UBLOCK_COMBINING_DIACRITICAL_MARKS;
    return !is_accent && (u_getCombiningClass(mark) != kNuktaClass || script == USCRIPT_MYANMAR);
}

class SearchFolder {
  public:
    void add_ascii(char c) {
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) {
            begin_letter(c, false);
            folded_ += c;
        } else if (c == '\'' || c == '`' || (c == '"' && script_of(letter_) == USCRIPT_HEBREW)) {
            separate(kFoldedApostrophe);
        } else {
            separate(c == '-' || (c == ' ' && is_unspaced_) ? kFoldedHyphen : ' ');
        }
    }

    void add(UChar32 c) {
        if (c == u'゛' || c == u'゜') return add_mark(c - 2);  // as the combining marks
        icu::UnicodeString parts;
        // A symbol stays a separator: `Java™` is not `JavaTM`.
        if (c < 0x80 || composer().getDecomposition(c, parts) == 0 ||
            (parts.length() > 1 && !is_word_character(c)))
            return add_decomposed(c);
        for (std::int32_t at = 0; at < parts.length(); at = parts.moveIndex32(at, 1))
            add_decomposed(parts.char32At(at));
    }

    [[nodiscard]] const std::string& folded() const { return folded_; }

  private:
    void add_decomposed(UChar32 c) {
        if (c < 0x80) return add_ascii(static_cast<char>(c));
        // In Persian, the non-joiner stands between the parts of a name.
        if (is_apostrophe(c) || c == kZeroWidthSpace ||
            (c == kZeroWidthNonJoiner && script_of(letter_) == USCRIPT_ARABIC))
            return separate(kFoldedApostrophe);
        if (c == kTatweel || u_hasBinaryProperty(c, UCHAR_DEFAULT_IGNORABLE_CODE_POINT) != 0)
            return;
        if (has_category(c, U_GC_M_MASK)) return add_mark(c);
        if (u_isdigit(c) != 0) return add_ascii(static_cast<char>('0' + u_charDigitValue(c)));
        if (is_word_character(c)) return add_letter(u_foldCase(c, U_FOLD_CASE_DEFAULT));
        separate(has_category(c, U_GC_PD_MASK) || c == u'・' ? kFoldedHyphen : ' ');
    }

    void add_letter(UChar32 c) {
        if (c >= u'ァ' && c <= u'ヶ') c -= u'ァ' - u'ぁ';  // katakana as hiragana
        begin_letter(c, is_unspaced_letter(c));
        const auto letter = static_cast<char32_t>(c);
        const auto* rule =
            std::ranges::lower_bound(kFoldedLetters, letter, {}, &FoldedLetter::first);
        if (rule != kFoldedLetters.end() && rule->first == letter)
            folded_ += rule->second;
        else
            icu::UnicodeString{c}.toUTF8String(folded_);
    }

    void add_mark(UChar32 mark) {
        if (letter_ == 0 || separator_ != 0) return;
        if (mark == kDiaeresis && (letter_ == 'a' || letter_ == 'o' || letter_ == 'u'))
            folded_ += kFoldedUmlaut;
        else if (is_essential_mark(letter_, mark))
            icu::UnicodeString{mark}.toUTF8String(folded_);
    }

    /// Of several separators, the strongest counts.
    void separate(char separator) {
        if (separator_ != ' ' && (separator_ == 0 || separator != kFoldedApostrophe))
            separator_ = separator;
    }

    void begin_letter(UChar32 c, bool is_unspaced) {
        const auto is_digit = [](UChar32 other) { return other >= '0' && other <= '9'; };
        const bool joins_numbers = separator_ == kFoldedHyphen && is_digit(c) && is_digit(letter_);
        if (is_unspaced != is_unspaced_ || joins_numbers) separator_ = ' ';
        if (separator_ != 0 && !folded_.empty()) folded_ += separator_;
        separator_ = 0;
        letter_ = c;
        is_unspaced_ = is_unspaced;
    }

    std::string folded_;
    UChar32 letter_ = 0;  // the last letter or digit
    bool is_unspaced_ = false;
    char separator_ = 0;  // it is written before the next letter
};

}  // namespace

std::string fold_for_search(std::string_view utf8) {
    SearchFolder folder;
    for (; !utf8.empty() && static_cast<unsigned char>(utf8.front()) < 0x80; utf8.remove_prefix(1))
        folder.add_ascii(utf8.front());
    if (utf8.empty()) return folder.folded();
    const auto rest = from_utf8(utf8);
    for (std::int32_t at = 0; at < rest.length(); at = rest.moveIndex32(at, 1))
        folder.add(rest.char32At(at));
    return to_nfc(folder.folded());
}

bool is_unspaced(std::string_view word) {
    return !word.empty() && static_cast<unsigned char>(word.front()) >= 0xe0 &&
           is_unspaced_letter(from_utf8(word.substr(0, 4)).char32At(0));
}

}  // namespace text
