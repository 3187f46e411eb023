// SPDX-License-Identifier: Apache-2.0
// The hashed text is base64url, so each three bytes of the payload become four characters.  If the
// part of the nonce that counts begins at a payload offset divisible by three, it becomes whole
// groups of characters, and no other character depends on it.  If these groups are in the last
// 64-byte chunk, the state of SHA-256 before that chunk is the same for all attempts.  So an
// attempt needs one compression instead of the about twenty of the whole text.
#include "miner/search.hpp"

#include <algorithm>

#include "base/assert.hpp"
#include "base/base64url.hpp"
#include "base/work.hpp"

namespace miner {

namespace {

constexpr std::string_view kAlphabet =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
constexpr std::string_view kEnd = "\"}";

std::size_t text_size(std::size_t bytes) { return (bytes * 4 + 2) / 3; }

}  // namespace

NonceSearch::NonceSearch(const Job& job) : difficulty_{job.difficulty} {
    JOT_ASSERT(job.difficulty >= 1);
    // The product of the hash and the difficulty can only be below 2^256 if the product of the
    // first 32 bits and the difficulty is below 2^32.
    const auto limit = ((std::uint64_t{1} << 32U) - 1) / static_cast<std::uint64_t>(difficulty_);
    first_word_max_ = static_cast<std::uint32_t>(limit);
    for (std::size_t length = base::kNonceMin; length <= base::kNonceMax; ++length) {
        const std::size_t payload = job.payload_start.size() + length + kEnd.size();
        const std::size_t text = job.header.size() + text_size(payload);
        const std::size_t chunk_from = text / kChunk * kChunk;
        if (text % kChunk < 53 || text % kChunk > 55) continue;
        // The first group of characters that is in the nonce and in the last chunk.
        std::size_t at = (job.payload_start.size() + 2) / 3 * 3;
        while (job.header.size() + at / 3 * 4 < chunk_from) at += 3;
        if (at + kCounterDigits > job.payload_start.size() + length) continue;
        before_counter_ = std::string(at - job.payload_start.size(), 'A');
        after_counter_ = std::string(length - before_counter_.size() - kCounterDigits, 'A');
        std::string all{job.header};
        all += base::base64url(job.payload_start + nonce(0) + std::string{kEnd});
        counter_offset_ = job.header.size() + at / 3 * 4 - chunk_from;
        midstate_ = initial_state();
        const auto* bytes = reinterpret_cast<const std::uint8_t*>(all.data());
        for (std::size_t i = 0; i < chunk_from; i += kChunk) compress(midstate_, bytes + i);
        std::copy(bytes + chunk_from, bytes + all.size(), last_chunk_.begin());
        last_chunk_.at(all.size() - chunk_from) = 0x80;
        for (std::size_t i = 0; i < 8; ++i)
            last_chunk_.at(kChunk - 1 - i) = static_cast<std::uint8_t>((all.size() * 8) >> (8 * i));
        return;
    }
    JOT_ASSERT(false);  // unreachable: one of the 53 lengths always fits
}

std::string NonceSearch::nonce(std::uint64_t counter) const {
    std::string digits(kCounterDigits, 'A');
    for (std::size_t i = kCounterDigits; i-- > 0; counter >>= 6U)
        digits[i] = kAlphabet[counter & 63U];
    return before_counter_ + digits + after_counter_;
}

void NonceSearch::put_counter(std::array<std::uint8_t, kChunk>& chunk,
                              std::uint64_t counter) const {
    std::array<std::uint8_t, kCounterDigits> digits{};
    for (std::size_t i = kCounterDigits; i-- > 0; counter >>= 6U)
        digits.at(i) = static_cast<std::uint8_t>(kAlphabet[counter & 63U]);
    std::size_t to = counter_offset_;
    for (std::size_t i = 0; i < kCounterDigits; i += 3) {
        const std::uint32_t group =
            std::uint32_t{digits[i]} << 16U | std::uint32_t{digits[i + 1]} << 8U | digits[i + 2];
        for (const unsigned shift : {18U, 12U, 6U, 0U})
            chunk[to++] = static_cast<std::uint8_t>(kAlphabet[(group >> shift) & 63U]);
    }
}

base::Hash NonceSearch::work_hash(std::uint64_t counter) const {
    auto chunk = last_chunk_;
    put_counter(chunk, counter);
    auto state = midstate_;
    compress(state, chunk.data());
    return digest(state);
}

std::optional<std::uint64_t> NonceSearch::run(std::uint64_t from, std::uint64_t count) const {
    auto chunk = last_chunk_;
    for (std::uint64_t counter = from; counter < from + count; ++counter) {
        put_counter(chunk, counter);
        auto state = midstate_;
        compress(state, chunk.data());
        if (state[0] <= first_word_max_ && base::meets_difficulty(digest(state), difficulty_))
            return counter;
    }
    return std::nullopt;
}

}  // namespace miner
