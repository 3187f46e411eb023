// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace attachments {

/// Threads that hash and sync files.  They start with their first job.  Any thread may call the
/// functions.  The destructor drops the jobs that have not begun.
class Workers {
  public:
    /// What remains to be done with the index.
    using Result = std::function<void()>;
    /// Must not throw.
    using Job = std::function<Result(const std::stop_token&)>;
    /// Slow jobs have their own thread, so that they delay no upload.
    enum class Lane : std::uint8_t { quick, slow };

    /// `wake` is called after each job.
    explicit Workers(std::function<void()> wake) : wake_{std::move(wake)} {}

    void run(Lane lane, Job job);
    std::vector<Result> take_results();

  private:
    void work(std::deque<Job>& jobs, const std::stop_token& stop);

    std::function<void()> wake_;
    std::mutex mutex_;
    std::condition_variable_any has_job_;
    std::array<std::deque<Job>, 2> jobs_;  // by lane
    std::vector<Result> results_;
    std::vector<std::jthread> threads_;
};

}  // namespace attachments
