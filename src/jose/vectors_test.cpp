// SPDX-License-Identifier: Apache-2.0
// Runs the files of tests/vectors/wycheproof and tests/vectors/jose.
//
// No token of Wycheproof has a header that `parse_jws` accepts, so that function would refuse all
// of them before a signature is checked.  Therefore these tests split the tokens themselves.  They
// do not read the header to refuse a token: only the decoder, PublicKey and Verifier decide.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/base64url.hpp"
#include "jose/jws.hpp"
#include "jose/value_jwe.hpp"
#include "tests/source_tree.hpp"

namespace {

using base::Json;
using Counts = std::map<std::string, int>;

Json read_vectors(const std::string& name) {
    return base::parse_json(source_tree::read("tests/vectors/" + name)).value();
}

Json::Array keys_of(const Json& group) {
    const Json* key = group.find(group.find("public") != nullptr ? "public" : "private");
    return key->find("keys") != nullptr ? *key->find("keys")->array() : Json::Array{*key};
}

/// Removes the members that allow RS256 signatures.  Any other value stays for `from_jwk` to
/// refuse, unless `all` is set.
Json without_labels(Json jwk, bool all) {
    const auto labels = base::parse_json(R"({"alg":"RS256","key_ops":["verify"],"use":"sig"})");
    for (const auto& [name, value] : *labels->members())
        if (jwk.find(name) != nullptr && (all || *jwk.find(name) == value)) jwk.erase(name);
    jwk.erase("kid");
    return jwk;
}

bool is_signed(std::string_view token, const Json& group, bool ignore_labels) {
    const auto dot = token.rfind('.');
    const auto signature = base::base64url_decode(token.substr(dot + 1));
    return signature && std::ranges::any_of(keys_of(group), [&](const Json& jwk) {
               const auto key = jose::PublicKey::from_jwk(without_labels(jwk, ignore_labels));
               return key && jose::Verifier{}.verify(token.substr(0, dot), *signature, *key);
           });
}

/// Requires: the token is valid.
bool uses_rs256(std::string_view token) {
    const auto header = base::base64url_decode(token.substr(0, token.find('.')));
    return *base::parse_json(header.value()).value().find("alg") == Json{"RS256"};
}

Counts run_wycheproof(const std::string& name, const std::set<std::int64_t>& defective) {
    const auto file = read_vectors("wycheproof/" + name);
    Counts counts;
    for (const Json& group : *file.find("testGroups")->array())
        for (const Json& test : *group.find("tests")->array()) {
            const auto id = *test.find("tcId")->integer();
            if (defective.contains(id)) continue;
            const auto& token = *test.find("jws")->string();
            auto result = *test.find("result")->string();
            if (result == "valid" && !uses_rs256(token)) result = "unsupported";
            ++counts[result];
            EXPECT_EQ(is_signed(token, group, result == "unsupported"), result == "valid") << id;
            EXPECT_FALSE(jose::parse_jws(token)) << id;
        }
    return counts;
}

// Threat: forged-token, algorithm-confusion
TEST(Wycheproof, accepts_exactly_the_valid_rs256_signatures) {
    // The README next to the file explains the defects.
    EXPECT_EQ(
        run_wycheproof("json_web_signature_test.json", {346, 347, 350, 351, 367, 370, 372, 373}),
        (Counts{{"valid", 8}, {"unsupported", 32}, {"invalid", 353}}));
}

// Threat: weak-key
TEST(Wycheproof, accepts_exactly_the_valid_rs256_keys) {
    EXPECT_EQ(run_wycheproof("json_web_key_test.json", {}),
              (Counts{{"valid", 1}, {"unsupported", 4}, {"invalid", 21}}));
}

// Threat: forged-token, algorithm-confusion
TEST(AttackVectors, refuses_every_attack_vector) {
    const auto file = read_vectors("jose/attacks.json");
    const auto key = jose::PublicKey::from_jwk(*file.find("jwk")).value();
    const auto& tests = *file.find("tests")->array();
    ASSERT_FALSE(tests.empty());
    for (const Json& test : tests) {
        const auto jws = jose::parse_jws(*test.find("token")->string(), jose::Typ::transaction);
        const bool accepted =
            jws && jose::Verifier{}.verify(*jws, key) && base::parse_json(jws->payload);
        EXPECT_EQ(accepted, *test.find("result") == Json{"valid"}) << *test.find("name")->string();
    }
}

TEST(AttackVectors, refuses_every_encrypted_attack_vector) {
    const Json jwe = *read_vectors("jose/attacks.json").find("jwe");
    const auto secret = [&](const char* alg, const char* member) {
        return base::base64url_decode(*jwe.find("keys")->find(alg)->find(member)->string()).value();
    };
    const jose::Secret direct{secret("dir", "k")};
    const jose::Secret recipient{secret("ECDH-ES+A256KW", "d")};
    for (const Json& test : *jwe.find("tests")->array()) {
        const auto& token = *test.find("token")->string();
        EXPECT_EQ(jose::decrypt_directly(token, direct) ||
                      jose::decrypt_as_recipient(token, recipient),
                  *test.find("result") == Json{"valid"})
            << *test.find("name")->string();
    }
}

}  // namespace
