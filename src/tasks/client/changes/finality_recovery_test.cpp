// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/changes/finality_recovery.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node_fixture.hpp"

namespace client {
namespace {

using testing::HasSubstr;
using testing::ThrowsMessage;

TEST(FinalityRecovery, it_takes_the_role_and_shortens_the_timeout_only_while_finality_stalls) {
    FinalitySituation situation{500, 20, "id", true, 1000, 100};
    const auto actions = plan_recovery(situation, {"a", "b"}, "b", "bob");
    ASSERT_EQ(actions.size(), 2U);
    EXPECT_EQ(text_of(actions[0], "wallet"), "b");
    EXPECT_EQ(actions[1], make_timeout_action(100));

    EXPECT_THAT([&] { plan_recovery(situation, {"b"}, "b", "bob"); },
                ThrowsMessage<RefusedError>(HasSubstr("bob is the only wallet")));
    situation.timeout = 100;
    EXPECT_THAT([&] { plan_recovery(situation, {"a"}, "b", "bob"); },
                ThrowsMessage<RefusedError>(HasSubstr("already begun")));
    situation.is_stalled = false;
    EXPECT_THAT([&] { plan_recovery(situation, {"a", "b"}, "b", "bob"); },
                ThrowsMessage<RefusedError>(HasSubstr("nothing to recover")));
}

TEST(FinalityRecovery, the_usual_timeout_is_the_last_one_that_was_not_short) {
    FakeNode fake;
    fake.answers["/v1/status"] = R"({"read_model":{}})";
    fake.answers["/v1/history/params/now?limit=50"] =
        R"({"versions":[{"value":{"params":{"finality_timeout_blocks":100}}},)"
        R"({"value":{"params":{"finality_timeout_blocks":700}}},)"
        R"({"value":{"params":{"finality_timeout_blocks":900}}}]})";
    EXPECT_EQ(find_usual_timeout(fake.node, 100), 700);
}

}  // namespace
}  // namespace client
