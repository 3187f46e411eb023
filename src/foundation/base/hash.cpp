// SPDX-License-Identifier: Apache-2.0
#define OPENSSL_SUPPRESS_DEPRECATED  // SHA256_*
#include "base/hash.hpp"

#include <openssl/evp.h>
#include <openssl/sha.h>

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstring>

#include "base/assert.hpp"

namespace base {

namespace {

constexpr std::string_view kHexDigits = "0123456789abcdef";

/// Returns -1 for other characters.  A table is faster than branches, because digits are random.
int digit(char c) {
    static constexpr auto kDigitValues = [] {
        std::array<std::int8_t, 256> values{};
        values.fill(-1);
        for (std::int8_t value = 0; const char known : kHexDigits)
            values.at(static_cast<unsigned char>(known)) = value++;
        return values;
    }();
    return kDigitValues[static_cast<unsigned char>(c)];
}

void write_big_endian(std::uint32_t number, std::uint8_t* out) {
    if constexpr (std::endian::native == std::endian::little) number = std::byteswap(number);
    std::memcpy(out, &number, sizeof number);
}

}  // namespace

Hash sha256(std::string_view bytes) { return sha256_of({bytes}); }

Hash sha256_of(std::initializer_list<std::string_view> parts) {
    // OpenSSL's newer EVP functions allocate a context for each hash, which takes as long as
    // hashing a short text.  The state of a block needs thousands of short hashes.
    Hash hash{};
    SHA256_CTX context;
    JOT_ASSERT(SHA256_Init(&context) == 1);
    for (const auto part : parts)
        JOT_ASSERT(SHA256_Update(&context, part.data(), part.size()) == 1);
    JOT_ASSERT(SHA256_Final(hash.data(), &context) == 1);
    return hash;
}

Hash sha256_of_pair(std::uint8_t tag, const Hash& first, const Hash& second) {
    // The input includes its padding (FIPS 180-4, section 5.1.1).  So OpenSSL copies nothing, and
    // its state after one update is the hash.
    constexpr std::uint32_t kBytes = 1 + (2 * sizeof(Hash));
    std::array<std::uint8_t, 2 * SHA256_CBLOCK> padded{tag};
    std::memcpy(&padded[1], first.data(), first.size());
    std::memcpy(&padded[1 + first.size()], second.data(), second.size());
    padded[kBytes] = 0x80;
    write_big_endian(8 * kBytes, &padded[padded.size() - sizeof kBytes]);
    static const auto kStart = [] {
        SHA256_CTX start;
        JOT_ASSERT(SHA256_Init(&start) == 1);
        return start;
    }();
    auto context = kStart;
    JOT_ASSERT(SHA256_Update(&context, padded.data(), padded.size()) == 1);
    Hash hash{};
    for (std::size_t i = 0; i < std::size(context.h); ++i)
        write_big_endian(context.h[i], &hash[4 * i]);
    return hash;
}

Sha1 sha1(std::string_view bytes) {
    // Fetching the digest takes longer than a short hash, so it is done once.
    static const EVP_MD* const kSha1 = EVP_MD_fetch(nullptr, "SHA1", nullptr);
    Sha1 hash{};
    JOT_ASSERT(EVP_Digest(bytes.data(), bytes.size(), hash.data(), nullptr, kSha1, nullptr) == 1);
    return hash;
}

std::string hex(std::string_view bytes) {
    std::string text(2 * bytes.size(), '\0');
    for (char* out = text.data(); const char c : bytes) {
        const auto byte = static_cast<unsigned char>(c);
        *out++ = kHexDigits[byte >> 4U];
        *out++ = kHexDigits[byte & 15U];
    }
    return text;
}

Result<Hash> hash_from_hex(std::string_view text) {
    Hash hash{};
    if (text.size() != 2 * hash.size()) return Fault::bad_hex;
    for (std::size_t i = 0; i < hash.size(); ++i) {
        const int high = digit(text[2 * i]);
        const int low = digit(text[(2 * i) + 1]);
        if (high < 0 || low < 0) return Fault::bad_hex;
        hash.at(i) = static_cast<std::uint8_t>((high * 16) + low);
    }
    return hash;
}

Result<Hash> hash_from_bytes(std::string_view bytes) {
    Hash hash{};
    if (bytes.size() != hash.size()) return Fault::bad_hex;
    std::ranges::transform(bytes, hash.begin(),
                           [](char c) { return static_cast<std::uint8_t>(c); });
    return hash;
}

}  // namespace base
