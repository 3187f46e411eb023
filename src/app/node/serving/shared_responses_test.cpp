// SPDX-License-Identifier: Apache-2.0
#include "node/serving/shared_responses.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace node {

namespace {

constexpr std::size_t kSize = 1 << 20;

api::Response large() { return {200, "text/plain", std::string(kSize, 'x'), {}}; }

}  // namespace

TEST(SharedResponses, counts_a_response_once_if_many_connections_send_it) {
    SharedResponses responses;
    const auto state = std::make_shared<int>(1);
    std::vector<ResponsePtr> connections;
    for (int i = 0; i < 120; ++i)
        connections.push_back(responses.add(state, "/v1/blocks", large()));
    EXPECT_EQ(responses.bytes(), kSize);
    EXPECT_EQ(responses.find(state, "/v1/blocks"), connections.front());
    EXPECT_EQ(responses.find(state, "/v1/blocks/1"), nullptr);
    connections.resize(1);
    EXPECT_EQ(responses.bytes(), kSize);
    connections.clear();
    EXPECT_EQ(responses.bytes(), 0U);
    EXPECT_EQ(responses.find(state, "/v1/blocks"), nullptr);
}

TEST(SharedResponses, does_not_return_responses_for_an_older_state) {
    SharedResponses responses;
    auto state = std::make_shared<int>(1);
    const auto old = responses.add(state, "/v1/blocks", large());
    state = std::make_shared<int>(2);
    EXPECT_EQ(responses.find(state, "/v1/blocks"), nullptr);
    const auto next = responses.add(state, "/v1/blocks", large());
    EXPECT_NE(next, old);
    EXPECT_EQ(responses.bytes(), 2 * kSize);
}

TEST(SharedResponses, limits_the_total_size_of_all_responses) {
    SharedResponses responses{3 * kSize};
    const auto state = std::make_shared<int>(1);
    std::vector<ResponsePtr> sent;
    for (const char* target : {"/a", "/b", "/c"})
        sent.push_back(responses.add(state, target, large()));
    EXPECT_EQ(responses.add(state, "/d", large()), nullptr);
    EXPECT_EQ(responses.admit(large()), nullptr);
    EXPECT_NE(responses.add(state, "/a", large()), nullptr);  // shared, so it needs no memory
    EXPECT_NE(responses.add(state, "/d", {200, "text/plain", "small", {}}), nullptr);
    EXPECT_EQ(responses.bytes(), 3 * kSize);
    sent.pop_back();
    EXPECT_NE(responses.add(state, "/d", large()), nullptr);
}

TEST(SharedResponses, accepts_a_response_above_the_limit_if_it_is_the_only_one) {
    SharedResponses responses{kSize / 2};
    const auto state = std::make_shared<int>(1);
    const auto one = responses.add(state, "/a", large());
    EXPECT_NE(one, nullptr);
    EXPECT_EQ(responses.add(state, "/b", large()), nullptr);
}

}  // namespace node
