// SPDX-License-Identifier: Apache-2.0
// An attacker avoids all work that attempts can share.  An honest miner must do the same, or it is
// many times weaker on the same processor.  The search uses four shortcuts:
//
// 1. The nonce is at the end of the text, so the chunks before it are hashed once for each job.
// 2. A compression combines a state with the message schedule of a chunk, and neither depends on
//    the other.  The nonce therefore extends over the last two chunks, with a counter in each.  One
//    counter yields states, the other yields schedules, and every pair of them is an attempt.  So
//    an attempt computes no schedule.
// 3. The schedule counter is as late in the last chunk as the longest nonce allows.  The 2 to 12
//    rounds before it are run once for each state.
// 4. A kernel returns only the lowest first word of many hashes.  If that is low enough, plain code
//    computes the whole hashes.  So a faulty kernel cannot cause an invalid block.
//
//                 chunk before the last | last chunk
//     ..."nonce":"AAAAAA <lane counter> | AAAAAAAAAAAA <schedule counter> "} <padding>
//
// The hashed text contains the payload as base64url, so three bytes are four characters there.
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
constexpr std::size_t kPaddingMin = 9;  // bytes that SHA-256 appends to a text

// A digit has six bits, so a job has 2^48 nonces.  That is enough for a month on one core, and a
// node replaces its job after one block interval.
constexpr std::size_t kLaneDigits = 6;
constexpr std::size_t kScheduleDigits = 2;

/// Returns the length of the base64url text for this many bytes.
std::size_t text_size(std::size_t bytes) { return (bytes * 4 + 2) / 3; }

/// Writes a counter into the characters before `end`.
void put_counter(std::string& nonce, std::size_t end, std::size_t digits, std::uint64_t counter) {
    for (std::size_t i = 1; i <= digits; ++i, counter >>= 6U)
        nonce[end - i] = kAlphabet[counter & 63U];
}

/// With more schedules, each state serves more attempts.  But for an easy job, computing all
/// schedules would take longer than the search.
std::size_t schedule_count(std::int64_t difficulty) {
    constexpr std::int64_t kEasyMax = 100'000;
    return difficulty <= kEasyMax ? kSchedulesPerCall : std::size_t{1} << (6 * kScheduleDigits);
}

}  // namespace

NonceLayout::NonceLayout(const Job& job)
    : group_start_{job.payload_start.substr(job.payload_start.size() / 3 * 3)} {
    const auto header = job.header.size();
    const auto start = job.payload_start.size();
    // Returns how many characters of the nonce fit completely before a position in the text.
    const auto fitting_before = [&](std::size_t at) { return (at - header) * 3 / 4 - start; };
    const auto last_chunk =
        (header + text_size(start + kLaneDigits) + kChunk - 1) / kChunk * kChunk;
    lane_counter_end_ = fitting_before(last_chunk);
    length_ =
        std::min(fitting_before(last_chunk + kChunk - kPaddingMin) - kEnd.size(), base::kNonceMax);
    const auto schedule_counter = header + (start + length_ - kScheduleDigits) * 4 / 3;
    const auto constant_words = (schedule_counter - last_chunk) / sizeof(std::uint32_t);
    shared_rounds_ = constant_words / 2 * 2;
    JOT_ASSERT(shared_rounds_ <= kSharedRoundsMax);
    hash_up_to_tail(job.header + base::base64url((job.payload_start + nonce({})).append(kEnd)));
}

void NonceLayout::hash_up_to_tail(std::string_view text) {
    const std::uint64_t bits = text.size() * 8;
    for (; text.size() >= tail_.size(); text.remove_prefix(kChunk))
        compress(before_tail_, reinterpret_cast<const std::uint8_t*>(text.data()));
    std::ranges::copy(text, tail_.begin());
    text_end_ = text.size();
    tail_.at(text_end_) = 0x80;
    for (std::size_t i = 0; i < 8; ++i)
        tail_.at(tail_.size() - 1 - i) = static_cast<std::uint8_t>(bits >> (8 * i));
}

std::string NonceLayout::nonce(Counters counters) const {
    std::string text(length_, kAlphabet[0]);
    put_counter(text, lane_counter_end_, kLaneDigits, counters.lane);
    put_counter(text, length_, kScheduleDigits, counters.schedule);
    return text;
}

NonceLayout::Tail NonceLayout::tail(Counters counters) const {
    const auto text = base::base64url((group_start_ + nonce(counters)).append(kEnd));
    const auto size = std::min(text.size(), text_end_);  // the nonce can begin before the tail
    auto chunks = tail_;
    std::copy_n(&text[text.size() - size], size, &chunks[text_end_ - size]);
    return chunks;
}

Midstate NonceLayout::midstate(std::uint64_t lane) const {
    auto state = before_tail_;
    compress(state, tail({lane, 0}).data());
    return state;
}

NonceSearch::NonceSearch(const Job& job, Kernel kernel)
    : number_{job.number},
      difficulty_{job.difficulty},
      kernel_{kernel},
      layout_{job},
      schedules_(schedule_count(job.difficulty)) {
    JOT_ASSERT(job.difficulty >= 1);
    for (std::size_t i = 0; i < schedules_.size(); ++i)
        schedules_[i] = expand_chunk(layout_.tail({0, i}).data() + kChunk);
}

std::optional<Solution> NonceSearch::run(std::uint64_t batch) const {
    Lanes lanes{layout_.shared_rounds()};
    for (std::size_t lane = 0; lane < kLanes; ++lane)
        lanes.set(lane, layout_.midstate(batch * kLanes + lane), schedules_[0]);
    // The product of the hash and the difficulty can only be below 2^256 if the product of the
    // first 32 bits and the difficulty is below 2^32.
    const auto first_word_max = UINT32_MAX / difficulty_;
    const auto has_candidate = [&](std::size_t from, std::size_t count) {
        return kernel_.find_lowest(lanes, {&schedules_[from], count}) <= first_word_max;
    };
    for (std::size_t from = 0; from < schedules_.size(); from += kSchedulesPerCall) {
        if (!has_candidate(from, kSchedulesPerCall)) continue;
        for (auto schedule = from; schedule < from + kSchedulesPerCall; ++schedule) {
            if (!has_candidate(schedule, 1)) continue;
            if (auto solution = check_lanes(batch, schedule)) return solution;
        }
    }
    return std::nullopt;
}

std::optional<Solution> NonceSearch::check_lanes(std::uint64_t batch, std::size_t schedule) const {
    for (std::size_t lane = 0; lane < kLanes; ++lane) {
        const NonceLayout::Counters counters{batch * kLanes + lane, schedule};
        auto state = layout_.midstate(counters.lane);
        compress(state, layout_.tail(counters).data() + kChunk);
        if (const auto hash = digest(state); base::meets_difficulty(hash, difficulty_))
            return Solution{number_, layout_.nonce(counters), hash};
    }
    return std::nullopt;
}

}  // namespace miner
