// SPDX-License-Identifier: Apache-2.0
#include "csv/table.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/json.hpp"
#include "tests/source_tree.hpp"

namespace csv {
namespace {

using base::Json;
using testing::HasSubstr;

Json::Array read_cases(const char* kind) {
    const auto text = source_tree::read("tests/csv_cases.json");
    return *base::parse_json(text).value().find(kind)->array();
}

std::string bytes_of(const Json& example) {
    if (const Json* text = example.find("text")) return *text->string();
    const auto& hex = *example.find("hex")->string();
    std::string bytes;
    for (std::size_t at = 0; at < hex.size(); at += 2)
        bytes += static_cast<char>(std::stoi(hex.substr(at, 2), nullptr, 16));
    return bytes;
}

Json to_json(const Table& table) {
    auto rows = Json::object();
    for (const auto& [number, cells] : table.rows)
        rows.set(std::to_string(number), Json::Array(cells.begin(), cells.end()));
    return Json::object({{"encoding", table.encoding},
                         {"header", Json::Array(table.header.begin(), table.header.end())},
                         {"rows", rows},
                         {"separator", std::string{table.separator}}});
}

TEST(Csv, reads_the_examples) {
    for (const Json& example : read_cases("read")) {
        SCOPED_TRACE(*example.find("name")->string());
        const auto table = read_table(bytes_of(example));
        ASSERT_TRUE(table) << table.error();
        EXPECT_EQ(base::write_json(to_json(*table)), base::write_json(*example.find("table")));
    }
}

TEST(Csv, refuses_damaged_files) {
    for (const Json& example : read_cases("refuse")) {
        const auto table = read_table(bytes_of(example));
        ASSERT_FALSE(table) << *example.find("name")->string();
        EXPECT_THAT(table.error(), HasSubstr(*example.find("error")->string()));
    }
}

TEST(Csv, limits_bytes_rows_and_columns) {
    EXPECT_FALSE(read_table(std::string(kFileBytesMax + 1, 'a')));
    EXPECT_TRUE(read_table(std::string(kColumnsMax - 1, ',') + "a,,,"));
    EXPECT_FALSE(read_table(std::string(kColumnsMax, ',') + 'a'));
    std::string text = "id\n";
    for (std::size_t i = 0; i < kRowsMax; ++i) text += "a\n";
    EXPECT_TRUE(read_table(text));
    EXPECT_FALSE(read_table(text + 'a'));
}

// Threat: formula-in-record
TEST(Csv, writes_no_cell_that_is_a_formula) {
    for (const Json& example : read_cases("write"))
        EXPECT_EQ(write_row({*example.find("cell")->string()}),
                  *example.find("text")->string() + '\n');
}

TEST(Csv, reads_every_short_cell_as_it_was_written) {
    std::vector<std::string> cells{""};
    for (std::size_t i = 0; cells[i].size() < 4; ++i)
        for (const char c : std::string_view{"1=-'\" ,;\t\r\n"}) cells.push_back(cells[i] + c);
    for (const auto& cell : cells) {
        const auto table = read_table("a,b\n" + write_row({cell, "x"}));
        ASSERT_EQ(table.value().rows.at(0).cells, (std::vector<std::string>{cell, "x"}));
    }
}

}  // namespace
}  // namespace csv
