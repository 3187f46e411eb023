// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/hash.hpp"
#include "miner/kernels.hpp"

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

/// Chooses the length of the nonce for a job, and the places of its two counters.  The lane counter
/// changes only the chunk before the last one.  The schedule counter changes only the last chunk.
class NonceLayout {
  public:
    /// The last two chunks of the hashed text, with the padding of SHA-256.
    using Tail = std::array<std::uint8_t, 2 * kChunk>;
    struct Counters {
        std::uint64_t lane = 0;      // 36 bits count
        std::uint64_t schedule = 0;  // 12 bits count
    };

    explicit NonceLayout(const Job& job);

    [[nodiscard]] std::string nonce(Counters counters) const;
    [[nodiscard]] Tail tail(Counters counters) const;
    /// Returns the state of SHA-256 before the last chunk.
    [[nodiscard]] Midstate midstate(std::uint64_t lane) const;
    /// Returns an even number of rounds of the last chunk that precede the schedule counter.
    [[nodiscard]] std::size_t shared_rounds() const { return shared_rounds_; }

  private:
    void hash_up_to_tail(std::string_view text);

    std::string group_start_;  // the payload before the nonce, from the last multiple of 3 bytes
    std::size_t length_ = 0;   // of the nonce
    std::size_t lane_counter_end_ = 0;  // position in the nonce
    std::size_t shared_rounds_ = 0;
    Midstate before_tail_ = initial_state();
    Tail tail_{};
    std::size_t text_end_ = 0;  // position in the tail
};

/// Searches for the nonce of one job.  An attempt costs less than one compression of SHA-256 (see
/// search.cpp).  Several threads may use the same object.
class NonceSearch {
  public:
    /// Takes a few milliseconds and 1 MiB if the difficulty is high.
    NonceSearch(const Job& job, Kernel kernel);

    /// Tries the nonces of one batch, and returns the first that meets the difficulty.  The batches
    /// from 0 to 2^31 - 1 have different nonces.
    [[nodiscard]] std::optional<Solution> run(std::uint64_t batch) const;
    /// Returns the number of attempts in a batch.  They take at most a few milliseconds.
    [[nodiscard]] std::uint64_t batch_size() const { return kLanes * schedules_.size(); }

  private:
    /// Computes the whole hashes for one schedule of a batch, without the kernel.
    [[nodiscard]] std::optional<Solution> check_lanes(std::uint64_t batch,
                                                      std::size_t schedule) const;

    std::uint64_t number_;
    std::int64_t difficulty_;
    Kernel kernel_;
    NonceLayout layout_;
    std::vector<Schedule> schedules_;  // for each value of the schedule counter
};

}  // namespace miner
