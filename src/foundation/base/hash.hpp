// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace base {

/// A SHA-256 hash.
using Hash = std::array<std::uint8_t, 32>;
/// A SHA-1 hash.  Only the ids of v1 torrents use it.
using Sha1 = std::array<std::uint8_t, 20>;

Hash sha256(std::string_view bytes);
/// Returns the hash of the concatenated parts.
Hash sha256_of(std::initializer_list<std::string_view> parts);
/// Returns SHA-256(tag ‖ first ‖ second) faster than `sha256_of`, for the nodes of Merkle trees.
Hash sha256_of_pair(std::uint8_t tag, const Hash& first, const Hash& second);
Sha1 sha1(std::string_view bytes);

/// Returns the bytes of a hash, for functions that take a string_view.
inline std::string_view view(const Hash& hash) {
    return {reinterpret_cast<const char*>(hash.data()), hash.size()};
}
inline std::string_view view(const Sha1& hash) {
    return {reinterpret_cast<const char*>(hash.data()), hash.size()};
}

std::string hex(std::string_view bytes);
inline std::string hex(const Hash& hash) { return hex(view(hash)); }
/// Reads exactly 64 lower-case digits.  Returns `bad_hex` for any other text.
Result<Hash> hash_from_hex(std::string_view text);
/// Copies exactly 32 bytes.  Returns `bad_hex` for any other number of bytes.
Result<Hash> hash_from_bytes(std::string_view bytes);

}  // namespace base
