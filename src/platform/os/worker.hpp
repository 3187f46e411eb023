// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <string>
#include <thread>

namespace os {

/// A thread that does one round of work after another, and sleeps between them.
class Worker {
  public:
    /// The next round begins after `most`, or after `least` if somebody has called `wake`.
    struct Pause {
        std::chrono::milliseconds least{};
        std::chrono::milliseconds most = least;
    };
    struct Task {
        const char* name;  // of the thread
        std::function<Pause(const std::stop_token&)> round;
        /// Gets the text of an exception of `round`, unless the round before has had the same.
        std::function<void(const std::string&)> report = {};
        std::chrono::milliseconds retry_time = std::chrono::seconds{1};
        int niceness = 0;  // see `set_up_thread`
        /// Runs on the thread after the last round.  It must not throw.
        std::function<void()> finish = {};
    };

    /// The first round begins at once.
    void start(Task task);
    /// Any thread may call it, also before `start` and after `stop`.
    void wake();
    /// Calls `wake` after this time, unless a round begins before.  So the work that arrives
    /// meanwhile is done in one round.
    void wake_after(std::chrono::milliseconds delay);
    void request_stop() { thread_.request_stop(); }
    /// Waits for the end of the round.  The destructor does so too.
    void stop() { thread_ = {}; }

  private:
    using Clock = std::chrono::steady_clock;

    void run(const Task& task, const std::stop_token& stop);

    std::mutex mutex_;
    std::condition_variable_any changed_;
    Clock::time_point wake_time_ = Clock::time_point::max();
    std::jthread thread_;
};

/// Returns the length of a pause that does not end before this time.
std::chrono::milliseconds time_until(std::chrono::steady_clock::time_point time);

}  // namespace os
