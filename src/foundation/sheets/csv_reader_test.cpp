// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "csv/table.hpp"
#include "sheets/sheet_fixture.hpp"

namespace sheets {
namespace {

using namespace std::string_literals;
using testing::HasSubstr;
using testing::StartsWith;

TEST(CsvReader, keeps_the_numbers_of_rows_and_their_empty_cells) {
    EXPECT_EQ(describe("\nid,name\n\n,\n1,Berg, Anna,\n,a\n2"),
              "2:id|name 5:1|Berg|Anna| 6:|a 7:2");
    EXPECT_EQ(describe("id,name\r1,a\r\r2,b\r"), "1:id|name 2:1|a 4:2|b");
    EXPECT_EQ(describe(" id , name\r\n 1 , \" a \" \r\n\x1a"), "1:id|name 2:1| a ");
    EXPECT_EQ(describe("id\n1\n\ufeff\"id\"\n2"), "1:id 2:1 3:id 4:2");
}

TEST(CsvReader, finds_the_separator) {
    const std::vector<std::pair<const char*, char>> cases{
        {"id\n007", ','},
        {"id\na;b", ','},
        {"id;name", ';'},
        {"id\tname\n1\ta,b", '\t'},
        {"id|name\n1|a", '|'},
        {"id;name\n1;a, b, c, d\n2;e, f, g, h", ';'},
        {"id;\"a,b,c\"\n1;x", ';'},
        {"id,name\n1,\"a;b\nc;d\ne;f\"", ','},
        {"id,name,city\n1,a;b\n2,c;d", ','},
        {"Students, winter term\n\nid;name\n1;Berg, Anna", ';'},
        {"Office, room 2\nStudents, 2026\nid;name;city\n1;Berg, Anna;Ulm", ';'},
        {"Students; winter term\nid,name\n1,a", ','},
        {"Students, winter term;;\nid;name;city\n1;Berg, Anna;Ulm", ';'},
        {"Students\nid\tname\n1\ta\n2\tb\nTotal: 2, all new", '\t'},
        {"Students\nid;address\n1;a, b, c\n2;d, e, f\n3;g, h, i", ';'},
    };
    for (const auto& [text, separator] : cases)
        EXPECT_EQ(read_sheet(text).value().separator, separator) << text;
    EXPECT_EQ(describe("a,b,c;d", {.separator = ';'}), "1:a,b,c|d");
}

TEST(CsvReader, obeys_a_line_that_names_the_separator) {
    EXPECT_EQ(describe("sep=;\r\nid;a,b,c\n1;x"), "1:id|a,b,c 2:1|x");
    EXPECT_EQ(describe("\ufeff\"sep=:\"\nid:a,b"), "1:id|a,b");
    EXPECT_EQ(describe("sep=1,b"), "1:sep=1|b");
}

TEST(CsvReader, reads_quotes_unless_the_end_of_a_cell_is_uncertain) {
    EXPECT_EQ(describe("1,\"a \"\"b\"\",\r\nc\"\n2,5\" disk"), "1:1|a \"b\",\r\nc 2:2|5\" disk");
    EXPECT_EQ(describe("\"Bob\" Smith,x"), "1:\"Bob\" Smith|x");
    EXPECT_EQ(describe("=\"007\",\"=\"\"008\"\"\",=2,'=1,'t Hart"), "1:007|008|=2|=1|'t Hart");
    EXPECT_THAT(describe("id\n1\n\"2\n3"), StartsWith("quotes: Row 3 has a quote"));
    EXPECT_THAT(describe("id\n\"Al \"Bob\" Lee\""), StartsWith("quotes: Row 2 has text after"));
    EXPECT_THAT(describe("1,\"Ann\n2,\"Bob"), StartsWith("quotes: Row 1 has text after"));
}

TEST(CsvReader, reads_every_short_cell_as_it_was_written) {
    std::vector<std::string> cells{""};
    for (std::size_t i = 0; cells[i].size() < 4; ++i)
        for (const char c : std::string_view{"1=-'\" ,;\t\r\n"}) cells.push_back(cells[i] + c);
    for (const auto& cell : cells)
        ASSERT_EQ(describe("a,b\n" + csv::write_row({cell, "x"})), "1:a|b 2:" + cell + "|x");
}

TEST(CsvReader, reads_utf_16_and_utf_32_with_and_without_a_mark) {
    const auto write = [](const auto& text, bool is_big_endian) {
        std::string bytes;
        for (const auto unit : text)
            for (std::size_t i = 0; i < sizeof unit; ++i)
                bytes += static_cast<char>(unit >> 8 * (is_big_endian ? sizeof unit - 1 - i : i));
        return bytes;
    };
    for (const bool is_big_endian : {false, true})
        for (const std::size_t start : {0U, 1U}) {
            const auto narrow = write(u"\ufeffИмя\t𠮷\n1\të"s.substr(start), is_big_endian);
            const auto wide = write(U"\ufeffИмя\t𠮷\n1\të"s.substr(start), is_big_endian);
            EXPECT_EQ(describe(narrow), "1:Имя|𠮷 2:1|ë");
            EXPECT_EQ(describe(wide), "1:Имя|𠮷 2:1|ë");
            EXPECT_EQ(read_sheet(narrow).value().encoding, "UTF-16");
        }
    for (const auto& bytes : {"\xFF\xFEx\0y"s, "\xFF\xFEx\0\0\xD8"s, "\xFF\xFE\0\xDCx\0"s})
        EXPECT_THAT(describe(bytes), StartsWith("encoding: This is not a text in UTF-16"));
}

TEST(CsvReader, says_how_certain_the_encoding_is) {
    const auto certainty = [](std::string_view bytes, const ReadOptions& options = {}) {
        return read_sheet(bytes, options).value().encoding_certainty;
    };
    EXPECT_EQ(certainty("Zoë"), Certainty::certain);
    EXPECT_EQ(certainty("Zo\xEB"), Certainty::western);
    EXPECT_EQ(certainty("\ufeffZo\xEB"), Certainty::guess);
    EXPECT_EQ(certainty("\xA3ukasz"), Certainty::guess);
    EXPECT_EQ(certainty("\xA3ukasz", {.encoding = "cp1252"}), Certainty::certain);
    EXPECT_EQ(describe("\xA3ukasz", {.encoding = "cp1252"}), "1:£ukasz");
    EXPECT_EQ(describe("\ufeffZoë", {.encoding = "cp1252"}), "1:Zoë");
    EXPECT_THAT(describe("Zo\xEB", {.encoding = "UTF-8"}), HasSubstr("not a text in UTF-8"));
    EXPECT_THAT(describe("a", {.encoding = "Klingon"}), HasSubstr("encoding is unknown"));
}

TEST(CsvReader, names_the_format_of_other_files) {
    const std::vector<std::pair<std::string, const char*>> cases{
        {"\n,\n", "empty: "},
        {"\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1", "(.xls)"},
        {"\xD0\xCF\x11\xE0 E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e"s, "encrypted: "},
        {"\ufeff\r\n<HTML><table>", "(HTML)"},
        {"<?xml version='1.0'?><Workbook/>", "XML"},
        {"%PDF-1.7", "PDF"},
        {"\x89PNG\r\n\x1A\n\0\0\0\rIHDR"s, "a picture, not a spreadsheet"},
        {"id,name\n1,a\n\0\0\0\0"s, "line 3 has a zero byte"},
        {"PK\3\4\x14\0\6\0"s, "damaged: "},
        {write_zip({{"Index/Document.iwa", "x"}}), "Numbers"},
        {write_zip({{"students.csv", "id"}}), "Unpack it"},
    };
    for (const auto& [bytes, message] : cases) EXPECT_THAT(describe(bytes), HasSubstr(message));
}

TEST(CsvReader, limits_bytes_rows_and_columns) {
    EXPECT_THAT(describe(std::string(kFileBytesMax + 1, 'a')), HasSubstr("more than 32 MiB"));
    EXPECT_TRUE(read_sheet(std::string(kColumnsMax - 1, ',') + "a,,,"));
    EXPECT_THAT(describe(std::string(kColumnsMax, ',') + 'a'), HasSubstr("more than 256 columns"));
    const auto text = repeat("a\n", kRowsMax + kOtherRowsMax);
    EXPECT_TRUE(read_sheet(text));
    EXPECT_THAT(describe(text + 'a'), HasSubstr("more than 100000 rows"));
}

}  // namespace
}  // namespace sheets
