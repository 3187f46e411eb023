// SPDX-License-Identifier: Apache-2.0
#include "attachments/workers.hpp"

#include <utility>

namespace attachments {

/// A job may call `run`, so both queues must exist until all threads have ended.
Workers::~Workers() {
    quick_.stop();
    slow_.stop();
}

void Workers::run(Lane lane, Job job) {
    auto& queue = lane == Lane::quick ? quick_ : slow_;
    queue.push([this, job = std::move(job)](const std::stop_token& stop) mutable {
        auto result = std::exchange(job, {})(stop);
        const std::scoped_lock lock{mutex_};
        results_.push_back(std::move(result));
        wake_();
    });
    queue.start();
}

std::vector<Workers::Result> Workers::take_results() {
    const std::scoped_lock lock{mutex_};
    return std::exchange(results_, {});
}

}  // namespace attachments
