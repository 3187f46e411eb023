// SPDX-License-Identifier: Apache-2.0
#include "statements/rows.hpp"

#include <gtest/gtest.h>

namespace statements {

TEST(Rows, move_to_scratch_bytes_beyond_the_limit_and_reuse_them_for_later_versions) {
    archive::Memory scratch;
    Rows rows{RowLimit{&scratch, 20}};
    for (int number = 10; number < 40; ++number) {
        rows.put(std::to_string(number), {.members = base::Json::object({{"fee", number}})});
        ASSERT_EQ(scratch.size() > 0, rows.size() > 10);
    }
    const auto first_size = scratch.size();
    for (int number = 10; number < 40; ++number) {
        auto record = rows.take(std::to_string(number)).value();
        record.members.set("fee", *record.members.find("fee")->integer() * 10);
        rows.put(std::to_string(number), std::move(record));
    }
    EXPECT_EQ(scratch.size(), first_size);
    int next = 10;
    rows.for_each([&](const std::string& key, const Record& record) {
        EXPECT_EQ(key, std::to_string(next++));
        EXPECT_EQ(base::write_json(record.members), R"({"fee":)" + key + "0}");
    });
    EXPECT_EQ(next, 40);
}

TEST(Rows, keep_each_kind_of_value_and_name_in_scratch_bytes) {
    archive::Memory scratch;
    Rows rows{RowLimit{&scratch, 0}};
    auto members = base::parse_json(R"({"a":[null,true,-1,"",{},[]]})").value();
    members.set("größe", "ß");
    rows.put("key", {.members = members});
    EXPECT_EQ(rows.take("key").value().members, members);
    EXPECT_FALSE(rows.take("key"));
}

}  // namespace statements
