// SPDX-License-Identifier: Apache-2.0
#include "node/peers/join_report.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace {

using node::explain_waiting;
using testing::HasSubstr;
using testing::Not;

TEST(JoinReport, lists_each_address_and_why_it_failed) {
    const auto text = explain_waiting(
        {{"127.0.0.1:6881", "Connection refused"}, {"node.example:6881", "timed out"}});
    EXPECT_THAT(text, HasSubstr("\n  127.0.0.1:6881: Connection refused\n"));
    EXPECT_THAT(text, HasSubstr("\n  node.example:6881: timed out\n"));
    EXPECT_THAT(text, HasSubstr("TCP port"));
    EXPECT_THAT(text, Not(HasSubstr("--listen")));
}

TEST(JoinReport, suggests_listen_if_the_link_contains_only_local_addresses) {
    const auto text = explain_waiting({{"127.0.0.1:6881", "Connection refused"}});
    EXPECT_THAT(text, HasSubstr("--listen 0.0.0.0"));
}

TEST(JoinReport, suggests_peer_if_the_link_contains_no_address) {
    EXPECT_THAT(explain_waiting({}), HasSubstr("--peer HOST:PORT"));
}

}  // namespace
