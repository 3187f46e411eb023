// SPDX-License-Identifier: Apache-2.0
#include "text/encoding.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sstream>

#include "text/strings_icu.hpp"

namespace text {
namespace {

using testing::ElementsAre;

std::string encode(std::string_view utf8, const char* encoding) {
    const auto text = from_utf8(utf8);
    std::string bytes(utf8.size() * 2, '\0');
    const auto size = text.extract(0, text.length(), bytes.data(),
                                   static_cast<std::uint32_t>(bytes.size()), encoding);
    bytes.resize(static_cast<std::size_t>(size));
    return bytes;
}

std::vector<std::string> split_names(std::string_view names) {
    std::vector<std::string> each;
    std::istringstream stream{std::string{names}};
    for (std::string name; std::getline(stream, name, ',');) each.push_back(name);
    return each;
}

TEST(Encoding, takes_each_western_name_alone_and_all_together_for_windows_1252) {
    const std::string names =
        "Zoë Müller,José Peña,François Lefèvre,Hélène Noël,Søren Kjær,Åsa Öberg,João Gonçalves,"
        "Inês Simões,Niccolò Forlì,Jürgen Weiß,Björn Jääskeläinen,Þórður Guðmundsson,Seán Ó Néill,"
        "Siobhán O’Brien,D´Angelo,Anaïs Benoît,Jérôme Lebœuf,MÜLLER,JOSÉ MUÑOZ,ÉMILE,Ángel Ibáñez,"
        "Mª Núñez,Tõnu Pärn,Škoda,Žiga,Bjørn Høiland,Mercè Pujol,Conceição,Günther Größ,Özil,"
        "Küçük,Prêt à porter,Maths – Part 2,“Bob”,„Anna“,«Léa»,120 €,£5,20 °C,12 m²,Nº 5,1º ano,"
        "§ "
        "3,Wait…,Acme®,Brontë,Châtelet,Tânia,Ivã,Ann\u00a0Lee,René,Sigríður,Guðný,Agnès,Ærø,McÉwan,"
        "STRAßE,5 µm,½ day";
    auto cases = split_names(names);
    cases.push_back(names);
    for (const auto& name : cases) {
        const auto guess = guess_encoding(encode("S1," + name + ",Physics\n", "windows-1252"));
        EXPECT_TRUE(guess.is_western) << name << " as " << guess.utf8;
        EXPECT_EQ(guess.utf8, "S1," + name + ",Physics\n");
    }
}

struct Names {
    const char* encoding;
    const char* names;
};

constexpr std::array kOtherNames{
    Names{"windows-1250", "Łukasz Wałęsa,Michał Nowak,Kamiński,Dąbrowski,Wiśniewski,Jędrzej"},
    Names{"windows-1250", "Jiří Dvořák,Šimon Čech,Zdeněk,Růžička,Kučera,Vaňková"},
    Names{"windows-1250",
          "Ivan Petrović,Ana Kovač,Božič,Ionică,Đorđe,Erdős Pál,Szűcs,Mădălina,Ştefan"},
    Names{"windows-1251", "Иван Петров,Физика,Олена Шевченко,Ян,Мария"},
    Names{"windows-1253", "Γιώργος Παπαδόπουλος,Μαρία,Φυσική"},
    Names{"windows-1254", "Şahin,Yılmaz,Erdoğan,Ayşe Çelik,İbrahim"},
    Names{"windows-1255", "דוד כהן,שרה לוי,אברהם"},
    Names{"windows-1256", "محمد علي,فاطمة الزهراء,أحمد"},
    Names{"windows-1257", "Jānis Bērziņš,Žydrūnas Šimkevičius,Kęstutis Gražulis"},
    Names{"windows-874", "สมชาย ใจดี,สุดา แสงทอง"},
    Names{"cp850", "Zoë Möller,José Peña,Müller,André,Søren"},
    Names{"cp852", "Łukasz Wałęsa,Jiří Dvořák"},
    Names{"cp866", "Иван Петров,Физика"},
    Names{"macintosh", "Zoë Müller,José Peña,Björn,François"},
    Names{"ISO-8859-2", "Wiśniewski Dąbrowski,Šimon Růžička"},
    Names{"KOI8-R", "Иван Петров,Физика"},
    Names{"Shift_JIS", "山田太郎,佐藤 花子,タナカ"},
    Names{"EUC-JP", "山田太郎,さくら,佐藤花子"},
    Names{"GBK", "张伟,王秀英,物理学"},
    Names{"Big5", "陳大文,林美玲,物理學"},
    Names{"EUC-KR", "김민준,이서연,물리학"},
};

TEST(Encoding, takes_no_name_in_another_encoding_for_western) {
    for (const auto& [encoding, names] : kOtherNames)
        for (const auto& name : split_names(names))
            EXPECT_FALSE(guess_encoding(encode("S1," + name + "\n", encoding)).is_western)
                << name << " in " << encoding;
}

TEST(Encoding, proposes_the_right_one_first_for_a_few_names) {
    for (const auto& [encoding, names] : kOtherNames) {
        const auto bytes = encode(names, encoding);
        const auto guess = guess_encoding(bytes);
        EXPECT_EQ(guess.utf8, names) << encoding;
        EXPECT_EQ(decode(bytes, guess.candidates.at(0).name), guess.utf8);
    }
}

TEST(Encoding, notices_one_polish_name_after_many_german_ones) {
    std::string text;
    for (int i = 0; i < 5000; ++i) text += "Jürgen Müller " + std::to_string(i) + '\n';
    const auto guess = guess_encoding(encode(text + "Wałęsa\n", "windows-1250"));
    EXPECT_EQ(guess.candidates.at(0).name, "Windows-1250");
    EXPECT_THAT(guess.candidates.at(0).examples, testing::Contains("Wałęsa"));
}

TEST(Encoding, shows_the_same_cells_in_each_candidate) {
    const auto guess = guess_encoding("S1;S\xF8ren;x\nS2;Pe\xF1o;y\n");
    EXPECT_THAT(guess.candidates.at(0).examples, ElementsAre("Søren", "Peño"));
    const auto other =
        std::ranges::find(guess.candidates, "Windows-1250", &EncodingCandidate::name);
    ASSERT_NE(other, guess.candidates.end());
    EXPECT_THAT(other->examples, ElementsAre("Sřren", "Peńo"));
}

TEST(Encoding, offers_windows_1252_even_for_odd_text) {
    const std::string signs = "€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ";
    const auto guess = guess_encoding(encode(signs, "windows-1252"));
    const auto western =
        std::ranges::find(guess.candidates, "Windows-1252", &EncodingCandidate::name);
    ASSERT_NE(western, guess.candidates.end());
    EXPECT_THAT(western->examples, ElementsAre(signs));
}

TEST(Encoding, reads_a_mixture_with_utf_8_but_calls_it_a_guess) {
    const auto western = guess_encoding("Zoë Müller\nJos\xE9,Peña\n");
    EXPECT_EQ(western.candidates.at(0).name, "UTF-8+Windows-1252");
    EXPECT_EQ(western.utf8, "Zoë Müller\nJosé,Peña\n");
    EXPECT_FALSE(western.is_western);
    EXPECT_EQ(guess_encoding("Мария\n" + encode("Иван Петров", "windows-1251")).utf8,
              "Мария\nИван Петров");
}

TEST(Encoding, refuses_unknown_names_and_bytes_without_a_meaning) {
    for (const auto* name : {"", "Klingon", "../x", "UTF-8+", "ISO_2022,locale=ja"})
        EXPECT_FALSE(is_known_encoding(name)) << name;
    for (const auto* name : {"cp1250", "latin1", "utf8", "utf-8+cp1252", "Mac Roman", "shift-jis"})
        EXPECT_TRUE(is_known_encoding(name)) << name;
    EXPECT_FALSE(decode("M\x81ller", "Windows-1252"));
    EXPECT_FALSE(decode("Zo\xEB", "UTF-8"));
    EXPECT_FALSE(decode("a\x8E", "Shift_JIS"));
}

}  // namespace
}  // namespace text
