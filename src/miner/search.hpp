// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/hash.hpp"
#include "miner/sha256.hpp"

namespace miner {

/// A block without its nonce.  The miner searches for a nonce with which SHA-256(header +
/// base64url(payload_start + nonce + `"}`)) meets the difficulty.  `payload_start` ends with
/// `"nonce":"`.
struct Job {
    std::uint64_t number = 0;
    std::string header;
    std::string payload_start;
    std::int64_t difficulty = 1;
};

struct Solution {
    std::uint64_t number = 0;
    std::string nonce;
    base::Hash work_hash{};
};

/// Searches for the nonce of one job with one SHA-256 compression per attempt: it chooses a length
/// of the nonce with which only the last chunk depends on the counter (see search.cpp).
class NonceSearch {
  public:
    explicit NonceSearch(const Job& job);

    /// Tries `count` counters, beginning with `from`.  Returns the first that meets the difficulty.
    [[nodiscard]] std::optional<std::uint64_t> run(std::uint64_t from, std::uint64_t count) const;
    [[nodiscard]] std::string nonce(std::uint64_t counter) const;
    [[nodiscard]] base::Hash work_hash(std::uint64_t counter) const;

  private:
    // Nine characters of the nonce count.  Each represents six bits, so the counter has 54 bits.
    static constexpr std::size_t kCounterDigits = 9;

    void put_counter(std::array<std::uint8_t, kChunk>& chunk, std::uint64_t counter) const;

    std::string before_counter_;  // the part of the nonce before the counter
    std::string after_counter_;   // the part of the nonce after the counter
    Midstate midstate_{};
    std::array<std::uint8_t, kChunk> last_chunk_{};  // with the padding of SHA-256
    std::size_t counter_offset_ = 0;                 // position of the counter in the last chunk
    std::int64_t difficulty_;
    std::uint32_t first_word_max_ = 0;  // limit for the first 32 bits of the hash
};

}  // namespace miner
