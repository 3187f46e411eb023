// SPDX-License-Identifier: Apache-2.0
#include "jose/jwe.hpp"

#include <gtest/gtest.h>
#include <openssl/err.h>

#include <algorithm>
#include <vector>

#include "base/base64url.hpp"

namespace {

using base::Fault;
using jose::decrypt_with_passphrase;
using jose::encrypt_with_passphrase;
using jose::kPbes2IterationsMin;

const std::string kPassphrase = "correct horse battery stäple";

jose::JweRandomness fixed_bytes() {
    return {.salt = std::string(16, 's'),
            .content_key = std::string(32, 'k'),
            .iv = std::string(12, 'i')};
}

std::string encrypted(std::string_view plaintext) {
    return encrypt_with_passphrase(plaintext, kPassphrase, kPbes2IterationsMin, "jwk+json",
                                   fixed_bytes());
}

// Made by CompactEncrypt of npm jose 6, which writes the header members in another order.
constexpr std::string_view kFromNpmJose =
    "eyJhbGciOiJQQkVTMi1IUzUxMitBMjU2S1ciLCJlbmMiOiJBMjU2R0NNIiwiY3R5IjoiandrK2pzb24iLCJwMmMiOj"
    "YwMDAwMCwicDJzIjoic1JHaG5ONGlGNnQ5bFN5cmRTU1lKdyJ9.k7gH4XcsNWUtrrMYqPhnNcRHR0inL9DugPWp4Cmt"
    "A6LcnEn99h_dOQ.8Qp4LnYod5xgJEzT.QqGOtuS_2hoWSKgWnjy9FB7CdCETOlEQ.eMl0_T2GrTwKW45EFmpfhw";

/// Returns a JWE with another protected header.
std::string jwe_with_header(std::string_view header) {
    static const std::string kGood = encrypted("text");
    return base::base64url(header) + kGood.substr(kGood.find('.'));
}

TEST(Jwe, decrypts_what_it_encrypted) {
    const std::string jwe = encrypted("the plaintext");
    EXPECT_EQ(std::ranges::count(jwe, '.'), 4);
    EXPECT_EQ(base::base64url_decode(jwe.substr(0, jwe.find('.'))),
              R"({"alg":"PBES2-HS512+A256KW","chk":"x_pdnpTQ","cty":"jwk+json","enc":"A256GCM",)"
              R"("p2c":600000,"p2s":"c3Nzc3Nzc3Nzc3Nzc3Nzcw"})");
    EXPECT_EQ(decrypt_with_passphrase(jwe, kPassphrase), "the plaintext");
}

// Threat: key-file
TEST(Jwe, refuses_a_wrong_passphrase) {
    const std::string jwe = encrypted("text");
    for (const std::string_view other : {"", "correct horse battery staple"})
        EXPECT_EQ(decrypt_with_passphrase(jwe, other).fault(), Fault::wrong_passphrase);
    EXPECT_EQ(ERR_peek_error(), 0U);
}

TEST(Jwe, refuses_a_changed_byte_in_any_part) {
    const std::string jwe = encrypted("text of some length");
    std::size_t from = 0;
    for (int part = 0; part < 5; ++part) {
        const auto end = std::min(jwe.find('.', from), jwe.size());
        std::string changed = jwe;
        char& byte = changed[(from + end) / 2];
        byte = byte == 'A' ? 'E' : 'A';
        const auto decrypted = decrypt_with_passphrase(changed, kPassphrase);
        ASSERT_FALSE(decrypted) << part;
        EXPECT_EQ(decrypted.fault(), Fault::bad_jwe) << part;
        from = end + 1;
    }
}

TEST(Jwe, does_not_take_a_changed_salt_or_count_for_a_wrong_passphrase) {
    const std::string jwe = encrypted("text");
    for (const std::string_view value : {"600000", "c3Nz"}) {
        std::string header = *base::base64url_decode(jwe.substr(0, jwe.find('.')));
        header[header.find(value)] = '7';
        EXPECT_EQ(decrypt_with_passphrase(jwe_with_header(header), kPassphrase).fault(),
                  Fault::bad_jwe);
    }
}

TEST(Jwe, decrypts_a_jwe_of_another_library) {
    EXPECT_EQ(decrypt_with_passphrase(kFromNpmJose, kPassphrase), R"({"sealed":"by npm jose"})");
}

TEST(Jwe, refuses_a_header_whose_members_were_reordered) {
    const auto reordered = jwe_with_header(
        R"({"p2s":"c3Nzc3Nzc3Nzc3Nzc3Nzcw","p2c":600000,"enc":"A256GCM","cty":"jwk+json",)"
        R"("alg":"PBES2-HS512+A256KW"})");
    EXPECT_EQ(decrypt_with_passphrase(reordered, kPassphrase).fault(), Fault::bad_jwe);
}

TEST(Jwe, refuses_headers_with_other_algorithms_members_or_values) {
    const std::string start = R"({"alg":"PBES2-HS512+A256KW","cty":"jwk+json","enc":"A256GCM",)";
    const std::string salt = R"("p2s":"c3Nzc3Nzc3Nzc3Nzc3Nzcw")";
    const std::vector<std::string> headers{
        start + R"("p2c":10000,)" + salt + "}",
        start + R"("p2c":599999,)" + salt + "}",
        start + R"("p2c":1200001,)" + salt + "}",
        start + R"("p2c":9007199254740991,)" + salt + "}",
        start + R"("p2c":0,)" + salt + "}",
        start + R"("p2c":-600000,)" + salt + "}",
        start + R"("p2c":600000.0,)" + salt + "}",
        start + R"("p2c":"600000",)" + salt + "}",
        start + R"("p2c":600000})",
        start + R"("p2c":600000,"p2s":"c3Nzc3Nzc3Nzc3Nzc3Nzcx"})",  // spare bits
        start + R"("p2c":600000,"p2s":"c3Nz"})",
        start + R"("p2c":600000,"p2s":")" + base::base64url(std::string(65, 's')) + "\"}",
        start + R"("p2c":600000,"zip":"DEF",)" + salt + "}",
        start + R"("crit":["x"],"p2c":600000,)" + salt + "}",
        start + R"("p2c":600000,"p2c":600000,)" + salt + "}",
        R"({"alg":"PBES2-HS256+A128KW","cty":"jwk+json","enc":"A256GCM","p2c":600000,)" + salt +
            "}",
        R"({"alg":"dir","cty":"jwk+json","enc":"A256GCM","p2c":600000,)" + salt + "}",
        R"({"alg":"PBES2-HS512+A256KW","cty":"jwk+json","enc":"A128GCM","p2c":600000,)" + salt +
            "}",
        R"({"alg":"PBES2-HS512+A256KW","cty":1,"enc":"A256GCM","p2c":600000,)" + salt + "}",
        R"({"alg":"PBES2-HS512+A256KW","kid":"","enc":"A256GCM","p2c":600000,)" + salt + "}",
        "[]",
        "{}",
        "",
    };
    for (const auto& header : headers)
        EXPECT_EQ(decrypt_with_passphrase(jwe_with_header(header), kPassphrase).fault(),
                  Fault::bad_jwe)
            << header;
}

TEST(Jwe, refuses_malformed_parts) {
    const std::string jwe = encrypted("text");
    const auto cut = jwe.rfind('.');
    const std::vector<std::string> texts{
        "",
        "....",
        jwe.substr(0, cut),
        jwe + ".AAAA",
        jwe + "=",
        jwe + "\n",
        ' ' + jwe,
        jwe + "AAAA",
        jwe.substr(0, cut + 1) + base::base64url(std::string(4, 't')),
        jwe.substr(0, jwe.find('.')) + ".." + jwe.substr(jwe.find('.') + 1),
        jwe.substr(0, jwe.find('.') + 1) + jwe.substr(jwe.find('.', jwe.find('.') + 1)),
        std::string(70'000, 'A') + jwe,
    };
    for (const auto& text : texts)
        EXPECT_EQ(decrypt_with_passphrase(text, kPassphrase).fault(), Fault::bad_jwe) << text;
}

}  // namespace
