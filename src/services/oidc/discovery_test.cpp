// SPDX-License-Identifier: Apache-2.0
#include "oidc/discovery.hpp"

#include "oidc/answers.hpp"
#include "oidc/oidc_fixture.hpp"

namespace oidc {
namespace {

using enum Failure::Kind;
using testing::AllOf;
using testing::EndsWith;
using testing::HasSubstr;

Result<Metadata> discover(std::string_view changes,
                          const std::string& issuer = make_settings().issuer) {
    const auto document = base::Json::object({{"issuer", issuer},
                                              {"authorization_endpoint", "https://a.example/?p=1"},
                                              {"token_endpoint", "https://t.example/"},
                                              {"jwks_uri", "https://k.example/"}});
    return read_metadata(edit(document, changes), issuer);
}

TEST(Discovery, the_issuer_is_exact_and_each_endpoint_has_tls) {
    EXPECT_THAT(discover(R"({"issuer":"https://login.example.org/"})"),
                FailsWith(misconfigured, "exactly the same"));
    EXPECT_THAT(discover(R"({"issuer":"https://login.example.org/{tenantid}/v2.0"})"),
                FailsWith(misconfigured, "your own tenant"));
    for (const auto* changes :
         {R"({"token_endpoint":"http://t.example/"})", R"({"jwks_uri":"http://127.0.0.1:1/"})",
          R"({"authorization_endpoint":"javascript:x"})", R"({"jwks_uri":null})",
          R"({"userinfo_endpoint":"https://u.example/\r\nA: b"})"})
        EXPECT_THAT(discover(changes), FailsWith(misconfigured, "https://")) << changes;
    EXPECT_THAT(discover(R"({"jwks_uri":"http://k.example/"})", "http://127.0.0.1:1"),
                FailsWith(misconfigured, "jwks_uri"));
    EXPECT_EQ(write_discovery_url("https://a.example/b/"),
              "https://a.example/b/.well-known/openid-configuration");
}

TEST(Discovery, each_vendor_gets_the_parameters_that_give_a_refresh_token) {
    const auto write = [](const std::string& issuer, std::optional<std::int64_t> fresh = {}) {
        const auto metadata =
            discover(R"({"scopes_supported":["profile","groups","offline_access"]})", issuer);
        // The verifier is that of RFC 7636, appendix B.
        return write_login_url(
            metadata.value(), make_settings(issuer),
            {"https://n.example/", "s", "n", "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk", fresh});
    };
    EXPECT_EQ(write("https://login.example.org"),
              "https://a.example/?p=1&response_type=code&client_id=node&redirect_uri=https%3A%2F%2F"
              "n.example%2F&scope=openid%20profile%20groups%20offline_access&state=s&nonce=n&code_"
              "challenge=E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM&code_challenge_method=S256&"
              "prompt=consent");
    EXPECT_THAT(write("https://login.example.org", 1), EndsWith("=login%20consent&max_age=30"));
    EXPECT_THAT(write("https://login.microsoftonline.com/t/v2.0"), EndsWith("=S256"));
    EXPECT_THAT(write("https://login.microsoftonline.com/t/v2.0", 1),
                EndsWith("=login&max_age=30"));
    EXPECT_THAT(write("https://accounts.google.com"), EndsWith("=consent&access_type=offline"));
    EXPECT_THAT(write("https://accounts.google.com", 1),
                AllOf(HasSubstr("prompt=select_account"), HasSubstr("auth_time")));
}

TEST(Discovery, google_is_asked_for_the_address_that_brings_hd) {
    auto settings = make_settings("https://accounts.google.com");
    settings.required_claims["hd"] = {"example.org"};
    EXPECT_THAT(write_login_url(discover("{}", settings.issuer).value(), settings, {}),
                HasSubstr("scope=openid%20profile%20email&"));
}

TEST(TokenAnswer, only_a_refusal_by_the_provider_itself_ends_a_session) {
    const auto read = [](int status, const char* body, bool is_refresh = true) {
        return read_tokens({status, "", body}, is_refresh, {"", "to/ken"});
    };
    EXPECT_THAT(read(400, R"({"error":"invalid_grant"})"), FailsWith(ended, "invalid_grant"));
    EXPECT_THAT(read(400, R"({"error":"invalid_request"})"), FailsWith(ended, "invalid_request"));
    EXPECT_THAT(read(500, R"({"error":"invalid_request"})"), FailsWith(ended, "invalid_request"));
    EXPECT_THAT(read(500, R"({"error":"server_error"})"), FailsWith(unavailable, "500"));
    EXPECT_THAT(read(400, ""), FailsWith(ended, "400"));
    EXPECT_THAT(read(400, R"({"error":"invalid_grant"})", false), FailsWith(refused, "the code"));
    EXPECT_THAT(read(400, R"({"error":"invalid_client"})"), FailsWith(misconfigured, "secret"));
    EXPECT_THAT(read(403, "<html>"), FailsWith(misconfigured, "403"));
    EXPECT_THAT(read(200, "<html>"), FailsWith(misconfigured, "JSON"));
    EXPECT_THAT(read(429, R"({"error":"slow_down"})"), FailsWith(unavailable, "429"));
    EXPECT_THAT(read(400, R"({"error":"server_error"})"), FailsWith(unavailable, "server_error"));
    EXPECT_THAT(read(400, R"({"error":"x","error_description":"Bad to/ken or to%2Fken"})"),
                FailsWith(ended, "\"x: Bad *** or ***\""));
}

}  // namespace
}  // namespace oidc
