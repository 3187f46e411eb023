// SPDX-License-Identifier: Apache-2.0
#include "tables/rate_notice.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "ledger/params.hpp"

namespace tables {

using testing::HasSubstr;

TEST(LimitingParameter, is_the_one_that_allows_the_fewest_rows) {
    const auto params = ledger::to_json(ledger::Params{});
    const RowsUsage usual{.rows = 32, .gas = 1'000'000, .token_bytes = 30'000};
    EXPECT_EQ(describe_limiting_parameter(params, usual, 8'960), "");
    EXPECT_THAT(describe_limiting_parameter(params, usual, 8'961),
                HasSubstr("block_gas_max lets the network save about 2240 of these rows"));
    EXPECT_THAT(describe_limiting_parameter(
                    params, {.rows = 2, .gas = 500'000, .token_bytes = 60'000}, 999),
                HasSubstr("block_bytes_max lets the network save about 139 "));
}

}  // namespace tables
