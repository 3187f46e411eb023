// SPDX-License-Identifier: Apache-2.0
#include "text/search.hpp"

#include <gtest/gtest.h>
#include <algorithm>

#include "text/collation.hpp"

namespace text {

namespace {

/// Follows the description in search.hpp.
bool finds(std::string_view search, std::string_view text) {
    std::string words;
    append_search_words(text, words);
    words += list_fragments(words);
    const auto has_start = [&](const std::string& start) { return words.contains(' ' + start); };
    const auto has_word = [&](const std::string& word) {
        return is_unspaced(word) ? std::ranges::all_of(cover_with_fragments(word), has_start)
                                 : has_start(word);
    };
    const auto terms = parse_search(search);
    return !terms.empty() && std::ranges::all_of(terms, [&](const SearchTerm& term) {
        return std::ranges::any_of(
            term, [&](const auto& spelling) { return std::ranges::all_of(spelling, has_word); });
    });
}

using Pairs = std::initializer_list<std::pair<const char*, const char*>>;

TEST(Search, finds_either_spelling_by_the_other) {
    for (const auto& [one, other] : Pairs{
             {"Zoë Ünal-Øster, ŁUKASZ", "zoe unal oster lukasz"},
             {"Nguyễn Đặng Zoe\u0308", "nguyen dang zoe"},
             {"Weiß STRAẞE", "WEISS strasse"},
             {"Işık İpek", "ISIK ipek"},
             {"Þór Ærø Əli", "thor aero eli"},
             {"ＡＢＣ１２ ﬁn", "abc12 fin"},
             {"Schmi\u00addt\u200e", "schmidt"},
             {"O'Brien", "OBrien"},
             {"O’Brien-Smith", "O´Brien Smith"},
             {"O'Brien-Smith", "OBrien Smith"},
             {"Hawaiʻi Col·legi", "hawaii collegi"},
             {"Jean\u2011Luc", "JeanLuc"},
             {"CAL-2", "cal2"},
             {"Java™ №5", "java 5"},
             {"Пётр Ива\u0301н", "ПЕТР иван"},
             {"Андрей", "АНДРЕИ\u0306"},
             {"Марʼяна", "Мар'яна"},
             {"Νίκος Ἀθηνᾷ Ζαΐμης", "ΝΙΚΟΣ αθηνα ζαιμησ"},
             {"مُحَمَّد", "محـــمد"},
             {"أحمد إيمان آمنة", "احمد ايمان امنه"},
             {"علی کریم", "على كريم"},
             {"علی\u200cرضا", "علیرضا"},
             {"ﻣﺤﻤﺪ ١٢۳", "محمد 123"},
             {"שָׁלוֹם", "שלום"},
             {"ג׳ורג׳ צה״ל", "ג'ורג' צה\"ל"},
             {"\u095bाकिर", "जाकिर"},
             {"लक्\u200dष्मी", "लक्ष्मी"},
             {"கொடி", "க\u0bc6\u0bbeடி"},
             {"രാമൻ", "രാമന്\u200d"},
             {"ｶﾞｸｾｲ", "がくせい"},
             {"か゛く", "ガク"},
             {"山田　太郎", "山田太郎"},
             {"ジョン・スミス", "ジョンスミス"},
             {"葛\U000e0100城", "葛城"},
             {"김 민수", "\u1100\u1175\u11b7민수"},
         }) {
        EXPECT_TRUE(finds(one, other)) << one << " must find " << other;
        EXPECT_TRUE(finds(other, one)) << other << " must find " << one;
    }
}

TEST(Search, finds_beginnings_of_words_and_parts_of_unspaced_text) {
    for (const auto& [search, text] : Pairs{
             {"mueller", "Mu\u0308ller"},
             {"brien", "O'Brien"},
             {"luc", "Jean-Luc"},
             {"02 2004", "2004-02-29"},
             {"ΚΩΣ", "Κώστας"},
             {"رضا", "علی\u200cرضا"},
             {"גוריון", "בן־גוריון"},
             {"शर्", "राम शर्मा"},
             {"太郎", "山田太郎"},
             {"明", "王小明"},
             {"野家", "𠮷野家"},
             {"ター", "コンピューター"},
             {"민수", "김민수"},
             {"ใจดี", "สมชายใจดี"},
             {"abc 研究", "東京ABC研究所"},
             {"大学大学院情報理工学系", "東京大学大学院情報理工学系研究科"},
             {"a b c d e f g h missing", "a b c d e f g h"},
         })
        EXPECT_TRUE(finds(search, text)) << search << " must find " << text;
}

TEST(Search, tells_different_letters_apart) {
    for (const auto& [search, text] : Pairs{
             {"राम", "मीरा"},  {"राम", "रमा"},
             {"कुमार", "कमर"},  {"রাম", "রিমা"},
             {"கலா", "கால"},   {"ปู", "ปี"},
             {"ข้าว", "ขาว"},   {"мой", "мои"},
             {"мои", "мой"},   {"Ї", "Іван"},
             {"かき", "かぎ"}, {"ハン", "パン"},
             {"バン", "パン"}, {"기", "김민수"},
             {"郎太", "太郎"}, {"rien", "O'Brien"},
             {"12", "1-2"},    {"حمد", "محمد"},
             {"\u0301", "é"},  {"大学大学院情報理工学部", "東京大学大学院情報理工学系研究科"},
         })
        EXPECT_FALSE(finds(search, text)) << search << " must not find " << text;
}

TEST(Search, leaves_no_character_of_a_query_language) {
    EXPECT_EQ(parse_search("\"a\"* OR (b:^\xff"),
              (std::vector<SearchTerm>{{{"a"}}, {{"or"}}, {{"b"}}}));
}

TEST(Collation, sorts_by_letters_then_by_accents_and_numbers_by_value) {
    const std::vector<std::string> texts{
        "",     "9",   "10",  "Ärger", "Azur", "CAL-2", "cal-3", "CAL-10", "Łódź",
        "Lund", "Zoe", "Zoë", "Άννα",  "Βάσω", "Антон", "Іван",  "Яна",    "\ufdfa\ufdfa"};
    for (std::size_t i = 1; i < texts.size(); ++i)
        EXPECT_LT(collation_key(texts[i - 1]), collation_key(texts[i])) << texts[i];
}

}  // namespace

}  // namespace text
