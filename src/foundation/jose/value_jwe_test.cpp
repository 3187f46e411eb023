// SPDX-License-Identifier: Apache-2.0
#include "jose/value_jwe.hpp"

#include <gtest/gtest.h>

#include "base/base64url.hpp"
#include "base/hash.hpp"

namespace jose {

namespace {

struct ValueJwe : testing::Test {
    int count = 0;
    RandomBytes random = [this](std::size_t size) {
        return base::hex(base::sha256(std::to_string(++count))).substr(0, size);
    };
    const Secret key{random(32)};
    const Secret other{random(32)};
    const std::string direct = encrypt_directly("Zoë", key, random);
    const std::string agreed = *encrypt_for("Zoë", agreement_jwk(key), random);
};

}  // namespace

TEST_F(ValueJwe, opens_only_with_its_key_and_its_algorithm) {
    EXPECT_EQ(decrypt_directly(direct, key).value_or(""), "Zoë");
    EXPECT_EQ(decrypt_as_recipient(agreed, key).value_or(""), "Zoë");
    EXPECT_FALSE(decrypt_directly(direct, other));
    EXPECT_FALSE(decrypt_as_recipient(agreed, other));
    EXPECT_FALSE(decrypt_directly(agreed, key));
    EXPECT_FALSE(decrypt_as_recipient(direct, key));
}

TEST_F(ValueJwe, opens_a_large_text_only_for_a_caller_who_expects_one) {
    const std::string text(kJweBytesMax, 'x');
    const auto large = encrypt_directly(text, key, random);
    EXPECT_FALSE(decrypt_directly(large, key));
    EXPECT_EQ(decrypt_directly(large, key, large.size()).value_or(""), text);
}

TEST_F(ValueJwe, refuses_any_changed_or_missing_character) {
    const auto decrypt = [](const std::string& jwe, const Secret& secret) {
        return decrypt_directly(jwe, secret) || decrypt_as_recipient(jwe, secret);
    };
    for (const auto& jwe : {direct, agreed})
        for (std::size_t at = 0; at < jwe.size(); ++at) {
            auto changed = jwe;
            changed[at] = jwe[at] == 'A' ? 'B' : 'A';
            EXPECT_FALSE(decrypt(changed, key)) << at;
            EXPECT_FALSE(decrypt(jwe.substr(0, at), key)) << at;
        }
}

TEST_F(ValueJwe, refuses_other_curves_and_keys_of_a_low_order) {
    for (const auto& [name, value] : {std::pair{"x", base::base64url(std::string(32, '\0'))},
                                      {"x", "AAAA"},
                                      {"crv", "P-256"},
                                      {"d", "AAAA"}}) {
        auto jwk = agreement_jwk(key);
        jwk.set(name, value);
        EXPECT_FALSE(encrypt_for("Zoë", jwk, random)) << name;
    }
}

}  // namespace jose
