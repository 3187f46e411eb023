// SPDX-License-Identifier: Apache-2.0
#include "csv/table.hpp"

#include <gtest/gtest.h>

#include "base/json.hpp"
#include "tests/source_tree.hpp"

namespace csv {
namespace {

using base::Json;

Json::Array read_cases(const char* kind) {
    const auto text = source_tree::read("tests/csv_cases.json");
    return *base::parse_json(text).value().find(kind)->array();
}

// Threat: formula-in-record
TEST(Csv, writes_no_cell_that_is_a_formula) {
    for (const Json& example : read_cases("write"))
        EXPECT_EQ(write_row({*example.find("cell")->string()}),
                  *example.find("text")->string() + '\n');
}

TEST(Csv, writes_a_negative_decimal_as_a_number) { EXPECT_EQ(write_row({"-9.50"}), "-9.50\n"); }

TEST(Csv, knows_the_cells_that_spreadsheet_programs_change) {
    for (const auto* cell : {"007", "1E5", "202412345678", "1.3", "1/2", "3-4", "12:30", "-01"})
        EXPECT_TRUE(is_changed_by_spreadsheets(cell)) << cell;
    for (const auto* cell : {"", "-", "0", "-12", "20241234567", "S007", "E5", "5E", "2004-02-29"})
        EXPECT_FALSE(is_changed_by_spreadsheets(cell)) << cell;
}

}  // namespace
}  // namespace csv
