// SPDX-License-Identifier: Apache-2.0
// What depends on time and on earlier requests.  tests/foreign/sign_on_providers.py has the flow
// with a real provider.
#include "oidc/provider.hpp"

#include <map>
#include <mutex>

#include "http/http_server.hpp"
#include "oidc/oidc_fixture.hpp"
#include "os/whole_file.hpp"
#include "tests/support/temporary_folder.hpp"

namespace oidc {
namespace {

using enum Failure::Kind;
using testing::ElementsAre;

class ProviderTest : public testing::Test {
  protected:
    ProviderTest() {
        answer(
            "/.well-known/openid-configuration",
            base::Json::object({{"issuer", url_},
                                {"authorization_endpoint", url_ + "/login"},
                                {"token_endpoint", url_ + "/token"},
                                {"jwks_uri", url_ + "/keys"},
                                {"userinfo_endpoint", url_ + "/me"},
                                {"token_endpoint_auth_methods_supported",
                                 base::Json::Array{"client_secret_basic", "client_secret_post"}}}));
        answer("/keys", make_key_set("alice"));
        answer("/me", base::Json::object({{"sub", "17"}}));
        issue("first");
    }

    void answer(const std::string& path, const base::Json& body, int status = 200) {
        const std::scoped_lock lock{mutex_};
        answers_[path] = {status, "application/json", base::write_json(body), {}};
    }
    /// Without a key, the answer has no ID token.
    void issue(const std::string& refresh_token, const std::string& key = "alice",
               std::string_view changes = "{}") {
        auto claims = make_claims(changes);
        claims.set("iss", url_);
        auto tokens = base::Json::object({{"access_token", "a"}, {"refresh_token", refresh_token}});
        if (!key.empty()) tokens.set("id_token", sign_id_token(claims, key));
        answer("/token", tokens);
    }
    std::vector<api::Request> requests(const std::string& path) {
        const std::scoped_lock lock{mutex_};
        return requests_[path];
    }
    Result<Account> log_in(std::int64_t now = kNow) {
        return provider.redeem({"https://n.example/", "s", "n", "v"}, "code", "", now);
    }
    void store_secret(std::string_view secret) {
        os::write_file(folder_ / kSecretFile, secret, 0600);
    }

  private:
    api::Response handle(const api::Request& request) {
        const std::scoped_lock lock{mutex_};
        requests_[request.path].push_back(request);
        if (request.authorization.starts_with("Basic"))
            return {401, "application/json", R"({"error":"invalid_client"})", {}};
        return answers_[request.path];
    }
    [[nodiscard]] std::shared_ptr<const Settings> share_settings() const {
        auto settings = make_settings(url_);
        settings.secret_file = folder_ / kSecretFile;
        return std::make_shared<const Settings>(settings);
    }

    TemporaryFolder folder_;
    std::mutex mutex_;
    std::map<std::string, api::Response> answers_;
    std::map<std::string, std::vector<api::Request>> requests_;
    http::HttpServer server_{{}, [this](const api::Request& request, const http::Respond& respond) {
                                 respond(handle(request));
                             }};
    std::string url_ = server_.local_url();

  protected:
    Provider provider{share_settings()};
};

TEST_F(ProviderTest, an_unknown_key_is_fetched_within_a_limit) {
    EXPECT_TRUE(log_in());
    EXPECT_TRUE(log_in());
    EXPECT_EQ(requests("/keys").size(), 1U);
    issue("first", "bob");
    for (int attempt = 0; attempt < 3; ++attempt)
        EXPECT_THAT(log_in(), FailsWith(refused, "does not publish"));
    answer("/keys", make_key_set("bob"));
    EXPECT_THAT(log_in(kNow + 59), FailsWith(unavailable, "in a minute"));
    EXPECT_EQ(requests("/keys").size(), 4U);
    EXPECT_TRUE(log_in(kNow + 60));
    EXPECT_EQ(requests("/.well-known/openid-configuration").size(), 1U);
}

TEST_F(ProviderTest, a_withdrawn_key_ends_after_an_hour) {
    EXPECT_TRUE(log_in());
    answer("/keys", make_key_set("bob"));
    EXPECT_THAT(log_in(kNow + 3'600), FailsWith(refused, "does not publish"));
}

TEST_F(ProviderTest, a_failed_refresh_does_not_lose_the_new_token) {
    const auto first = log_in().value().refresh_token;
    issue("second", "");
    answer("/me", {}, 503);
    const auto failed = provider.refresh(first, kNow);
    ASSERT_THAT(failed, FailsWith(unavailable, "UserInfo"));
    issue("", "alice", R"({"name":null,"groups":["audit"]})");
    answer("/me", base::Json::object({{"sub", "17"}}));
    const auto account = provider.refresh(failed.error().refresh_token, kNow).value();
    EXPECT_EQ(account.name, "Anna");
    EXPECT_THAT(account.roles, ElementsAre("reader"));
    EXPECT_TRUE(provider.refresh(account.refresh_token, kNow));
    EXPECT_THAT(requests("/token").back().body, testing::HasSubstr("refresh_token=second"));
}

TEST_F(ProviderTest, a_session_ends_if_a_refresh_does_not_repeat_the_groups) {
    const auto token = log_in().value().refresh_token;
    issue("", "");
    EXPECT_THAT(provider.refresh(token, kNow), FailsWith(ended, "no longer states"));
}

TEST_F(ProviderTest, groups_that_leave_userinfo_are_gone) {
    const auto token = log_in().value().refresh_token;
    issue("", "");
    answer("/me", base::Json::object({{"sub", "17"}, {"groups", "audit"}}));
    const auto later = provider.refresh(token, kNow).value();
    EXPECT_THAT(later.roles, ElementsAre("reader"));
    answer("/me", base::Json::object({{"sub", "17"}}));
    const auto last = provider.refresh(later.refresh_token, kNow);
    ASSERT_THAT(last, FailsWith(no_role, "no group"));
    EXPECT_EQ(last.error().account->id, "17");
    answer("/me", {}, 401);
    EXPECT_THAT(provider.refresh(token, kNow), FailsWith(ended, "401"));
}

TEST_F(ProviderTest, the_token_of_another_issuer_is_not_sent) {
    const auto token = parse_provider_json(log_in().value().refresh_token).value();
    const auto foreign = base::write_json(edit(token, R"({"iss":"https://old.example"})"));
    for (const auto& text : {foreign, std::string{"damaged"}})
        EXPECT_THAT(provider.refresh(text, kNow), FailsWith(ended, "not of this provider"));
    EXPECT_EQ(requests("/token").size(), 1U);
}

TEST_F(ProviderTest, a_new_secret_applies_at_once_in_the_way_that_the_provider_accepts) {
    store_secret("a b\r\n");
    EXPECT_TRUE(log_in());
    store_secret("new");
    EXPECT_TRUE(log_in());
    const auto sent = requests("/token");
    ASSERT_EQ(sent.size(), 3U);
    EXPECT_EQ(sent[0].authorization, "Basic bm9kZTphJTIwYg==");  // node:a%20b
    EXPECT_THAT(sent[1].body, testing::EndsWith("&client_id=node&client_secret=a%20b"));
    EXPECT_THAT(sent[2].body, testing::EndsWith("&client_secret=new"));
}

TEST_F(ProviderTest, an_answer_has_a_limit) {
    answer("/keys", base::Json::object({{"keys", std::string(256 * 1024, 'a')}}));
    EXPECT_THAT(log_in(), FailsWith(misconfigured, "more than 256 KiB"));
}

}  // namespace
}  // namespace oidc
