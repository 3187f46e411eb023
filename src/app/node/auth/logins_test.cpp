// SPDX-License-Identifier: Apache-2.0
// The parts of the login that depend on time or on the client's address.  The scripts
// tests/functional/api/login_*.py test the whole.
#include "node/auth/logins.hpp"

#include <gtest/gtest.h>

#include "node/auth/own_origins.hpp"

namespace node {

// Threat: relayed-login
TEST(Challenges, are_accepted_once_in_time_and_only_by_their_node) {
    api::Challenges challenges{"secret"};
    const auto nonce = challenges.issue(std::string(16, 'r'), {1'000});
    EXPECT_TRUE(challenges.is_open(nonce, {1'119}));
    EXPECT_FALSE(challenges.is_open(nonce, {1'120}));
    EXPECT_FALSE(api::Challenges{"other"}.is_open(nonce, {1'000}));
    for (std::size_t i = 0; i < nonce.size(); ++i) {
        auto changed = nonce;
        changed[i] = changed[i] == 'O' ? 'P' : 'O';
        EXPECT_FALSE(challenges.is_open(changed, {1'000})) << i;
    }
    challenges.mark_used(nonce, {1'000});
    challenges.mark_used(challenges.issue(std::string(16, 's'), {1'119}), {1'119});
    EXPECT_FALSE(challenges.is_open(nonce, {1'119}));
}

TEST(Origin, is_written_as_browsers_write_it) {
    EXPECT_EQ(api::parse_origin("HTTPS://A.example:443/").value().text, "https://a.example");
    EXPECT_EQ(api::parse_origin("http://[::1]:443").value().text, "http://[::1]:443");
    EXPECT_FALSE(api::parse_origin("http://127.0.0.1.evil.example").value().is_secure());
    for (const char* url :
         {"", "a.example", "https://", "https://a/b", "https://a:1/b", "https://a:1@b",
          "https://a:65536", "https://a:", "https://a\"", "https://[]"})
        EXPECT_FALSE(api::parse_origin(url)) << url;
}

// Threat: relayed-login
TEST(OwnOrigins, include_loopback_only_for_local_clients_and_never_the_host_header) {
    const OwnOrigins origins{"0.0.0.0", {"registry.example"}, {}};
    api::Request request;
    request.host = "evil.example:8001";
    request.loopback = true;
    const auto has = [&](const char* origin) {
        return std::ranges::count(origins.of(request, 8001), origin) > 0;
    };
    EXPECT_TRUE(has("http://127.0.0.1:8001"));
    EXPECT_FALSE(has("http://registry.example:8001"));
    request.loopback = false;
    request.tls = true;
    EXPECT_TRUE(has("https://registry.example:8001"));
    for (const char* other : {"https://127.0.0.1:8001", "http://127.0.0.1:8001",
                              "https://registry.example", "https://evil.example:8001"})
        EXPECT_FALSE(has(other)) << other;
}

// Threat: wallet-requests
TEST(WalletLimits, apply_to_each_route_to_the_wallet_and_to_logins) {
    api::WalletLimits limits{8};
    api::Request request;
    request.method = "GET";
    request.caller.wallet = base::WalletId{};
    const auto count_allowed = [&](const char* route, std::int64_t now_ms) {
        int count = 0;
        while (count < 100 && !limits.charge(request, route, api::cost_of(request, 0), now_ms))
            ++count;
        return count;
    };
    for (const char* route : {"/a", "/b", "/c", "/d"}) EXPECT_EQ(count_allowed(route, 0), 10);
    EXPECT_EQ(count_allowed("/e", 0), 0);
    EXPECT_EQ(count_allowed("/a", 1'000), 2);
    request.caller.wallet = base::WalletId{base::sha256("other")};
    EXPECT_EQ(count_allowed("/a", 1'000), 10);
    for (int i = 0; i < 30; ++i) EXPECT_FALSE(limits.charge_login("alice", 0));
    EXPECT_TRUE(limits.charge_login("alice", 999));
    EXPECT_FALSE(limits.charge_login("alice", 1'000));
}

TEST(BrowserSessions, end_if_the_command_is_silent_or_the_code_is_not_used) {
    api::BrowserSessions sessions;
    const auto count_ended = [&](std::int64_t now) {
        return sessions.remove_ended({now}, [](const std::string&) { return true; })
            .count("command");
    };
    sessions.add({"id", "code", {}, {0}, {0}, "command", "page"});
    EXPECT_EQ(sessions.find("id", {base::sha256("other")}), nullptr);
    EXPECT_EQ(count_ended(59), 0U);
    EXPECT_EQ(count_ended(60), 1U);
    for (int i = 0; i < 5; ++i)
        EXPECT_EQ(sessions.add({"id", "code", {}, {0}, {299}, "command"}), i < 4);
    EXPECT_EQ(count_ended(299), 0U);
    EXPECT_EQ(count_ended(300), 1U);
    EXPECT_EQ(sessions.find_by_code("code"), nullptr);
}

}  // namespace node
