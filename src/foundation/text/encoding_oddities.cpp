// SPDX-License-Identifier: Apache-2.0
// The detectors of ICU and Mozilla compare frequencies with those of running text in one language.
// A table has a few names from many languages, and one byte may have to decide: F8 is the ø of
// Søren in Windows-1252 and the ř of Dvořák in Windows-1250.  So this file lists what names do not
// look like.  A wrong score changes only the order of the choices, and whether the user must
// choose.
#include "text/encoding_oddities.hpp"

#include <unicode/regex.h>
#include <unicode/ulocdata.h>
#include <unicode/uniset.h>
#include <unicode/uscript.h>
#include <array>
#include <memory>
#include <vector>

#include "text/strings_icu.hpp"

namespace text {

namespace {

struct Oddity {
    int points;  // for each match
    const char* pattern;
};

/// Abbreviations in the patterns.
constexpr std::array<std::array<const char*, 2>, 5> kOddityClasses{{
    {"<vowel>", "[aeiouyà-æè-ïò-öø-ýœāăąēėęěīįıőūůűųơư]"},
    {"<consonant>", "[b-df-hj-np-tv-xz]"},
    {"<accented>", R"([\p{Latin}--\p{ASCII}])"},
    {"<sign>", R"([[^\p{L}\p{M}\p{ASCII}][ƒˆˇ]])"},
    {"<other script>", R"([\p{L}--\p{Latin}--[µˆˇ]])"},
}};

constexpr std::array kOddities{
    // Signs where letters belong: £ukasz, Wa³êsa, Jos‚
    Oddity{6, R"([\p{Co}\p{Cn}\u2500-\u25a0¤¦¨¬¯¸ƒˆ˜ˇ˘˙˛˝])"},
    Oddity{5, R"((?![’‘´–—…·•×\u00a0\u00ad\u3000-\u30ff])<sign>(?<=\p{L}.)(?=\p{L}))"},
    Oddity{4, R"((?![’‘´–—…·•„“”‚«»‹›¿¡§©°€\u00a0\u3000-\u30ff])<sign>(?<!\p{L}.)(?=\p{L}))"},
    Oddity{4, R"((?![’‘´–—…“”«»‹›®™©°²³†€\u00a0\u3000-\u30ff])<sign>(?<=\p{L}.)(?!\p{L}))"},
    Oddity{2, R"([³”](?<=\p{L}{3}³)|[–—](?<=<vowel>.)(?=[aeo])|[ºª](?=\p{Ll})|[ºª](?<=\p{L}{4}))"},
    Oddity{2, R"(<sign>(?=<sign>)(?<![\u00a0…”“»€])(?!.\u00a0))"},
    Oddity{4, R"(°(?<![nN].)(?=\p{Ll})|[»›](?=<accented>(?!\p{L})))"},
    // UTF-8 in another encoding: Ã«
    Oddity{5, R"([ÂÃ][<sign>ŠŒŽšœžŸªºµ])"},
    // Capitals inside a word, scripts in one word, and words of accented letters: Èâàí
    Oddity{4, R"([\p{Lu}--\p{ASCII}](?<=\p{Ll}.)(?<!Ma?c.))"},
    Oddity{3, R"([\p{Ll}--\p{ASCII}--[ßµ]](?=\p{Lu})|[\p{Lu}--\p{ASCII}](?<=\p{Lu}.)(?=\p{Ll}))"},
    Oddity{5, R"(<other script>(?:(?<=\p{Latin}.)|(?=\p{Latin})))"},
    Oddity{3, R"(<accented>(?=<accented>{3}))"},
    Oddity{4, R"(<accented>(?<!\p{L}.)<accented>++(?!\p{L}))"},
    Oddity{4, R"(\p{M}(?<![\p{L}\p{M}].)|\p{M}(?<=<consonant>.))"},
    Oddity{1, R"([\u0300-\u036f\u0591-\u05c7\u064b-\u0652\uff61-\uff9f])"},

    // Western letters where Central European, Baltic or Turkish ones belong: Kovaè, Yýlmaz
    Oddity{2, R"((?i)è(?=<vowel>|k)|è(?<=[aeoáí].|[^gq]u.)|è(?<=i.)\b)"},
    Oddity{2, R"((?i)æ(?=[aiou])|æ(?<=[aeou].)|æ(?<=i.)\b|œ(?![urdbn])|œ(?<=<vowel>.)|ÿ)"},
    Oddity{2,
           R"((?i)ø(?<=[aeiouáéíý].)|ø(?=[aáéíou])|ì(?=\p{L})(?!nh)|ù(?=[<consonant>šž])(?!ng))"},
    Oddity{2, R"((?i)ò(?<=[aeuáéíì].)|ò(?=[eou])|ñ(?!<vowel>)|ê(?=[bdgkp]|cz)|ï(?<!<vowel>.))"},
    Oddity{2, R"((?i)ã(?![oeis]|\b)|õ(?<=<vowel><consonant>{1,3}.)(?!e)|[õû](?<=sz.)|û(?=cs))"},
    Oddity{2, R"((?i)ð(?<!(?:gu|fri|ei|\ba|da|au|vi|[rgfáéíóúýæö]).)|þ(?![óö]|or|r|ur))"},
    Oddity{2, R"((?i)ý(?=\p{L})(?!r)|ý(?<![nklrvtcdhsb].))"},
    Oddity{2,
           R"((?i)ã(?<=[cr].)\b|ç(?<=[lr].)(?=<consonant>)|š(?=[hr])|ø(?<=[bdpt].)(?=i[bck]|em))"},
    Oddity{2, R"((?i)[âîû](?=\p{L}+[^eo]s\b|s\b)|î(?=[bdgjrvz])|ë(?<=[gi]n.|[lr].|[iy]t.)\b)"},
    // The reverse: Sřren, Peńa, Joăo
    Oddity{2, R"((?i)[çðñþčćďđğķļľłńņňřśşšţťźżž](?<=[<consonant>--[lr]].)(?=<consonant>))"},
    Oddity{2, R"((?i)[ĺŕ]|ń(?=<vowel>)|ă(?=[eo])|ğ(?<!<vowel>.)|[ąęįųě](?<!\p{L}.))"},
    Oddity{2, R"((?i)č(?=(?:[lnrv]r?e|s)\b)|ę(?=s\b)|ň(?<=<consonant>.)\b|ő(?=es))"},
    Oddity{3, R"((?i)[ığş]\p{L}*?[áéíóú]|[áéíóú]\p{L}*?[ığş])"},

    // Cyrillic, Greek, Hebrew, Arabic and Thai, whose code pages use the same bytes
    Oddity{1, R"((?i)[ъщэцжфђѓєѕјљњћќўџґї])"},
    Oddity{2, R"((?i)[ъыь](?<![\p{L}--[аеиоуыэюя]].)|й(?<=[бвгджзклмнпрстфхцчшщ].))"},
    Oddity{2, R"((?i)[бвгджзклмнпрстфхцчшщ]{4}|[аеиоуыэюя]{3})"},
    Oddity{1, R"([а-яά-ώ](?<![\p{L} ].)|[А-ЯΑ-Ω](?<!\p{L}.)(?=\p{Lu}))"},
    Oddity{3, R"(ς(?=\p{L})|σ\b|[ΐΰϊϋ]|[άέήίόύώ]\p{L}*?[άέήίόύώ]|\b[Α-Ωα-ω][α-ω]{3,}+\b)"},
    Oddity{3, R"([\u05da\u05dd\u05df\u05e3\u05e5](?=\p{L})|[\u05db\u05de\u05e0\u05e6]\b)"},
    Oddity{3, R"([\u0629\u0649](?=\p{L})|[\u0621\u0624\u0626\u0629](?<!\p{L}.)|\u0640)"},
    Oddity{1, R"([\u0622\u0624\u0626\u062b\u0630\u0636\u0638\u063a\u0679-\u06d2])"},
    Oddity{3, R"([\u0e40-\u0e44](?![\u0e01-\u0e2e])|[\u0e31\u0e34-\u0e3a](?<![\u0e01-\u0e2e].))"},
    Oddity{2,
           R"([\u0e03\u0e05\u0e06\u0e0c\u0e0e\u0e0f\u0e11\u0e12\u0e24\u0e26\u0e2c\u0e2e\u0e2f])"},
    Oddity{3, R"([\u0e3a\u0e45\u0e46\u0e4d-\u0e5b]|[\u0e30\u0e32\u0e33](?<![\p{L}\p{M}].))"},
};

std::vector<std::unique_ptr<icu::RegexPattern>> compile_oddities() {
    std::vector<std::unique_ptr<icu::RegexPattern>> patterns;
    for (const auto& oddity : kOddities) {
        auto source = from_utf8(oddity.pattern);
        for (const auto& [name, members] : kOddityClasses)
            source.findAndReplace(from_utf8(name), from_utf8(members));
        patterns.emplace_back(call_icu(
            [&](UErrorCode* status) { return icu::RegexPattern::compile(source, 0, *status); }));
    }
    return patterns;
}

int count_rare_han(const icu::UnicodeString& text, const char* language) {
    const icu::LocalULocaleDataPointer locale{
        call_icu([&](UErrorCode* status) { return ulocdata_open(language, status); })};
    icu::UnicodeSet common;
    call_icu([&](UErrorCode* status) {
        return ulocdata_getExemplarSet(locale.getAlias(), common.toUSet(), 0, ULOCDATA_ES_STANDARD,
                                       status);
    });
    int count = 0;
    for (std::int32_t at = 0; at < text.length(); at = text.moveIndex32(at, 1)) {
        const auto c = text.char32At(at);
        if (uscript_hasScript(c, USCRIPT_HAN) != 0 && common.contains(c) == 0) ++count;
    }
    return count;
}

}  // namespace

int score_oddities(std::string_view utf8, const char* language) {
    static const auto patterns = compile_oddities();
    const auto text = from_utf8(utf8);
    int score = language == nullptr ? 0 : 2 * count_rare_han(text, language);
    for (std::size_t i = 0; i < patterns.size(); ++i) {
        const std::unique_ptr<icu::RegexMatcher> matcher{
            call_icu([&](UErrorCode* status) { return patterns[i]->matcher(text, *status); })};
        while (matcher->find() != 0) score += kOddities.at(i).points;
    }
    return score;
}

}  // namespace text
