// SPDX-License-Identifier: Apache-2.0
#include "text/spellings.hpp"

#include <unicode/dtfmtsym.h>
#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <set>
#include <span>

#include "text/strings_icu.hpp"

namespace text {

namespace {

// Chinese, Japanese, Korean and Vietnamese give their months numbers.
constexpr std::array kMonthLanguages{
    "en", "de", "de_AT", "fr", "es", "pt", "it", "nl", "ca", "ro", "sv",    "da", "nb",
    "fi", "is", "et",    "lv", "lt", "pl", "cs", "sk", "sl", "hr", "sr",    "bs", "hu",
    "sq", "el", "tr",    "ru", "uk", "be", "bg", "mk", "kk", "ka", "hy",    "az", "he",
    "ar", "fa", "ur",    "hi", "bn", "mr", "ta", "te", "th", "id", "ar_SY", "ms", "sw"};
static_assert(kMonthLanguages.size() <= 64);

bool has_only_ascii(std::string_view text) {
    return std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; });
}

/// Calls `map` for each code point of a normal form.  It returns 0 to remove one.
std::string map_code_points(const icu::Normalizer2* (*form)(UErrorCode&), std::string_view utf8,
                            UChar32 (*map)(UChar32)) {
    const auto* normaliser = call_icu([form](UErrorCode* status) { return form(*status); });
    const auto normal = call_icu(
        [&](UErrorCode* status) { return normaliser->normalize(from_utf8(utf8), *status); });
    icu::UnicodeString mapped;
    for (std::int32_t at = 0; at < normal.length(); at = normal.moveIndex32(at, 1))
        if (const auto c = map(normal.char32At(at)); c != 0) mapped.append(c);
    return to_utf8(mapped);
}

UChar32 fold_name_character(UChar32 c) {
    const bool is_kept = u_isalnum(c) != 0 || u_hasBinaryProperty(c, UCHAR_ALPHABETIC) != 0;
    if (c == U'ı') return 'i';  // its capital is I
    return is_kept ? u_foldCase(c, U_FOLD_CASE_DEFAULT) : 0;
}

UChar32 to_ascii_numeral(UChar32 c) {
    if (u_isdigit(c) != 0) return '0' + u_charDigitValue(c);
    if (u_isUWhiteSpace(c) != 0) return ' ';
    if (u_hasBinaryProperty(c, UCHAR_DASH) != 0) return '-';
    if (u_hasBinaryProperty(c, UCHAR_DEFAULT_IGNORABLE_CODE_POINT) != 0) return 0;
    if (c == U'٫') return '.';
    if (c == U'،') return ',';
    return c == U'’' || c == U'٬' ? '\'' : c;  // these only separate thousands
}

struct CalendarNames {
    using Languages = std::array<std::uint64_t, 12>;  // by month
    std::map<std::string, Languages> months;
    std::set<std::string> weekdays;

    CalendarNames() {
        for (std::size_t language = 0; language < kMonthLanguages.size(); ++language) add(language);
        months["mrz"][2] = months["marz"][2];  // German Excel
    }
    void add(std::size_t language) {
        using Symbols = icu::DateFormatSymbols;
        const auto symbols = call_icu([language](UErrorCode* status) {
            return std::make_unique<Symbols>(icu::Locale{kMonthLanguages[language]}, *status);
        });
        for (const auto context : {Symbols::FORMAT, Symbols::STANDALONE})
            for (const auto width : {Symbols::WIDE, Symbols::ABBREVIATED}) {
                std::int32_t count = 0;
                const auto* names = symbols->getMonths(count, context, width);
                const std::span month_names{names, static_cast<std::size_t>(std::min(count, 12))};
                for (std::size_t month = 0; const auto& name : month_names)
                    months[fold_name(to_utf8(name))][month++] |= std::uint64_t{1} << language;
                names = symbols->getWeekdays(count, context, width);
                for (const auto& name : std::span{names, static_cast<std::size_t>(count)})
                    weekdays.insert(fold_name(to_utf8(name)));
            }
    }
};

const CalendarNames& load_calendar_names() {
    static const CalendarNames names;
    return names;
}

}  // namespace

std::string fold_name(std::string_view utf8) {
    if (!has_only_ascii(utf8))
        return map_code_points(icu::Normalizer2::getNFKDInstance, utf8, fold_name_character);
    std::string folded;
    for (const char c : utf8) {
        if (c >= 'A' && c <= 'Z') folded += static_cast<char>(c - 'A' + 'a');
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) folded += c;
    }
    return folded;
}

std::string to_ascii_numerals(std::string_view utf8) {
    if (has_only_ascii(utf8)) return std::string{utf8};
    // NFKC would make 102 of 10², so only the full-width forms of ASCII are replaced.
    return map_code_points(icu::Normalizer2::getNFCInstance, utf8, [](UChar32 c) {
        return c >= u'！' && c <= u'～' ? c - 0xfee0 : to_ascii_numeral(c);
    });
}

std::vector<MonthMeaning> find_months(const std::string& folded) {
    const auto& months = load_calendar_names().months;
    CalendarNames::Languages languages{};
    if (const auto exact = months.find(folded); exact != months.end()) {
        languages = exact->second;
    } else if (from_utf8(folded).length() >= 3) {  // programs cut names in their own ways
        for (auto name = months.lower_bound(folded);
             name != months.end() && name->first.starts_with(folded); ++name)
            for (std::size_t month = 0; month < 12; ++month)
                languages[month] |= name->second[month];
    }
    std::vector<MonthMeaning> meanings;
    for (std::size_t month = 0; month < 12; ++month)
        if (languages[month] != 0)
            meanings.push_back({static_cast<int>(month) + 1, languages[month]});
    return meanings;
}

bool is_weekday(const std::string& folded) {
    return load_calendar_names().weekdays.contains(folded);
}

}  // namespace text
