// SPDX-License-Identifier: Apache-2.0
// Runs the files of tests/vectors/jose.
#include <gtest/gtest.h>

#include <set>

#include "base/base64url.hpp"
#include "jose/jws.hpp"
#include "jose/value_jwe.hpp"
#include "tests/source_tree.hpp"

namespace {

using base::Json;

Json read_vectors(const std::string& name) {
    return base::parse_json(source_tree::read("tests/vectors/" + name)).value();
}

std::string decode_member(const Json& object, const char* name) {
    return base::base64url_decode(*object.find(name)->string()).value();
}

// Threat: forged-token, algorithm-confusion
TEST(SignatureVectors, accepts_exactly_the_valid_rs256_signatures) {
    const auto file = read_vectors("jose/signatures.json");
    const auto& tests = *file.find("signatures")->array();
    ASSERT_FALSE(tests.empty());
    jose::Verifier verifier;
    for (const Json& test : tests) {
        const auto index = static_cast<std::size_t>(*test.find("key")->integer());
        const auto key = jose::PublicKey::from_jwk(file.find("keys")->array()->at(index)).value();
        const auto verdict =
            verifier.verify(decode_member(test, "message"), decode_member(test, "signature"), key);
        EXPECT_EQ(static_cast<bool>(verdict), *test.find("valid") == Json{true})
            << key.bits() << " bits: " << *test.find("name")->string();
    }
}

// Threat: weak-key
TEST(SignatureVectors, accepts_exactly_the_valid_rs256_keys) {
    const auto file = read_vectors("jose/signatures.json");
    std::set<int> sizes;
    for (const Json& jwk : *file.find("keys")->array())
        sizes.insert(jose::PublicKey::from_jwk(jwk).value().bits());
    EXPECT_EQ(sizes, (std::set{2048, 3072, 4096}));
    const auto& tests = *file.find("refused_keys")->array();
    ASSERT_FALSE(tests.empty());
    for (const Json& test : tests)
        EXPECT_FALSE(jose::PublicKey::from_jwk(*test.find("jwk"))) << *test.find("name")->string();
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
