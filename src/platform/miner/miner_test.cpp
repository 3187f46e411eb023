// SPDX-License-Identifier: Apache-2.0
#include "miner/miner.hpp"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <chrono>
#include <condition_variable>
#include <future>
#include <mutex>
#include <optional>
#include <set>

#include "base/base64url.hpp"
#include "base/work.hpp"
#include "miner/kernel_choice.hpp"
#include "miner/vector_kernel.hpp"

namespace miner {

namespace {

/// Returns a job for each position that the nonce can have in a chunk and in a base64url group.
std::vector<Job> jobs_of_every_length(std::int64_t difficulty) {
    std::vector<Job> jobs;
    for (std::size_t header = 100; header < 104; ++header)
        for (std::size_t start = 300; start < 348; ++start)
            jobs.push_back({1, std::string(header, 'h') + '.',
                            std::string(start, 'f') + "\"nonce\":\"", difficulty});
    return jobs;
}

base::Hash hash_with_openssl(const Job& job, const std::string& nonce) {
    return base::sha256(job.header + base::base64url(job.payload_start + nonce + "\"}"));
}

/// Does what `NonceSearch::run` does, without any shortcut.  Returns "" if it finds no nonce.
std::string search_with_openssl(const Job& job, std::uint64_t batch, std::uint64_t attempts) {
    const NonceLayout layout{job};
    for (std::uint64_t i = 0; i < attempts; ++i) {
        auto nonce = layout.nonce({batch * kLanes + i % kLanes, i / kLanes});
        if (base::meets_difficulty(hash_with_openssl(job, nonce), job.difficulty)) return nonce;
    }
    return "";
}

std::vector<Kernel> kernels_to_test() {
    auto kernels = supported_kernels();
    kernels.push_back({"source of AVX-512", [](const Lanes& lanes, std::span<const Schedule> all) {
                           return WideKernel::find_lowest(lanes, all);
                       }});
    return kernels;
}

std::uint32_t claim_success(const Lanes&, std::span<const Schedule>) { return 0; }

}  // namespace

TEST(Sha256, matches_openssl) {
    std::string padded = "abc\x80";
    padded.resize(63, '\0');
    padded += '\x18';
    auto state = initial_state();
    compress(state, reinterpret_cast<const std::uint8_t*>(padded.data()));
    EXPECT_EQ(digest(state), base::sha256("abc"));
}

TEST(Kernel, agrees_with_the_portable_one_in_every_lane) {
    for (const auto& job : jobs_of_every_length(1)) {
        const NonceLayout layout{job};
        const std::vector<Schedule> schedules{expand_chunk(layout.tail({}).data() + kChunk)};
        Lanes lanes{layout.shared_rounds()};
        for (std::size_t lane = 0; lane < kLanes; ++lane)
            lanes.set(lane, layout.midstate(lane), schedules[0]);
        // The hash of one lane is made to begin with the word 7, so that it is the lowest.
        const auto lane = job.payload_start.size() % kLanes;
        lanes.first_words[lane] = 7 - run_rounds(layout.midstate(lane), schedules[0], kRounds)[0];
        for (const auto& kernel : kernels_to_test())
            ASSERT_EQ(kernel.find_lowest(lanes, schedules), 7U) << kernel.name << ' ' << lane;
    }
}

TEST(KernelChoice, accepts_every_supported_kernel) {
    EXPECT_TRUE(choose_kernel(kernels_to_test()).failed.empty());
}

TEST(KernelChoice, refuses_a_fast_kernel_with_wrong_results) {
    const auto choice =
        choose_kernel(std::array{Kernel{"wrong", claim_success}, portable_kernel()});
    EXPECT_EQ(choice.kernel.name, "portable");
    EXPECT_EQ(choice.failed, std::vector<std::string_view>{"wrong"});
}

// Threat: optimised-miner
TEST(KernelChoice, prefers_the_kernel_that_does_less_work) {
    const Kernel slow{"slow", [](const Lanes& lanes, std::span<const Schedule> schedules) {
                          for (int i = 0; i < 20; ++i)
                              portable_kernel().find_lowest(lanes, schedules);
                          return portable_kernel().find_lowest(lanes, schedules);
                      }};
    EXPECT_EQ(choose_kernel(std::array{slow, portable_kernel(), slow}).kernel.name, "portable");
}

TEST(NonceLayout, gives_each_bit_of_the_counters_its_own_nonce_and_hashes_it_correctly) {
    for (const auto& job : jobs_of_every_length(1)) {
        const NonceLayout layout{job};
        const auto shared = expand_chunk(layout.tail({}).data() + kChunk);
        std::set<std::string> nonces{layout.nonce({})};
        for (std::uint64_t bit = 1; bit < std::uint64_t{1} << 48U; bit *= 2) {
            const NonceLayout::Counters counters{bit / 4'096, bit % 4'096};
            ASSERT_TRUE(nonces.insert(layout.nonce(counters)).second);
            const auto tail = layout.tail({0, counters.schedule});
            auto state = layout.midstate(counters.lane);
            ASSERT_EQ(run_rounds(state, expand_chunk(&tail[kChunk]), layout.shared_rounds()),
                      run_rounds(state, shared, layout.shared_rounds()));
            compress(state, &tail[kChunk]);
            ASSERT_EQ(digest(state), hash_with_openssl(job, layout.nonce(counters)));
        }
    }
}

TEST(NonceSearch, finds_a_nonce_that_meets_the_difficulty_at_every_length) {
    for (const auto& job : jobs_of_every_length(100)) {
        const auto found = find_nonce(job);
        EXPECT_GE(found.nonce.size(), 12U);
        EXPECT_LE(found.nonce.size(), 64U);
        ASSERT_EQ(found.work_hash, hash_with_openssl(job, found.nonce));
        ASSERT_EQ(found.nonce, search_with_openssl(job, 0, 10'000));
    }
}

// Threat: optimised-miner
TEST(NonceSearch, misses_no_solution_of_a_large_batch_with_any_kernel) {
    const Job job{1, "h.", "{\"nonce\":\"", 100'001};
    constexpr std::uint64_t kBatch = 2'000'000'001;
    const auto expected = search_with_openssl(job, kBatch, kLanes * 4'096);
    ASSERT_NE(expected, "");
    for (const auto& kernel : kernels_to_test())
        EXPECT_EQ(NonceSearch(job, kernel).run(kBatch).value().nonce, expected) << kernel.name;
}

TEST(NonceSearch, returns_no_wrong_solution_if_the_kernel_is_faulty) {
    const Job job{1, "h.", "{\"nonce\":\"", 256};
    const NonceSearch search{job, {"wrong", claim_success}};
    EXPECT_EQ(search.run(0).value().nonce, search_with_openssl(job, 0, search.batch_size()));
}

TEST(NonceSearch, finds_a_hash_with_two_leading_zeros_at_difficulty_256) {
    EXPECT_EQ(base::hex(find_nonce({1, "h.", "{\"nonce\":\"", 256}).work_hash).substr(0, 2), "00");
}

TEST(Miner, lowers_the_priority_of_its_own_threads_only) {
    const int before = getpriority(PRIO_PROCESS, 0);
    std::promise<int> nice;
    Miner miner{1, [&](const Solution&) { nice.set_value(getpriority(PRIO_PROCESS, 0)); }};
    miner.start({1, "h.", "{\"nonce\":\"", 1});
    EXPECT_EQ(nice.get_future().get(), std::min(before + 3, 19));
    EXPECT_EQ(getpriority(PRIO_PROCESS, 0), before);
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
