// SPDX-License-Identifier: Apache-2.0
// The secret with which a browser stays signed in.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

#include "api/access/kept_secrets.hpp"
#include "client/client.hpp"
#include "client/sign_in.hpp"
#include "test_node/test_node.hpp"

namespace api {

namespace {

using namespace std::chrono_literals;

struct StayingSignedIn : testing::Test {
    test_node::TestNode node;

    [[nodiscard]] auto keep(const std::string& body, const char* user = "alice") const {
        return node.user(user).node.send("POST", "/v1/login/keep", {"application/json", body});
    }
    [[nodiscard]] std::string deposit(int seconds = 900) const {
        const auto reply = keep(fmt::format(R"({{"secret":"s","seconds":{}}})", seconds));
        return client::text_of(base::parse_json(reply.body).value(), "ticket");
    }
    [[nodiscard]] int prolong(const std::string& ticket, int seconds,
                              const char* user = "alice") const {
        return keep(fmt::format(R"({{"ticket":"{}","seconds":{}}})", ticket, seconds), user).status;
    }
    [[nodiscard]] bool resumes(const std::string& ticket) const {
        Request request;
        request.set_target("POST", "/v1/login/resume");
        request.content_type = "application/json";
        request.body = R"({"ticket":")" + ticket + R"("})";
        const auto response = node.send(request);
        EXPECT_EQ(response.status, response.body == "{\"secret\":\"s\"}\n" ? 200 : 404)
            << response.body;
        return response.status == 200;
    }
};

}  // namespace

// Threat: unattended-page
TEST_F(StayingSignedIn, ends_after_the_idle_time_and_after_twelve_hours) {
    const auto idle = deposit();
    const auto used = deposit(14'400);
    EXPECT_FALSE(resumes(idle + '0'));
    node.clock().sleep_for(14min);
    EXPECT_TRUE(resumes(idle));
    node.clock().sleep_for(2min);
    EXPECT_FALSE(resumes(idle));
    EXPECT_EQ(prolong(idle, 900), 404);
    for (int turn = 0; turn < 4; ++turn) {
        EXPECT_EQ(prolong(used, 14'400), 200);
        EXPECT_TRUE(resumes(used));
        node.clock().sleep_for(3h);
    }
    EXPECT_FALSE(resumes(used));
}

TEST_F(StayingSignedIn, ends_with_a_deletion_and_a_logout) {
    auto ticket = deposit();
    EXPECT_EQ(prolong(ticket, 0, "bob"), 404);
    EXPECT_TRUE(resumes(ticket));
    EXPECT_EQ(prolong(ticket, 0), 200);
    EXPECT_FALSE(resumes(ticket));

    ticket = deposit();
    const auto& alice = node.user("alice");
    const auto login = client::log_in(alice.key, alice.node, {"sessions"});
    Request logout;
    logout.set_target("POST", "/v1/logout");
    logout.authorization = "Bearer " + client::text_of(login, "access_token");
    logout.content_type = "application/json";
    logout.body = R"({"wallet":")" + alice.wallet() + R"("})";
    EXPECT_EQ(node.send(logout).status, 200);
    EXPECT_FALSE(resumes(ticket));
}

TEST_F(StayingSignedIn, ends_with_the_wallet) {
    const auto ticket = deposit();
    node.user("founder").submit(R"([{"action":"revoke_wallet","wallet":")" +
                                node.user("alice").wallet() + R"("}])");
    EXPECT_FALSE(resumes(ticket));
}

TEST_F(StayingSignedIn, has_limits) {
    const auto first = deposit(60);
    std::vector<std::string> later;
    while (later.size() < KeptSecrets::kOfWalletMax) later.push_back(deposit());
    EXPECT_FALSE(resumes(first));
    EXPECT_TRUE(resumes(later.front()));
    for (const auto& body : std::vector<std::string>{
             "", "{}", R"({"secret":"s"})", R"({"secret":"","seconds":1})",
             R"({"secret":1,"seconds":1})", R"({"secret":"s","seconds":-1})",
             R"({"secret":"s","seconds":43201})", R"({"secret":"s","ticket":"t","seconds":1})",
             R"({"seconds":1,"secret":")" + std::string(129, 's') + R"("})"})
        EXPECT_EQ(keep(body).status, 400) << body;
}

}  // namespace api
