// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <bit>
#include <compare>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

#include "base/base64url.hpp"
#include "base/hash.hpp"

namespace base {

/// A hash that identifies something.  `Kind` makes ids of blocks, keys and so on different types,
/// so that the compiler finds mix-ups.
template <class Kind>
struct Id {
    Hash hash{};
    bool operator==(const Id&) const = default;
    /// The order of the bytes.  The first eight nearly always decide, which saves a call of memcmp.
    std::strong_ordering operator<=>(const Id& other) const {
        const auto order = first_bytes() <=> other.first_bytes();
        return order != 0 ? order : hash <=> other.hash;
    }
    [[nodiscard]] std::string hex() const { return base::hex(hash); }
    [[nodiscard]] std::uint64_t first_bytes() const {
        std::uint64_t bytes = 0;
        std::memcpy(&bytes, hash.data(), sizeof bytes);
        return std::endian::native == std::endian::little ? std::byteswap(bytes) : bytes;
    }
};

using BlockId = Id<struct BlockKind>;      // SHA-256 of a block token's text
using EntryId = Id<struct EntryKind>;      // SHA-256 of a transaction's (or vote's) text
using KeyId = Id<struct KeyKind>;          // RFC 7638 thumbprint of a public key
using WalletId = Id<struct WalletKind>;    // thumbprint of a wallet's first key
using TorrentId = Id<struct TorrentKind>;  // v2 info-hash (BEP 52)
using ValueId = Id<struct ValueKind>;      // of a private value
/// The id of a network is the id of its block 0.
using NetworkId = BlockId;

/// Ids of keys and wallets are written as 43 characters of base64url (RFC 7638), all others as hex.
template <class Kind>
std::string text(const Id<Kind>& id) {
    return base64url(view(id.hash));
}
template <class AnyId>
Result<AnyId> id_from_text(std::string_view text) {
    const auto bytes = base64url_decode(text);
    if (!bytes || bytes->size() != sizeof(Hash)) return Fault::bad_base64url;
    return AnyId{*hash_from_bytes(*bytes)};
}
template <class AnyId>
Result<AnyId> id_from_hex(std::string_view text) {
    const auto hash = hash_from_hex(text);
    if (!hash) return Fault::bad_hex;
    return AnyId{*hash};
}

/// The number of blocks before a block.
struct Height {
    std::int64_t value = 0;
    auto operator<=>(const Height&) const = default;
    [[nodiscard]] Height next() const { return {value + 1}; }
};

/// Seconds since 1970-01-01 00:00 UTC, as in the JWT member `iat`.
struct Time {
    std::int64_t seconds = 0;
    auto operator<=>(const Time&) const = default;
};

}  // namespace base
