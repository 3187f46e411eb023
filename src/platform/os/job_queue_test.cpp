// SPDX-License-Identifier: Apache-2.0
#include "os/job_queue.hpp"

#include <gtest/gtest.h>

#include <future>
#include <latch>
#include <utility>

namespace os {

namespace {

/// Queues a job for each letter, which names its client.  A capital letter has a low priority.
/// Returns the letters in the order in which their jobs have run.
std::string run_letters(JobQueue::Options options, const std::string& letters) {
    using enum JobQueue::Priority;
    std::string order;
    std::size_t accepted = 0;
    std::promise<void> done;
    JobQueue queue{std::move(options)};
    for (const char letter : letters) {
        const auto job = [&, letter](const std::stop_token&) {
            order += letter;
            if (order.size() == accepted) done.set_value();
        };
        if (queue.push(job, {letter}, letter < 'a' ? low : normal)) ++accepted;
    }
    queue.start();
    done.get_future().wait();
    return order;
}

}  // namespace

TEST(JobQueue, runs_jobs_by_priority_and_then_by_arrival) {
    EXPECT_EQ(run_letters({.name = "test"}, "YbbXab"), "bbabYX");
}

TEST(JobQueue, lets_clients_take_turns) {
    EXPECT_EQ(run_letters({.name = "test", .clients_take_turns = true}, "aaabbc"), "abcaba");
}

TEST(JobQueue, limits_each_priority_separately) {
    EXPECT_EQ(run_letters({.name = "test", .jobs_max = 2}, "XYZabc"), "abXY");
    EXPECT_EQ(run_letters({.name = "test", .clients_max = 2}, "abcaX"), "abaX");
    EXPECT_EQ(run_letters({.name = "test", .jobs_per_client_max = 2}, "aaab"), "aab");
}

TEST(JobQueue, takes_only_the_first_job_of_a_client_while_it_is_crowded) {
    EXPECT_EQ(run_letters({.name = "test", .crowded_jobs = 2}, "aaabbc"), "aabc");
}

TEST(JobQueue, stops_the_jobs_of_all_threads_and_begins_no_others) {
    std::latch running{2};
    JobQueue queue{{.name = "test", .threads = 2}};
    queue.start();
    for (int i = 0; i < 2; ++i)
        queue.push([&](const std::stop_token& stop) {
            running.count_down();
            while (!stop.stop_requested()) std::this_thread::yield();
        });
    queue.push([](const std::stop_token&) { ADD_FAILURE(); });
    running.wait();
    queue.stop();
    queue.start();
}

TEST(JobQueue, runs_the_idle_job_only_when_no_other_waits) {
    std::string order;
    std::promise<void> done;
    const auto idle = [&](const std::stop_token&) {
        order += "idle";
        done.set_value();
    };
    const auto time = [&] { return std::chrono::hours{order.ends_with("idle") ? 24 : 0}; };
    JobQueue queue{{.name = "test", .idle_job = idle, .idle_time = time}};
    queue.push([&](const std::stop_token&) { order += "job, "; });
    queue.start();
    done.get_future().wait();
    EXPECT_EQ(order, "job, idle");
}

}  // namespace os
