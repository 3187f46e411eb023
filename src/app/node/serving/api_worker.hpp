// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>

#include "api/request.hpp"
#include "base/bucket.hpp"
#include "os/job_queue.hpp"

namespace node {

/// A thread for requests that are too slow for the HTTP threads.  Any thread may call `submit`.
///
/// It charges processor time, because a request that breaks a rule uses time but no gas.  Each
/// address and each wallet has a budget, and all strangers together have one.  Callers who have
/// signed in have their own queue, which comes first, so they wait for at most one stranger.
class ApiWorker {
  public:
    using Task = std::function<api::Response()>;
    using Done = std::function<void(api::Response)>;

    /// `rate` is the budget of a client in milliseconds per second; 0 means no limit.
    explicit ApiWorker(std::int64_t rate);

    /// Calls `done` with the result of the task, or with 429 or 503.  The task must not throw.  The
    /// destructor discards the tasks that have not begun.
    void submit(const api::Request& request, Task task, Done done);

  private:
    struct Job {
        std::string client;  // an address or a wallet; empty for the operator
        bool is_stranger = true;
        Task task;
        Done done;
    };

    api::Response run_within_budget(const Job& job);

    const bool is_limited_;
    base::Buckets client_budgets_;  // in microseconds; only the thread uses the budgets
    base::Bucket stranger_budget_;
    os::JobQueue queue_;
};

}  // namespace node
