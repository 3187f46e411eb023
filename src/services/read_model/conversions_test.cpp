// SPDX-License-Identifier: Apache-2.0
#include "read_model/conversions.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <vector>

#include "registers/parser/parser.hpp"

namespace read_model {

namespace {

registers::SharedTable parse_rooms(const char* entry) {
    return std::make_shared<const registers::Table>(
        registers::parse_table("rooms", base::parse_json(entry).value()));
}

// The last description has no `predecessors`, as before generation 4 of the compiler.
TEST(Conversions, follow_a_column_through_a_rename_and_a_change_of_type) {
    const std::vector versions{
        parse_rooms(R"({"schema":{"properties":{"area":{"type":"string"}}}})"),
        parse_rooms(R"({"schema":{"properties":{"size":{"type":"string"},
            "size_2":{"type":"integer"},"floor":{"type":"string"},"floor_2":{"type":"integer"}}},
            "was":{"size":["area"]},"defaults":{"floor":"1"},
            "replaced":{"floor":"floor_2","size":"size_2"}})"),
        parse_rooms(R"({"schema":{"properties":{"size_2":{"type":"integer"},
            "floor_2":{"type":"integer"}}},"removed":["area","floor","size"]})")};
    const auto& table = *versions.back();
    const auto conversions = table.trace_conversions(versions);
    const auto show = [&](const char* stored) {
        return base::write_json(
            table.converted_form(base::parse_json(stored).value(), conversions));
    };
    EXPECT_EQ(show(R"({"area":"12"})"), R"({"floor_2":1,"size_2":12})");
    EXPECT_EQ(show(R"({"area":"large"})"), R"({"floor_2":1,"size_2":"large"})");
    EXPECT_EQ(add_converted_names({"area"}, conversions),
              (registers::ErasedNames{"area", "size_2"}));
    EXPECT_TRUE(table.trace_conversions({versions.back()}).predecessors.empty());
}

}  // namespace

}  // namespace read_model
