// SPDX-License-Identifier: Apache-2.0
#include "oidc/id_token.hpp"

#include <fmt/core.h>

#include "oidc/oidc_fixture.hpp"

namespace oidc {
namespace {

using enum Failure::Kind;

Result<void> check_login(std::string_view changes, std::int64_t now = kNow) {
    return check_id_claims(make_claims(changes), make_settings(), {"n", now});
}

TEST(ProviderJson, it_takes_what_the_parser_of_the_protocol_refuses) {
    EXPECT_EQ(base::write_json(
                  parse_provider_json(R"({"a":1,"a":[2,-0,1.50,1e3],"größe":{"b":null},)"
                                      R"("id":108123456789012345678,"low":-9007199254740993})")
                      .value()),
              R"({"a":[2,0,"1.50","1e3"],"größe":{"b":null},"id":"108123456789012345678",)"
              R"("low":"-9007199254740993"})");
    for (const std::string& text :
         {std::string{}, std::string{"[]"}, std::string{"{} x"}, std::string{"{\"a\":\"\xff\"}"},
          "{\"a\":" + std::string(50'000, '[') + std::string(50'000, ']') + '}'})
        EXPECT_FALSE(parse_provider_json(text)) << text.substr(0, 20);
}

TEST(ProviderJson, a_quotation_is_one_short_line) {
    EXPECT_EQ(quote("a\x1b[2J\u202e\"b\r\nTrace"), R"("a\u001b[2J\u202e\"b")");
    EXPECT_EQ(quote(std::string(199, 'a') + "äö"), '"' + std::string(199, 'a') + "ä\"");
}

TEST(IdToken, only_the_named_key_for_signatures_verifies_it) {
    const auto signature = parse_id_token(sign_id_token(make_claims())).value().signature;
    EXPECT_EQ(verify_signature(signature, make_key_set("alice")), Verdict::valid);
    EXPECT_EQ(verify_signature(signature, make_key_set("bob", R"({"kid":"alice"})")),
              Verdict::invalid);
    for (const auto* change : {R"({"kid":"other"})", R"({"use":"enc"})", R"({"alg":"PS256"})",
                               R"({"e":"AQ"})", R"({"n":"AQAB"})", R"({"n":7})", R"({"n":"!"})"})
        EXPECT_EQ(verify_signature(signature, make_key_set("alice", change)), Verdict::no_key)
            << change;
    auto changed = signature;
    changed.input += 'A';
    EXPECT_EQ(verify_signature(changed, make_key_set("alice")), Verdict::invalid);
    changed = signature;
    changed.algorithm = "ES256";
    EXPECT_EQ(verify_signature(changed, make_key_set("alice", R"({"crv":"P-256","x":"AQ"})")),
              Verdict::no_key);
}

TEST(IdToken, a_key_may_lack_its_id_and_have_a_leading_zero_and_padding) {
    const auto modulus = base::base64url('\0' + test_keys::signer("alice")->key().modulus());
    const auto keys = make_key_set("alice", R"({"kid":null,"n":")" + modulus + R"(="})");
    const auto token = parse_id_token(sign_id_token(make_claims(), "alice", R"({"kid":null})"));
    EXPECT_EQ(verify_signature(token.value().signature, keys), Verdict::valid);
}

TEST(IdToken, other_algorithms_and_forms_are_refused) {
    for (const auto* header : {R"({"alg":"none"})", R"({"alg":"HS256"})", R"({"alg":null})"})
        EXPECT_THAT(parse_id_token(sign_id_token(make_claims(), "alice", header)),
                    FailsWith(refused, "has the algorithm"));
    EXPECT_THAT(parse_id_token(sign_id_token(make_claims(), "alice", R"({"crit":["b64"]})")),
                FailsWith(refused, "crit"));
    EXPECT_THAT(parse_id_token(""), FailsWith(refused, "is missing"));
    EXPECT_THAT(parse_id_token("e30.W10."), FailsWith(refused, "not a valid JWT"));
    EXPECT_THAT(parse_id_token("a.b.c.d.e"), FailsWith(refused, "encrypted"));
    EXPECT_THAT(parse_id_token(std::string(kIdTokenBytesMax + 1, 'a')),
                FailsWith(refused, "64 KiB"));
}

TEST(IdToken, each_wrong_claim_is_named) {
    for (const auto& [changes, words] :
         {std::pair{R"({"iss":"https://login.example.org/"})", "has the issuer"},
          {R"({"iss":"login.example.org"})", "has the issuer"},
          {R"({"aud":"other"})", "has the audience \"other\""},
          {R"({"aud":[]})", "has the audience"},
          {R"({"aud":["node","other"]})", "azp"},
          {R"({"azp":"other"})", "azp"},
          {R"({"nonce":"m"})", "nonce"},
          {R"({"nonce":null})", "nonce"},
          {R"({"sub":null})", "no subject"},
          {R"({"exp":null})", "lacks iat or exp"},
          {R"({"exp":1e300})", "lacks iat or exp"},
          {R"({"exp":"nan"})", "lacks iat or exp"},
          {R"({"exp":1799999879})", "expired 121 seconds ago"},
          {R"({"nbf":1800000121})", "valid only in 121 seconds"}})
        EXPECT_THAT(check_login(changes), FailsWith(refused, words)) << changes;
}

TEST(IdToken, the_habits_of_providers_are_accepted) {
    for (const auto* changes :
         {R"({"aud":["node"]})", R"({"aud":["other","node"],"azp":"node"})",
          R"({"iat":1799999700,"nbf":1799999700})", R"({"iat":1800000060.25,"exp":1.9e9})"})
        EXPECT_TRUE(check_login(changes)) << changes;
    EXPECT_TRUE(check_id_claims(make_claims(R"({"iss":"accounts.google.com"})"),
                                make_settings("https://accounts.google.com"), {"n", kNow}));
}

TEST(IdToken, a_refresh_keeps_the_subject_and_may_drop_the_nonce) {
    const auto check = [](std::string_view changes) {
        return check_id_claims(make_claims(changes), make_settings(), {"n", kNow, {}, "17"});
    };
    EXPECT_TRUE(check(R"({"nonce":null})"));
    EXPECT_THAT(check(R"({"nonce":"m"})"), FailsWith(refused, "nonce"));
    EXPECT_THAT(check(R"({"sub":"18"})"), FailsWith(refused, "another subject"));
}

TEST(IdToken, only_a_recent_auth_time_proves_a_new_login) {
    const auto check = [](std::int64_t login, std::int64_t issued) {
        const auto changes =
            fmt::format(R"({{"auth_time":{},"iat":{}}})", kNow + login, kNow + issued);
        return check_id_claims(make_claims(changes), make_settings(), {"n", kNow, kNow - 20});
    };
    EXPECT_TRUE(check(-10, 0));
    EXPECT_TRUE(check(-302, -300));
    EXPECT_THAT(check(-60, 0), FailsWith(refused, "shows no new login"));
    EXPECT_THAT(check_id_claims(make_claims(), make_settings(), {"n", kNow, kNow}),
                FailsWith(refused, "has no auth_time"));
}

}  // namespace
}  // namespace oidc
