// SPDX-License-Identifier: Apache-2.0
#include "os/worker.hpp"

#include <algorithm>
#include <exception>
#include <utility>

#include "os/thread.hpp"

namespace os {

void Worker::start(Task task) {
    thread_ = std::jthread{
        [this, task = std::move(task)](const std::stop_token& stop) { run(task, stop); }};
}

void Worker::wake() { wake_after({}); }

void Worker::wake_after(std::chrono::milliseconds delay) {
    const auto time = Clock::now() + delay;
    const std::scoped_lock lock{mutex_};
    if (time >= wake_time_) return;
    wake_time_ = time;
    changed_.notify_one();
}

void Worker::run(const Task& task, const std::stop_token& stop) {
    set_up_thread(task.name, task.niceness);
    for (std::string problem; !stop.stop_requested();) {
        Pause pause{task.retry_time};
        try {
            pause = task.round(stop);
            problem.clear();
        } catch (const std::exception& error) {
            if (std::exchange(problem, error.what()) != error.what() && task.report)
                task.report(problem);
        }
        std::unique_lock lock{mutex_};
        if (pause.least.count() > 0)
            changed_.wait_for(lock, stop, pause.least, [] { return false; });
        auto end = Clock::now() + (pause.most - pause.least);
        while (changed_.wait_until(lock, stop, end, [&] { return wake_time_ < end; }))
            end = wake_time_;
        wake_time_ = Clock::time_point::max();
    }
    if (task.finish) task.finish();
}

std::chrono::milliseconds time_until(std::chrono::steady_clock::time_point time) {
    const auto now = std::chrono::steady_clock::now();
    return std::chrono::ceil<std::chrono::milliseconds>(std::max(time, now) - now);
}

}  // namespace os
