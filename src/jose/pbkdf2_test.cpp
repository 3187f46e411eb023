// SPDX-License-Identifier: Apache-2.0
#include "jose/pbkdf2.hpp"

#include <gtest/gtest.h>
#include <openssl/evp.h>

#include <string>

#include "jose/openssl_call.hpp"

namespace {

std::string varied_bytes(int size) {
    std::string text;
    for (int i = 0; i < size; ++i) text += static_cast<char>((i * 37) + (size * 101));
    return text;
}

void expect_key_of_openssl(int passphrase_size, int salt_size, int iterations, int key_size) {
    const auto passphrase = varied_bytes(passphrase_size);
    const auto salt = varied_bytes(salt_size);
    auto expected = varied_bytes(key_size);
    ASSERT_EQ(PKCS5_PBKDF2_HMAC(passphrase.data(), passphrase_size, jose::bytes(salt), salt_size,
                                iterations, EVP_sha512(), key_size, jose::bytes(expected)),
              1);
    jose::Secret key{varied_bytes(key_size)};
    jose::derive_pbkdf2_key(passphrase, salt, iterations, key);
    EXPECT_EQ(key.bytes, expected) << passphrase_size << " " << salt_size << " " << iterations;
}

TEST(Pbkdf2, agrees_with_openssl_for_passphrases_and_salts_of_up_to_three_blocks) {
    for (int size = 0; size <= 384; ++size) {
        for (const int iterations : {1, 2, 3}) {
            expect_key_of_openssl(size, 35, iterations, 32);
            expect_key_of_openssl(12, size, iterations, 64);
        }
    }
}

TEST(Pbkdf2, agrees_with_openssl_for_the_iterations_of_a_key_file) {
    expect_key_of_openssl(22, 35, 600'000, 32);
}

}  // namespace
