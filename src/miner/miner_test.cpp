// SPDX-License-Identifier: Apache-2.0
#include "miner/miner.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>

#include "base/base64url.hpp"

namespace miner {

TEST(Sha256, matches_openssl) {
    std::string padded = "abc\x80";
    padded.resize(63, '\0');
    padded += '\x18';
    auto state = initial_state();
    compress(state, reinterpret_cast<const std::uint8_t*>(padded.data()));
    EXPECT_EQ(digest(state), base::sha256("abc"));
}

TEST(NonceSearch, finds_a_nonce_that_meets_the_difficulty_at_every_length) {
    for (std::size_t header = 100; header < 164; header += 7) {
        for (std::size_t payload_start = 300; payload_start < 300 + 48 * 3; ++payload_start) {
            const Job job{1, std::string(header, 'h') + '.',
                          std::string(payload_start, 'f') + "\"nonce\":\"", 16};
            const NonceSearch search{job};
            const auto counter = search.run(0, 10'000);
            ASSERT_TRUE(counter.has_value());
            const auto nonce = search.nonce(*counter);
            EXPECT_GE(nonce.size(), 12U);
            EXPECT_LE(nonce.size(), 64U);
            const auto hash =
                base::sha256(job.header + base::base64url(job.payload_start + nonce + "\"}"));
            ASSERT_EQ(hash, search.work_hash(*counter)) << header << ' ' << payload_start;
            EXPECT_LT(hash[0], 16);
        }
    }
}

TEST(NonceSearch, finds_a_hash_with_two_leading_zeros_at_difficulty_256) {
    const Job job{1, "h.", "{\"nonce\":\"", 256};
    const NonceSearch search{job};
    const auto counter = search.run(0, 1U << 20U);
    ASSERT_TRUE(counter.has_value());
    EXPECT_EQ(base::hex(search.work_hash(*counter)).substr(0, 2), "00");
}

TEST(Miner, drops_a_job_for_a_newer_one_and_solves_it) {
    std::mutex mutex;
    std::condition_variable solved;
    std::optional<Solution> solution;
    Miner miner{2, [&](Solution found) {
                    const std::scoped_lock lock{mutex};
                    solution = std::move(found);
                    solved.notify_one();
                }};
    miner.start({1, "h.", "{\"nonce\":\"", (std::int64_t{1} << 53) - 1});  // practically unsolvable
    miner.start({2, "h.", "{\"nonce\":\"", 4'096});
    std::unique_lock lock{mutex};
    ASSERT_TRUE(solved.wait_for(lock, std::chrono::seconds{60}, [&] { return !!solution; }));
    EXPECT_EQ(solution->number, 2U);
    miner.pause();
    EXPECT_GT(miner.hashes_done(), 0U);
}

}  // namespace miner
