// SPDX-License-Identifier: Apache-2.0
#include "api/records/transaction_wait.hpp"

#include <gtest/gtest.h>

namespace api {

namespace {

/// Returns the goal and the seconds, "none" or "refused".
std::string describe_wait(const std::string& method, const std::string& path,
                          const std::string& query) {
    const auto wait = parse_wait({method, path, query, "", "127.0.0.1", "127.0.0.1:1", true});
    if (!wait) return "refused";
    if (!*wait) return "none";
    EXPECT_EQ((*wait)->id.has_value(), method == "GET");
    return std::string{name_of((*wait)->goal)} + ' ' + std::to_string((*wait)->seconds);
}

}  // namespace

TEST(TransactionWait, has_one_goal_and_a_limited_time) {
    const auto path = "/v1/transactions/" + std::string(64, 'a');
    for (const auto& [query, expected] : std::vector<std::pair<std::string, std::string>>{
             {"", "none"},
             {"await=final&timeout=x", "none"},
             {"wait=final", "final 10"},
             {"height=3&timeout=0&wait=block", "block 0"},
             {"wait=saved&timeout=20", "saved 20"},
             {"wait=", "refused"},
             {"wait=%zz", "refused"},
             {"wait=true", "refused"},
             {"wait=final&wait=block", "refused"},
             {"wait=final&timeout=21", "refused"},
             {"wait=final&timeout=-1", "refused"},
             {"wait=final&timeout=0.5", "refused"},
             {"wait=final&timeout=", "refused"}}) {
        EXPECT_EQ(describe_wait("GET", path, query), expected) << query;
        EXPECT_EQ(describe_wait("POST", "/v1/tokens", query), expected) << query;
    }
    EXPECT_EQ(describe_wait("GET", "/v1/transactions/WALLET@1", "wait=final"), "refused");
    EXPECT_EQ(describe_wait("GET", "/v1/status", "wait=final"), "none");
    EXPECT_EQ(describe_wait("GET", "/v1/tokens", "wait=final"), "none");
}

}  // namespace api
