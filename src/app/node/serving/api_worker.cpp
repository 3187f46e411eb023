// SPDX-License-Identifier: Apache-2.0
#include "node/serving/api_worker.hpp"

#include <algorithm>
#include <ctime>
#include <memory>

#include "api/access/address_key.hpp"

namespace node {

namespace {

constexpr std::size_t kWorkerQueueMax = 64;
constexpr std::size_t kWorkerJobsPerClientMax = 16;
constexpr std::int64_t kWorkerBurstSeconds = 50;  // a large import is checked without a pause

/// Returns microseconds per second.  One thread cannot use more than a second per second.
std::int64_t to_worker_budget(std::int64_t rate) {
    return std::clamp<std::int64_t>(rate, 1, 1'000) * 1'000;
}

std::int64_t read_clock_us(clockid_t clock) {
    timespec time{};
    clock_gettime(clock, &time);
    return time.tv_sec * 1'000'000 + time.tv_nsec / 1'000;
}

api::Response ask_worker_client_to_wait(int status, const std::string& why, std::int64_t ms) {
    const auto seconds = std::to_string((ms + 999) / 1'000);
    auto response =
        api::problem(status, status == 429 ? "Too Many Requests" : "Service Unavailable",
                     why + " Wait " + seconds + " s.");
    response.headers.emplace_back("Retry-After", seconds);
    return response;
}

}  // namespace

ApiWorker::ApiWorker(std::int64_t rate)
    : is_limited_{rate > 0},
      client_budgets_{to_worker_budget(rate), to_worker_budget(rate) * kWorkerBurstSeconds},
      stranger_budget_{2 * to_worker_budget(rate), 2 * to_worker_budget(rate) * kWorkerBurstSeconds,
                       0},
      queue_{{.name = "api worker",
              .jobs_max = kWorkerQueueMax,
              .jobs_per_client_max = kWorkerJobsPerClientMax}} {
    queue_.start();
}

void ApiWorker::submit(const api::Request& request, Task task, Done done) {
    const auto& caller = request.caller;
    const bool is_stranger = !caller.has_api_key && !caller.wallet;
    std::string client;
    if (caller.wallet) client = "wallet " + base::text(*caller.wallet);
    if (is_stranger) client = "address " + api::address_key(request.client);
    const auto job =
        std::make_shared<Job>(Job{client, is_stranger, std::move(task), std::move(done)});
    const auto run = [this, job](const std::stop_token&) { job->done(run_within_budget(*job)); };
    using Priority = os::JobQueue::Priority;
    if (!queue_.push(run, client, is_stranger ? Priority::low : Priority::normal))
        job->done(ask_worker_client_to_wait(503, "Too many requests are waiting.", 1'000));
}

api::Response ApiWorker::run_within_budget(const Job& job) {
    if (!is_limited_ || job.client.empty()) return job.task();
    const auto now_ms = read_clock_us(CLOCK_MONOTONIC) / 1'000;
    auto& budget = client_budgets_.of(job.client, now_ms);
    if (const auto ms = budget.wait_ms(1, now_ms); ms > 0)
        return ask_worker_client_to_wait(429, "Your requests have used too much processor time.",
                                         ms);
    if (const auto ms = stranger_budget_.wait_ms(1, now_ms); job.is_stranger && ms > 0)
        return ask_worker_client_to_wait(
            503, "Clients that have not signed in have used too much processor time.", ms);
    const auto start_us = read_clock_us(CLOCK_THREAD_CPUTIME_ID);
    auto response = job.task();
    const auto used_us = read_clock_us(CLOCK_THREAD_CPUTIME_ID) - start_us;
    budget.overdraw(used_us, now_ms);
    if (job.is_stranger) stranger_budget_.overdraw(used_us, now_ms);
    return response;
}

}  // namespace node
