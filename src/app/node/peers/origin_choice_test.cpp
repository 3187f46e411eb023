// SPDX-License-Identifier: Apache-2.0
#include "node/peers/origin_choice.hpp"

#include <gtest/gtest.h>

#include "base/hash.hpp"

namespace node {

namespace {

struct OriginChoiceTest : testing::Test {
    using Chosen = std::set<std::string>;

    Chosen choose_after(std::chrono::seconds time) {
        choice.choose(origins, connections, now);
        return choice.choose(origins, connections, now += time);
    }

    const base::WalletId beta{base::sha256("beta")};
    OriginChoice::Origins origins{{"link"}, {{beta, "beta"}}};
    std::vector<OriginChoice::Connection> connections;
    OriginChoice choice;
    OriginChoice::Time now;
    const std::chrono::seconds wait = OriginChoice::kDirectWait;
};

}  // namespace

TEST_F(OriginChoiceTest, gives_direct_connections_some_seconds_first) {
    EXPECT_EQ(choose_after(wait - std::chrono::seconds{1}), Chosen{});
    choice.skip_wait("link");
    EXPECT_EQ(choose_after({}), Chosen{"link"});
    EXPECT_EQ(choose_after(wait), (Chosen{"beta", "link"}));
}

TEST_F(OriginChoiceTest, keeps_a_tunnel_until_a_direct_connection_replaces_it) {
    choose_after(wait);
    connections = {{beta, true, true, "beta"}};
    EXPECT_EQ(choose_after({}), Chosen{"beta"});
    connections.push_back({beta, false});
    EXPECT_EQ(choose_after(wait), Chosen{});
}

TEST_F(OriginChoiceTest, dials_again_at_once_when_a_tunnel_breaks) {
    connections = {{beta, true, true, "beta"}};
    choose_after(wait);
    connections.clear();
    EXPECT_EQ(choose_after({}), Chosen{"beta"});
}

TEST_F(OriginChoiceTest, does_not_dial_a_member_that_has_called) {
    connections = {{beta, false, true}};
    EXPECT_EQ(choose_after(wait), Chosen{});
}

TEST_F(OriginChoiceTest, lets_no_stranger_keep_it_from_the_link) {
    connections = {{}};
    EXPECT_TRUE(choose_after(wait).contains("link"));
}

}  // namespace node
