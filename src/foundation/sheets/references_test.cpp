// SPDX-License-Identifier: Apache-2.0
#include "sheets/references.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sheets/sheet_fixture.hpp"

namespace sheets {

namespace {

using testing::ElementsAre;
using testing::FieldsAre;

TEST(MovedFormula, changes_only_relative_addresses) {
    EXPECT_EQ(move_formula(R"(LOG10(B2)+$B2*B$2&"B2"&'Q1'!$B$2+Q1!A:A+T1[Q1]+VAT+1E5)", 3, 1),
              R"(LOG10(C5)+$B5*C$2&"B2"&'Q1'!$B$2+Q1!B:B+T1[Q1]+VAT+1E5)");
    EXPECT_EQ(move_formula("of:=SUM([$Q1.A1:.A2])+[.B1]", 1, 0), "of:=SUM([$Q1.A2:.A3])+[.B2]");
    EXPECT_EQ(move_formula("A1&\"", -1, 0), "#REF!&\"");
}

TEST(FormulaOrigin, is_a_summary_if_only_other_rows_are_read) {
    for (const char* text : {"SUM(C3:C500)", "C3+C4", "SUM(B2:B9)", "SUM(A1:B1)", "SUM(D:D)",
                             "of:=MAX([.C3:.C9])", "SUM(T[Fee])"})
        EXPECT_EQ(classify_formula(text, CellType::number, 2, 2), CellOrigin::summary) << text;
    for (const char* text : {"100/7", "C1+1", "B2/SUM(B3:B9)", "SUM(Other!C3:C9)",
                             "of:=SUM([$Other.C3:.C9])", "ABS(T[[#This Row],[Fee]])"})
        EXPECT_EQ(classify_formula(text, CellType::number, 2, 2), CellOrigin::formula) << text;
}

TEST(SharedFormula, counts_for_each_of_its_cells) {
    const std::string copy = "<c><f t='shared' si='0'/><v>1</v></c>";
    const auto file =
        make_xlsx({{"<sheetData><row><c><f>C1+5</f><v>1</v></c></row>"
                    "<row><c><f t='shared' si='0'>C2*2</f><v>1</v></c></row><row>" +
                    copy + copy + "</row><row><c><f>C4*2</f><v>1</v></c></row></sheetData>"}});
    const auto formulas = read_sheet(file).value().formulas;
    EXPECT_THAT(formulas.at(0), ElementsAre(FieldsAre(1, "C1+5", ElementsAre(1)),
                                            FieldsAre(2, "C2*2", ElementsAre(2, 3, 4))));
    EXPECT_THAT(formulas.at(1), ElementsAre(FieldsAre(3, "D3*2", ElementsAre(3))));
}

TEST(TablePart, is_ignored_if_it_is_damaged) {
    const auto file = make_xlsx({.sheets = {"<sheetData><row><c><v>1</v></c></row></sheetData>"},
                                 .tables = {"ref='?'", "ref='C9:A1'", "<",
                                            "displayName='Fees' ref='A1:B4' totalsRowCount='1'"}});
    EXPECT_THAT(read_sheet(file).value().tables,
                ElementsAre(FieldsAre("Fees", CellRange{1, 4, 0, 1}, true, true)));
}

}  // namespace

}  // namespace sheets
