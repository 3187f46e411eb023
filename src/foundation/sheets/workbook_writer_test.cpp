// SPDX-License-Identifier: Apache-2.0
#include "sheets/workbook_writer.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

namespace sheets {
namespace {

/// Counts the rows of each sheet.
struct RowCounter : PartSink {
    void begin_part(const std::string& /*name*/, const std::string& sheet) override {
        current = sheet;
    }
    void write(std::string_view xml) override {
        if (xml.starts_with("<row ")) ++rows[current];
    }
    void end_part() override {}
    void finish() override {}

    std::string current;
    std::map<std::string, std::size_t> rows;
};

TEST(WorkbookWriter, continues_a_full_sheet_and_gives_each_sheet_another_name) {
    RowCounter counter;
    WorkbookWriter writer{counter};
    writer.begin_sheet({"long", {{}}, {"header"}});
    for (std::size_t row = 0; row < kExcelRowsMax; ++row) writer.add_row({});
    writer.end_sheet();
    writer.begin_sheet({"history", {{}}, {"header"}});
    writer.end_sheet();
    writer.finish();
    EXPECT_EQ(counter.rows, (std::map<std::string, std::size_t>{
                                {"long", kExcelRowsMax}, {"long (2)", 2}, {"history (2)", 1}}));
}

}  // namespace
}  // namespace sheets
