// SPDX-License-Identifier: Apache-2.0
#include "os/worker.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <pthread.h>
#include <sys/resource.h>

#include <array>
#include <semaphore>
#include <stdexcept>
#include <vector>

namespace os {

using std::chrono::hours;

TEST(Worker, ends_its_pause_when_it_is_woken_or_stopped) {
    std::counting_semaphore<> rounds{0};
    Worker worker;
    worker.start({"test", [&](const std::stop_token&) {
                      rounds.release();
                      return Worker::Pause{{}, hours{24}};
                  }});
    rounds.acquire();
    worker.wake();
    rounds.acquire();
    worker.stop();
    EXPECT_FALSE(rounds.try_acquire());
}

TEST(Worker, takes_the_earliest_time_to_wake) {
    std::counting_semaphore<> rounds{0};
    Worker worker;
    worker.start({"test", [&](const std::stop_token&) {
                      rounds.release();
                      return Worker::Pause{{}, hours{24}};
                  }});
    rounds.acquire();
    worker.wake_after(hours{12});
    worker.wake_after(std::chrono::milliseconds{1});
    rounds.acquire();
    worker.wake_after(hours{12});
    worker.wake();
    rounds.acquire();
    worker.wake_after(hours{12});
    worker.stop();
    EXPECT_FALSE(rounds.try_acquire());
}

TEST(Worker, tries_again_and_reports_a_lasting_problem_once) {
    const std::vector<std::string> outcomes{"full", "full", "gone", "", "gone"};
    std::vector<std::string> reported;
    std::binary_semaphore done{0};
    const auto round = [&, next = std::size_t{0}](const std::stop_token&) mutable -> Worker::Pause {
        if (next == outcomes.size()) {
            done.release();
            return {hours{24}};
        }
        if (const auto& text = outcomes[next++]; !text.empty()) throw std::runtime_error{text};
        return {};
    };
    Worker worker;
    worker.start({"test", round, [&](const std::string& text) { reported.push_back(text); }, {}});
    done.acquire();
    EXPECT_THAT(reported, testing::ElementsAre("full", "gone", "gone"));
}

TEST(Worker, finishes_on_its_thread_which_has_a_name_and_a_priority) {
    std::array<char, 16> name{};
    int niceness = 0;
    const auto round = [](const std::stop_token&) { return Worker::Pause{hours{24}}; };
    const auto finish = [&] {
        pthread_getname_np(pthread_self(), name.data(), name.size());
        niceness = getpriority(PRIO_PROCESS, 0);
    };
    Worker worker;
    worker.start({.name = "test", .round = round, .niceness = 19, .finish = finish});
    worker.stop();
    EXPECT_STREQ(name.data(), "test");
    EXPECT_EQ(niceness, 19);
}

}  // namespace os
