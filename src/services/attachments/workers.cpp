// SPDX-License-Identifier: Apache-2.0
#include "attachments/workers.hpp"

#include <pthread.h>

#include <utility>

namespace attachments {

void Workers::run(Lane lane, Job job) {
    const std::scoped_lock lock{mutex_};
    jobs_.at(std::to_underlying(lane)).push_back(std::move(job));
    has_job_.notify_all();
    if (!threads_.empty()) return;
    for (const auto own : {Lane::quick, Lane::quick, Lane::slow})
        threads_.emplace_back([this, own](const std::stop_token& stop) {
            work(jobs_.at(std::to_underlying(own)), stop);
        });
}

std::vector<Workers::Result> Workers::take_results() {
    const std::scoped_lock lock{mutex_};
    return std::exchange(results_, {});
}

void Workers::work(std::deque<Job>& jobs, const std::stop_token& stop) {
    pthread_setname_np(pthread_self(), "file_worker");
    std::unique_lock lock{mutex_};
    while (has_job_.wait(lock, stop, [&] { return !jobs.empty(); }) && !stop.stop_requested()) {
        auto job = std::move(jobs.front());
        jobs.pop_front();
        lock.unlock();
        auto result = std::exchange(job, {})(stop);
        lock.lock();
        results_.push_back(std::move(result));
        wake_();
    }
}

}  // namespace attachments
