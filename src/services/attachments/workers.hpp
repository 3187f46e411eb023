// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <mutex>
#include <stop_token>
#include <utility>
#include <vector>

#include "os/job_queue.hpp"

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
    ~Workers();

    void run(Lane lane, Job job);
    std::vector<Result> take_results();

  private:
    std::function<void()> wake_;
    std::mutex mutex_;  // guards the results
    std::vector<Result> results_;
    os::JobQueue quick_{{.name = "file_worker", .threads = 2}};
    os::JobQueue slow_{{.name = "file_worker"}};
};

}  // namespace attachments
