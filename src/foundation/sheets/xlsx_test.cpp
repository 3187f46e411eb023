// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sheets/sheet_fixture.hpp"
#include "sheets/xlsx_writer.hpp"

namespace sheets {
namespace {

using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

std::string row_of(const std::string& cells) {
    return "<sheetData><row>" + cells + "</row></sheetData>";
}
std::string text_at(const std::string& address, const std::string& text) {
    return "<c r='" + address + "' t='str'><v>" + text + "</v></c>";
}

std::string show(const std::string& number, const std::string& code, std::string settings = {}) {
    const auto styles = "<numFmts><numFmt numFmtId='164' formatCode='" + code +
                        "'/></numFmts><cellStyleXfs><xf numFmtId='14'/></cellStyleXfs>"
                        "<cellXfs><xf numFmtId='164'/></cellXfs>"
                        "<dxfs><dxf><numFmt numFmtId='164' formatCode='0%'/></dxf></dxfs>";
    return describe(
               make_xlsx(
                   {{row_of("<c><v>" + number + "</v></c>")}, {}, styles, std::move(settings)}))
        .substr(2);
}

TEST(XlsxReader, reads_shared_inline_and_rich_text_without_its_pronunciation) {
    const std::string rich =
        "<r><rPr><b/></rPr><t>山田</t></r>\n<r><t> 太郎</t></r><rPh><t>ヤマダ</t></rPh>";
    const auto cells = "<c t='s'><v>1</v></c><c t='s'><v>0</v></c><c t='inlineStr'><is>" + rich +
                       "</is></c><c t='s'><v>2</v></c>";
    const auto strings = "<si/><si>" + rich +
                         "</si><si><t>a_x000D_&amp;_x005F_x0041__xD842__xDFB7__x_x0000_</t></si>";
    EXPECT_EQ(describe(make_xlsx({{row_of(cells)}, strings})),
              "1:山田 太郎||山田 太郎|a\r&_x0041_𠮷_x\ufffd");
}

TEST(XlsxReader, reads_prefixes_and_the_dates_of_the_strict_form) {
    EXPECT_EQ(describe(make_xlsx({{"<x:sheetData><x:row r='3'><x:c r='B3' t='d'>"
                                   "<x:v>2004-02-29T00:00:00.000Z</x:v></x:c></x:row></x:sheetData>"
                                   "<extLst><row><c><v>1</v></c></row></extLst>"}})),
              "3:|2004-02-29<date>");
}

TEST(XlsxReader, takes_the_stored_result_of_a_formula_and_notices_if_there_is_none) {
    const auto sheet =
        row_of("<c><f>1+1</f><v>2</v></c><c t='str'><f>A9</f><v>a</v></c>"
               "<c t='str'><f>A9</f><v/></c><c t='e'><f>NA()</f><v>#N/A</v></c>"
               "<c t='b'><v>1</v></c><c><f>1+1</f><v/></c><c><f>1-1</f><v>0</v></c>");
    EXPECT_EQ(describe(make_xlsx({{sheet}})),
              "1:2<number>|a||#N/A<error>|TRUE<boolean true>|=<formula>|0<number>");
    EXPECT_THAT(describe(make_xlsx({{sheet}, {}, {}, "<calcPr fullCalcOnLoad='1'/>"})),
                testing::EndsWith("|=<formula>|=<formula>"));
}

TEST(XlsxReader, shows_a_number_in_its_format) {
    const std::vector<std::array<const char*, 3>> cases{
        {"123", "000000", "000123<number 123>"},
        {"123", "\"S\"0000", "S0123<number 123>"},
        {"7", "\\S\\-General", "S-7<number 7>"},
        {"2024001", "0000\\-000", "2024-001<number 2024001>"},
        {"202412345678", "General", "202412345678<number>"},
        {"1.2E2", "@", "120<number>"},
        {"2.2999999999999998", "General", "2.3<number>"},
        {"2", "0.0", "2.0<number 2>"},
        {"9.995", "0.00", "10.00<number 9.995>"},
        {"0.05", "#.0#", ".05<number 0.05>"},
        {"0", "0", "0<number>"},
        {"-1234567.5", "#,##0.00\\ [$€-407]", "-1,234,567.50 €<number -1234567.5>"},
        {"-5", "0_);[Red](0)", "(5)<number -5>"},
        {"0.125", "0%", "13%<number 0.125>"},
        {"12345", "0,\"k\"", "12k<number 12345>"},
        {"100000", "0.00E+00", "1.00E+05<number 100000>"},
        {"5551234", "[&lt;=9999999]###\\-####;0", "555-1234<number 5551234>"},
        {"1.5", "# ?/?", "1.5<number>"},
        {"5", ";;;", "5<number>"},
        {"3", "0 \"days\"", "3 days<number 3>"},
        {"2024001234567890123", "0", "2.02400123456789E+18<number 2024001234567890000>"},
        {"1e999", "0", "#NUM!<error>"},
    };
    for (const auto& [number, code, shown] : cases) EXPECT_EQ(show(number, code), shown) << code;
}

TEST(XlsxReader, takes_a_date_from_its_value) {
    const std::vector<std::array<const char*, 3>> cases{
        {"38046", "dd/mm/yy", "2004-02-29<date>"},
        {"38046.5", "[$-F800]dddd\\, mmmm\\ dd;@", "2004-02-29T12:00:00<date>"},
        {"38045.9999999999", "MMM", "2004-02-29<date>"},
        {"1", "d", "1900-01-01<date>"},
        {"60", "d", "1900-02-29<date>"},
        {"61", "d", "1900-03-01<date>"},
        {"-1", "d", "1899-12-29<date>"},
        {"20241001", "d", "###<error>"},
        {"0.5", "h:mm AM/PM", "12:00:00<time>"},
        {"1.5", "[h]:mm", "36:00:00<time>"},
    };
    for (const auto& [number, code, shown] : cases) EXPECT_EQ(show(number, code), shown) << code;
    EXPECT_EQ(show("36584", "d", "<workbookPr date1904='true'/>"), "2004-02-29<date>");
    EXPECT_EQ(describe(make_xlsx({{row_of("<c s='1'><v>38046</v></c><c><v>38046</v></c>")},
                                  {},
                                  "<cellXfs><xf/><xf numFmtId='14'/></cellXfs>"})),
              "1:2004-02-29<date>|38046<number>");
}

TEST(XlsxReader, needs_a_choice_only_among_several_visible_sheets_with_values) {
    const auto one = row_of(text_at("A1", "one"));
    const auto two = row_of(text_at("A1", "two"));
    const auto single = read_sheet(make_xlsx({.sheets = {one, "", two}, .hidden_sheet = 'A'}));
    EXPECT_EQ(single.value().name, "C");
    EXPECT_FALSE(single->is_sheet_guess);
    const auto file = make_xlsx({{one, row_of("<c s='0'/>"), two}});
    const auto guessed = read_sheet(file).value();
    EXPECT_TRUE(guessed.is_sheet_guess);
    ASSERT_EQ(guessed.sheets.size(), 2U);
    EXPECT_THAT(guessed.sheets[1].first_row, ElementsAre("two"));
    EXPECT_FALSE(read_sheet(file, {.sheet = "A"}).value().is_sheet_guess);
    EXPECT_EQ(describe(file, {.sheet = "C"}), "1:two");
    EXPECT_EQ(describe(file, {.sheet = "3"}), "1:two");
    EXPECT_THAT(describe(file, {.sheet = "B"}), HasSubstr("is empty"));
    EXPECT_EQ(describe(file, {.sheet = "D"}),
              "sheet: The chosen sheet does not exist. Choose one of these: \"A\", \"C\".");
}

TEST(XlsxReader, reports_hidden_rows_and_columns_and_fills_merged_cells_down) {
    const auto file = make_xlsx(
        {{"<cols><col min='3' max='16384' hidden='1'/></cols><sheetData><row>" +
          text_at("A1", "a") + text_at("B1", "covered") + text_at("C1", "1") +
          "</row><row hidden='1'>" + text_at("C2", "2") + "</row><row>" + text_at("C4", "3") +
          "</row></sheetData><mergeCells><mergeCell ref='A1:B3'/></mergeCells>"}});
    EXPECT_EQ(describe(file), "1:a||1 2(hidden):a||2 4:||3");
    EXPECT_THAT(read_sheet(file).value().merged_rows, ElementsAre(2));
    EXPECT_THAT(read_sheet(file).value().hidden_columns, ElementsAre(2U));
}

TEST(XlsxReader, pays_nothing_for_the_distance_to_a_cell) {
    EXPECT_EQ(describe(make_xlsx({{row_of(text_at("A1048576", "a") + "<c r='XFD1048576'/>") +
                                   "<mergeCells><mergeCell ref='B1:XFD1048576'/></mergeCells>"}})),
              "1048576:a");
    const auto wide = row_of(text_at("XFD1", "a"));
    EXPECT_THAT(describe(make_xlsx({{wide}})), HasSubstr("\"A\": Row 1 has more than 256 columns"));
    EXPECT_EQ(describe(make_xlsx({{wide, row_of(text_at("A1", "b"))}})), "1:b");
}

TEST(XlsxReader, refuses_a_part_that_is_or_claims_to_be_too_large) {
    const auto with_size = [](std::string_view size) {
        auto file = make_xlsx({{repeat(" ", 1000)}});
        return file.replace(file.rfind("xl/A.xml") - 22, 4, size);  // in the archive's directory
    };
    EXPECT_THAT(describe(with_size("\xFF\xFF\xFF\x7F")), HasSubstr("512 MiB when it is unpacked"));
    EXPECT_THAT(describe(with_size({"\1\0\0\0", 4})), HasSubstr("cannot be unpacked"));
    EXPECT_THAT(
        describe(make_xlsx(
            {{"<sheetData>" + repeat("<row><c t='s'><v>0</v></c></row>", 1000) + "</sheetData>"},
             "<si><t>" + repeat("a", 100'000) + "</t></si>"})),
        HasSubstr("64 MiB of text"));
}

TEST(XlsxReader, refuses_damaged_and_costly_xml) {
    std::string names;
    for (int i = 0; i < 20'000; ++i) names += "<a" + std::to_string(i) + "/>";
    const std::vector<std::pair<std::string, const char*>> cases{
        {"<sheetData>", "not valid XML"},
        {repeat("<a>", 200), "nested too deeply"},
        {"<a b='" + repeat("c", 2 << 20) + "'/>", "tag has more than 1 MiB"},
        {names, "too many different names"},
        {row_of(text_at("A1", repeat("a", 2 << 20))), "cell has more than 1 MiB"},
        {row_of("<c t='s'><v>0</v></c>"), "text of a cell is missing"},
        {row_of(text_at("B1", "a") + text_at("A1", "b")), "not in order"},
        {row_of(text_at("A99999999999", "a")), "not a number"},
    };
    for (const auto& [sheet, message] : cases)
        EXPECT_THAT(describe(make_xlsx({{sheet}})), HasSubstr(message));
    EXPECT_THAT(describe(write_zip({{"_rels/.rels", "<!DOCTYPE a [<!ENTITY b 'c'>]><a>&b;</a>"}})),
                HasSubstr("document type"));
    EXPECT_THAT(describe(write_zip({{"_rels/.rels", "<Relationship Type='officeDocument' "
                                                    "Target='word/document.xml'/>"}})),
                StartsWith("other_format: This is a document"));
}

TEST(XlsxWriter, writes_text_that_stays_text) {
    Json::Array rows;
    const std::vector<std::string> texts{"007",     "1E5",      "2024001234567890123", "=1+1",
                                         "'=1",     " a ",      "a\r\n\tb\x01",        "<&>\"]]>",
                                         "_x0041_", "𠮷\uFFFF", "2004-02-29",          "TRUE"};
    rows.reserve(texts.size());
    for (const auto& text : texts) rows.emplace_back(Json::Array{Json{text}});
    const auto sheet = read_sheet(write_xlsx("a/b", rows).value()).value();
    EXPECT_EQ(sheet.name, "a-b");
    ASSERT_EQ(sheet.rows.size(), texts.size());
    for (std::size_t i = 0; i < texts.size(); ++i) {
        EXPECT_EQ(sheet.rows[i][0].shown, texts[i]);
        EXPECT_EQ(sheet.rows[i][0].type, CellType::text);
    }
}

TEST(XlsxWriter, writes_as_numbers_only_what_excel_keeps) {
    const auto rows = base::parse_json(R"([[-999999999999999,1000000000000000,null,true,[1]]])");
    EXPECT_EQ(describe(write_xlsx("a", *rows.value().array()).value()),
              "1:-999999999999999<number>|1000000000000000||TRUE<boolean true>|[1]");
}

TEST(XlsxWriter, reports_the_limits_of_excel) {
    Json::Array cells(28);
    cells.back() = repeat("é", 32'767);
    EXPECT_TRUE(write_xlsx("a", Json::Array(1, cells)));
    cells.back() = repeat("𠮷", 16'384);
    EXPECT_THAT(write_xlsx("a", Json::Array(1, cells)).error(),
                StartsWith("Cell AB1 has too many"));
    EXPECT_THAT(write_xlsx("a", Json::Array((1 << 20) + 1)).error(), HasSubstr("is 1048576"));
    EXPECT_THAT(write_xlsx("a", Json::Array(1, Json::Array(16'385))).error(),
                HasSubstr("is 16384"));
    EXPECT_EQ(write_xlsx("a", Json::Array(1)).error(), "Row 1 is not an array of cells.");
}

}  // namespace
}  // namespace sheets
