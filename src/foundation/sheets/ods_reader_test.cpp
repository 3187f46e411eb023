// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sheets/drop_downs.hpp"
#include "sheets/sheet_fixture.hpp"

namespace sheets {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

std::string make_ods(const std::string& tables) {
    return write_zip(
        {{"content.xml",
          "<office:document-content><office:automatic-styles><style:style style:name='hidden'>"
          "<style:table-properties table:display='false'/></style:style></office:automatic-styles>"
          "<office:body><office:spreadsheet>" +
              tables + "</office:spreadsheet></office:body></office:document-content>"}});
}
std::string table(const std::string& rows, const std::string& attributes = "table:name='A'") {
    return "<table:table " + attributes + '>' + rows + "</table:table>";
}
std::string row(const std::string& cells, const std::string& attributes = {}) {
    return "<table:table-row " + attributes + '>' + cells + "</table:table-row>";
}
std::string cell(const std::string& text, const std::string& attributes = {}) {
    return "<table:table-cell " + attributes + '>' +
           (text.empty() ? "" : "<text:p>" + text + "</text:p>") + "</table:table-cell>";
}
std::string describe_rows(const std::string& rows) { return describe(make_ods(table(rows))); }

TEST(OdsReader, reads_text_without_comments_and_pronunciation) {
    EXPECT_EQ(describe_rows(row("<table:table-cell>\n <office:annotation><text:p>note</text:p>"
                                "</office:annotation><text:p>a<text:s text:c='2'/><text:span>b"
                                "</text:span>\n   c</text:p>\n<text:p>d<text:tab/><text:ruby>"
                                "<text:ruby-base>山</text:ruby-base><text:ruby-text>やま"
                                "</text:ruby-text></text:ruby></text:p></table:table-cell>")),
              "1:a  b c\nd\t山");
}

TEST(OdsReader, finds_totals_drop_downs_comments_and_links) {
    const auto file = make_ods(
        R"x(<table:content-validations>
        <table:content-validation name='a' condition='of:cell-content-is-in-list("x,y";"z")'/>
        <table:content-validation name='b' condition='of:cell-content-is-in-list([$B.$A$1:.$A$9])'/>
        </table:content-validations>)x" +
        table(
            row(cell("<text:a href='https://z.example'>z</text:a><text:a href='#B'/>",
                     "content-validation-name='a'") +
                cell("<office:annotation/>", "content-validation-name='b'")) +
            row(cell("50.6500000000001",
                     "formula='of:=SUM([.A1:.A1])' value-type='float' value='50.6500000000001'"))) +
        table(row(cell("good")), "name='B'"));
    const auto sheet = read_sheet(file).value();
    EXPECT_EQ(sheet.rows[1][0].origin, CellOrigin::total);
    EXPECT_EQ(sheet.rows[1][0].shown, "50.65");
    EXPECT_THAT(sheet.extras, ElementsAre(testing::Key(Extra::comment), testing::Key(Extra::link)));
    EXPECT_EQ(sheet.links.at({1, 0}), "https://z.example");
    DropDownReader reader{file};
    EXPECT_THAT(reader.list_values(sheet, sheet.drop_downs.at(0)[0], 2), ElementsAre("x,y", "z"));
    EXPECT_THAT(reader.list_values(sheet, sheet.drop_downs.at(0)[0], 1), ElementsAre());
    EXPECT_THAT(reader.list_values(sheet, sheet.drop_downs.at(1)[0], 2), ElementsAre("good"));
}

TEST(OdsReader, keeps_the_first_formulas_of_a_column) {
    const auto rows = repeat(row(cell("1") + cell("2", "table:formula='of:=[.A1]*2'")), 70);
    const auto formulas = read_sheet(make_ods(table(rows))).value().formulas;
    ASSERT_EQ(formulas.size(), 1U);
    ASSERT_EQ(formulas.at(1).size(), kColumnFormulasMax);
    EXPECT_THAT(formulas.at(1)[1], testing::FieldsAre(2, "of:=[.A1]*2", ElementsAre(2)));
}

TEST(OdsReader, takes_a_named_database_range_as_a_table) {
    const auto rows = table(row(cell("Id")));
    const auto declare = [name = read_sheet(make_ods(rows)).value().name](const std::string& id) {
        return "<table:database-range table:name='" + id + "' table:target-range-address='" + name +
               ".A1:" + name + ".B3'/>";
    };
    const auto file =
        make_ods(rows + "<table:database-ranges>" + declare("__Anonymous_Sheet_DB__0") +
                 declare("Boats") + "</table:database-ranges>");
    EXPECT_THAT(read_sheet(file).value().tables,
                ElementsAre(testing::FieldsAre("Boats", CellRange{1, 3, 0, 1}, true, false)));
}

TEST(OdsReader, reads_what_a_cell_shows_and_its_value) {
    const std::vector<std::array<const char*, 3>> cases{
        {"000123", "o:value-type='float' o:value='123'", "000123<number 123>"},
        {"50 %", "o:value-type='percentage' o:value='0.5'", "50 %<number 0.5>"},
        {"", "o:value-type='currency' o:value='1.50'", "1.5<number>"},
        {"###", "o:value-type='float' o:value='1234'", "1234<number>"},
        {"2024001234567890000", "o:value-type='float' o:value='2.02400123456789E+018'",
         "2.02400123456789E+18<number 2024001234567890000>"},
        {"29.02.04", "o:value-type='date' o:date-value='2004-02-29'", "29.02.04<date 2004-02-29>"},
        {"", "o:value-type='time' o:time-value='PT13H45M00S'", "13:45:00<time>"},
        {"WAHR", "o:value-type='boolean' o:boolean-value='true'", "WAHR<boolean true>"},
        {"#NV", "o:value-type='string' o:string-value='' c:value-type='error'", "#NV<error>"},
        {"", "o:value-type='string' o:string-value='a'", "a"},
        {"", "table:formula='of:=1+1'", "=<formula>"},
    };
    for (const auto& [text, attributes, shown] : cases)
        EXPECT_EQ(describe_rows(row(cell(text, attributes))), std::string{"1:"} + shown);
}

TEST(OdsReader, repeats_rows_and_cells_but_pays_nothing_for_empty_ones) {
    const auto empty = cell("", "table:number-columns-repeated='1000000'");
    EXPECT_EQ(describe_rows(row(empty, "table:number-rows-repeated='1000000'") +
                            row(cell("") + cell("a", "table:number-columns-repeated='2'") + empty,
                                "table:number-rows-repeated='2'") +
                            row(empty, "table:number-rows-repeated='4000000000'")),
              "1000001:|a|a 1000002:|a|a");
    EXPECT_THAT(describe_rows(row(cell("a"), "table:number-rows-repeated='4000000000'")),
                HasSubstr("more than 100000 rows"));
    EXPECT_THAT(describe_rows(row(cell("a", "table:number-columns-repeated='4000000000'"))),
                HasSubstr("more than 256 columns"));
    EXPECT_THAT(describe_rows(row(cell("<text:s text:c='4000000000'/>"))), HasSubstr("1 MiB"));
}

TEST(OdsReader, reports_hidden_rows_and_columns_and_fills_merged_cells_down) {
    const auto file =
        make_ods(table("<table:table-column/><table:table-column table:visibility='collapse'/>"
                       "<table:table-header-rows>" +
                       row(cell("a", "table:number-rows-spanned='2'") + cell("1")) +
                       "</table:table-header-rows><table:table-row-group>" +
                       row("<table:covered-table-cell/>" + cell("2"), "table:visibility='filter'") +
                       "</table:table-row-group>"));
    EXPECT_EQ(describe(file), "1:a|1 2(hidden):a|2");
    EXPECT_THAT(read_sheet(file).value().merged_rows, ElementsAre(2));
    EXPECT_THAT(read_sheet(file).value().hidden_columns, ElementsAre(1U));
}

TEST(OdsReader, prefers_a_visible_sheet_and_a_name_to_a_position) {
    const auto file =
        make_ods(table(row(cell("a")), "table:name='H' table:style-name='hidden'") +
                 table(row(cell("b")), "table:name='B'") + table(row(cell("c")), "table:name='1'"));
    EXPECT_EQ(describe(file), "1:b");
    EXPECT_TRUE(read_sheet(file).value().is_sheet_guess);
    EXPECT_EQ(describe(file, {.sheet = "H"}), "1:a");
    EXPECT_EQ(describe(file, {.sheet = "1"}), "1:c");
}

TEST(OdsReader, refuses_encrypted_files_and_other_documents) {
    EXPECT_THAT(describe(write_zip({{"content.xml", "\x93\x01"},
                                    {"META-INF/manifest.xml", "<manifest:encryption-data>"}})),
                StartsWith("encrypted: "));
    EXPECT_THAT(describe(write_zip({{"content.xml", "<office:body><office:text/></office:body>"}})),
                StartsWith("other_format: "));
}

}  // namespace
}  // namespace sheets
