// SPDX-License-Identifier: Apache-2.0
#include "registers/row.hpp"

#include <gtest/gtest.h>

namespace registers {

namespace {

using base::Json;

Json parse_row_json(std::string_view text) { return base::parse_json(text).value(); }

/// The digest `secret` is withheld.  Each other one is the JSON of its value.
Row make_row(std::string_view stored, std::string_view states = "{}") {
    return Row{parse_row_json(stored), CellStates::read(parse_row_json(states)),
               [](const std::string& digest) -> Cell {
                   if (digest == "secret") return std::unexpected{Cause::withheld};
                   return parse_row_json(digest);
               }};
}

TEST(Row, has_a_value_or_nothing_or_a_cause_in_each_column) {
    const auto row = make_row(
        R"({"born":[],"city":"Ys","fee":[{"...":"7"}],"name":[{"...":"secret"}],"note":[],
            "room":"4a","tags":[]})",
        R"({"emptied":["note"],
            "missing":{"age_2":"erased","born":"erased","room_2":"not_converted"}})");
    EXPECT_EQ(row.text("city"), "Ys");
    EXPECT_EQ(row.value("fee"), Json{7});
    EXPECT_TRUE(row.column("fee").is_private);
    EXPECT_FALSE(row.column("city").is_private);
    EXPECT_EQ(row.value("tags"), Json{Json::Array{}}) << "a public list is merely empty";
    for (const char* empty : {"note", "unknown"}) EXPECT_EQ(row.column(empty).cell, Cell{});
    EXPECT_EQ(row.find_cause("name"), Cause::withheld);
    EXPECT_EQ(row.find_cause("born"), Cause::erased);
    EXPECT_EQ(row.find_cause("age_2"), Cause::erased);
    EXPECT_EQ(row.find_cause("room_2"), Cause::not_converted);
    EXPECT_EQ(row.describe(), parse_row_json(R"({"age_2":{"...":"erased"},"born":{"...":"erased"},
        "city":"Ys","fee":7,"name":{"...":"private"},"note":null,"room":"4a","tags":[]})"));
}

TEST(Row, keeps_the_other_parts_of_an_object) {
    const auto row =
        make_row(R"({"home":{"door":[{"...":"3"}],"street":[],"town":[{"...":"secret"}]}})",
                 R"({"missing":{"home":"erased"}})");
    EXPECT_EQ(row.value("home"),
              parse_row_json(R"({"door":3,"street":[],"town":{"...":"withheld"}})"));
    EXPECT_EQ(row.find_cause("home"), Cause::erased);
}

TEST(Row, has_derived_columns_beside_the_record) {
    auto row = make_row(R"({"id":"A"})");
    row.add_derived(parse_row_json(R"({"age":3,"due":{"missing":"too_many"},"last":null})"));
    EXPECT_EQ(row.value("age"), Json{3});
    EXPECT_EQ(row.find_cause("due"), Cause::too_many);
    EXPECT_EQ(row.to_record(), parse_row_json(R"({"id":"A"})"));
    EXPECT_EQ(row.describe(), parse_row_json(R"({"age":3,"due":{"...":"too_many"},"id":"A"})"));
}

TEST(Row, gives_a_record_without_members_one_column) {
    for (const char* stored : {"5", "[1,2]", "[]", R"({"@file":"root","size":1})"}) {
        EXPECT_EQ(make_row(stored).value(Row::kOnlyColumn), parse_row_json(stored));
        EXPECT_EQ(make_row(stored).to_record(), parse_row_json(stored));
    }
    EXPECT_EQ(make_row(R"([{"...":"secret"}])").find_cause(Row::kOnlyColumn), Cause::withheld);
    EXPECT_EQ(make_row(R"([{"...":"{\"a\":1}"}])").value("a"), Json{1});
}

}  // namespace

}  // namespace registers
