// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sheets/sheet.hpp"
#include "sheets/zip_file.hpp"

namespace sheets {

namespace {

/// The only cell has the number 7 and the third style.
std::string make_styled_workbook(const std::string& styles, char separator = '/') {
    const auto relation = [](const std::string& id, const std::string& type,
                             const std::string& to) {
        return R"(<Relationship Id=")" + id + R"(" Type="x/)" + type + R"(" Target=")" + to +
               R"("/>)";
    };
    std::vector<std::pair<std::string, std::string>> parts{
        {"_rels/.rels", "<Relationships>" + relation("1", "officeDocument", "xl/workbook.xml") +
                            "</Relationships>"},
        {"xl/workbook.xml", R"(<workbook><sheets><sheet name="A" r:id="1"/></sheets></workbook>)"},
        {"xl/_rels/workbook.xml.rels",
         "<Relationships>" + relation("1", "worksheet", "sheets/a.xml") +
             relation("2", "styles", "styles.xml") + "</Relationships>"},
        {"xl/styles.xml",
         R"(<styleSheet><numFmts><numFmt numFmtId="164" formatCode="000"/></numFmts><cellXfs>)" +
             styles + R"(<xf numFmtId="164"/></cellXfs></styleSheet>)"},
        {"xl/sheets/a.xml", R"(<worksheet><sheetData><row r="1"><c r="A1" s="2"><v>7</v></c></row>)"
                            "</sheetData></worksheet>"}};
    for (auto& part : parts) std::ranges::replace(part.first, '/', separator);
    return write_zip(parts);
}

std::string read_first_cell(const std::string& file) {
    const auto sheet = read_sheet(file, {});
    return sheet ? std::string{sheet->rows[0][0].shown} : sheet.error().message;
}

}  // namespace

TEST(WorkbookOddities, an_alternative_among_the_styles_counts_as_its_fallback) {
    EXPECT_EQ(read_first_cell(make_styled_workbook(
                  R"(<xf/><mc:AlternateContent><mc:Choice Requires="hs"><xf/></mc:Choice>)"
                  "<mc:Fallback><xf/></mc:Fallback></mc:AlternateContent>")),
              "007");
}

TEST(WorkbookOddities, the_names_of_parts_can_have_backslashes) {
    EXPECT_EQ(read_first_cell(make_styled_workbook("<xf/><xf/>", '\\')), "007");
}

TEST(WorkbookOddities, the_limit_of_cells_is_for_all_sheets_together) {
    const auto make = [](int sheets) {
        std::string tables;
        for (int number = 0; number < sheets; ++number)
            tables += R"(<table name="S)" + std::to_string(number) +
                      R"("><table-row number-rows-repeated="1000"><table-cell )"
                      R"(number-columns-repeated="100"><p>x</p></table-cell></table-row></table>)";
        return write_zip({{"mimetype", "application/vnd.oasis.opendocument.spreadsheet"},
                          {"content.xml", "<document-content><body><spreadsheet>" + tables +
                                              "</spreadsheet></body></document-content>"}});
    };
    EXPECT_EQ(read_first_cell(make(100)), "x");
    EXPECT_THAT(read_first_cell(make(101)), testing::HasSubstr("cells"));
}

}  // namespace sheets
