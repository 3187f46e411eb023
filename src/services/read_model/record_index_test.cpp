// SPDX-License-Identifier: Apache-2.0
#include "read_model/record_index.hpp"

#include <gtest/gtest.h>

#include "read_model/records_fixture.hpp"

namespace read_model {

TEST(RecordIndex, knows_the_members_of_a_record_that_was_deleted_before_the_write) {
    RecordsFixture fees{"null"};
    fees.put("a", R"({"bytes":1})");
    fees.put("a", std::nullopt);
    fees.index.write();
    EXPECT_TRUE(read_members(fees.database, 1).contains("bytes"));
}

}  // namespace read_model
