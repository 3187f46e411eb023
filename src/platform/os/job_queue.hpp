// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

namespace os {

/// Jobs that wait, and the threads that run them.  Any thread may call `start` and `push`.
class JobQueue {
  public:
    /// Must not throw.  A long job should watch the token.
    using Job = std::function<void(const std::stop_token&)>;
    /// A job of low priority begins only if no other job waits.
    enum class Priority : std::uint8_t { normal, low };

    struct Options {
        const char* name;  // of the threads
        std::size_t threads = 1;
        int niceness = 0;  // see `set_up_thread`
        /// If it is false, the jobs of one priority begin in the order of their arrival.
        bool clients_take_turns = false;

        // The limits count the waiting jobs of each priority separately.
        std::size_t jobs_max = SIZE_MAX;
        std::size_t clients_max = SIZE_MAX;
        std::size_t jobs_per_client_max = SIZE_MAX;
        /// While this many jobs wait, only a client without one gets a further one.
        std::size_t crowded_jobs = SIZE_MAX;

        /// A thread runs this when it has waited in vain.  Before each wait, it asks `idle_time`.
        Job idle_job = {};
        std::function<std::chrono::milliseconds()> idle_time = {};
    };

    explicit JobQueue(Options options);
    /// Discards the jobs that have not begun.
    ~JobQueue() { stop(); }

    /// Starts the threads, unless they run already or `stop` was called.
    void start();
    /// Returns false if a limit refuses the job.
    bool push(Job job, const std::string& client = {}, Priority priority = Priority::normal);
    /// Waits for the jobs that have begun.  No other job begins afterwards.
    void stop();

  private:
    struct NumberedJob {
        std::uint64_t number;
        Job job;
    };
    /// The jobs of one priority.
    struct Waiting {
        std::map<std::string, std::deque<NumberedJob>> by_client;  // has no empty list
        std::size_t count = 0;
        std::string last_client;
    };

    /// Returns an empty function after `stop`.
    Job wait_for_job(const std::stop_token& token);
    Job take_next(Waiting& waiting) const;

    const Options options_;
    std::stop_source stop_;
    std::mutex mutex_;  // guards the rest
    std::condition_variable_any has_job_;
    Waiting normal_;
    Waiting low_;
    std::uint64_t next_number_ = 0;
    std::vector<std::jthread> threads_;
};

}  // namespace os
