// SPDX-License-Identifier: Apache-2.0
// Each command that opens a wallet waits for PBKDF2.  The function of OpenSSL 3.0 allocates and
// copies its contexts in each iteration, which takes longer than the hashes.  An attacker does not
// pay for that, so it protects nothing.  This file calls OpenSSL's SHA-512 directly.
#define OPENSSL_SUPPRESS_DEPRECATED  // SHA512_*
#include "jose/pbkdf2.hpp"

#include <openssl/crypto.h>
#include <openssl/sha.h>

#include <array>
#include <bit>
#include <cstdint>
#include <cstring>

#include "base/assert.hpp"

namespace jose {

namespace {

using Sha512Block = std::array<unsigned char, SHA512_CBLOCK>;

/// All values that depend on the passphrase.  The destructor overwrites them.
struct Pbkdf2State {
    Sha512Block key{};    // of the HMAC, padded with zeros
    SHA512_CTX inner{};   // has hashed key ^ ipad (RFC 2104)
    SHA512_CTX outer{};   // has hashed key ^ opad
    SHA512_CTX work{};    // continues one of the two
    Sha512Block block{};  // the latest digest, and the padding of SHA-512
    std::array<unsigned char, SHA512_DIGEST_LENGTH> sum{};

    ~Pbkdf2State() { OPENSSL_cleanse(this, sizeof *this); }
};

void start_hmac(SHA512_CTX& context, unsigned char pad, Sha512Block& key) {
    for (auto& byte : key) byte ^= pad;
    JOT_ASSERT(SHA512_Init(&context) == 1);
    JOT_ASSERT(SHA512_Update(&context, key.data(), key.size()) == 1);
    for (auto& byte : key) byte ^= pad;
}

/// Replaces the digest in `state.block` by its hash, which continues `start`.  The block includes
/// its padding, so the state of SHA-512 after this one block is the hash.
void hash_digest(const SHA512_CTX& start, Pbkdf2State& state) {
    std::memcpy(state.work.h, start.h, sizeof start.h);
    SHA512_Transform(&state.work, state.block.data());
    for (auto& word : state.work.h)
        if constexpr (std::endian::native == std::endian::little) word = std::byteswap(word);
    std::memcpy(state.block.data(), state.work.h, sizeof state.work.h);
}

}  // namespace

void derive_pbkdf2_key(std::string_view passphrase, std::string_view salt, int iterations,
                       Secret& key) {
    JOT_ASSERT(iterations >= 1 && key.bytes.size() <= SHA512_DIGEST_LENGTH);
    Pbkdf2State state;
    if (passphrase.size() > state.key.size()) {
        JOT_ASSERT(SHA512_Init(&state.work) == 1);
        JOT_ASSERT(SHA512_Update(&state.work, passphrase.data(), passphrase.size()) == 1);
        JOT_ASSERT(SHA512_Final(state.key.data(), &state.work) == 1);
    } else {
        passphrase.copy(reinterpret_cast<char*>(state.key.data()), state.key.size());
    }
    start_hmac(state.inner, 0x36, state.key);
    start_hmac(state.outer, 0x5c, state.key);

    // The padding of a message that consists of a key and a digest (FIPS 180-4, section 5.1.2).
    constexpr int kMessageBits = 8 * (SHA512_CBLOCK + SHA512_DIGEST_LENGTH);
    state.block[SHA512_DIGEST_LENGTH] = 0x80;
    state.block[SHA512_CBLOCK - 2] = kMessageBits / 256;
    state.block[SHA512_CBLOCK - 1] = kMessageBits % 256;

    // The first iteration hashes the salt and the number of the only block of output.
    constexpr std::array<std::uint8_t, 4> kBlockNumber{0, 0, 0, 1};
    state.work = state.inner;
    JOT_ASSERT(SHA512_Update(&state.work, salt.data(), salt.size()) == 1);
    JOT_ASSERT(SHA512_Update(&state.work, kBlockNumber.data(), kBlockNumber.size()) == 1);
    JOT_ASSERT(SHA512_Final(state.block.data(), &state.work) == 1);
    for (int iteration = 0; iteration < iterations; ++iteration) {
        if (iteration > 0) hash_digest(state.inner, state);
        hash_digest(state.outer, state);
        for (std::size_t i = 0; i < state.sum.size(); ++i) state.sum[i] ^= state.block[i];
    }
    std::memcpy(key.bytes.data(), state.sum.data(), key.bytes.size());
}

}  // namespace jose
