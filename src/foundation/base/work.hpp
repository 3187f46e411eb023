// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/hash.hpp"
#include "base/int128.hpp"
#include "base/result.hpp"

namespace base {

// The proof of work.  Miners and the validation of blocks use the same definitions.

/// Returns true if the hash, as a big-endian number, times the difficulty is below 2^256.  The
/// difficulty is the expected number of attempts.  A difficulty of 256 requires two leading zeros
/// in hex.
bool meets_difficulty(const Hash& work_hash, std::int64_t difficulty);

/// The work of a chain is the sum of its difficulties.  Blocks state it as 32 lower-case
/// hexadecimal digits, because a JSON number would overflow.
std::string work_text(uint128 work);
Result<uint128> work_from_text(std::string_view text);

// Characters of a nonce.
inline constexpr std::size_t kNonceMin = 12;
inline constexpr std::size_t kNonceMax = 64;

}  // namespace base
