// SPDX-License-Identifier: Apache-2.0
#include "os/job_queue.hpp"

#include <algorithm>
#include <utility>

#include "os/thread.hpp"

namespace os {

JobQueue::JobQueue(Options options) : options_{std::move(options)} {}

void JobQueue::start() {
    const std::scoped_lock lock{mutex_};
    while (threads_.size() < options_.threads && !stop_.stop_requested())
        threads_.emplace_back([this, token = stop_.get_token()] {
            set_up_thread(options_.name, options_.niceness);
            while (const auto job = wait_for_job(token)) job(token);
        });
}

bool JobQueue::push(Job job, const std::string& client, Priority priority) {
    const std::scoped_lock lock{mutex_};
    auto& waiting = priority == Priority::low ? low_ : normal_;
    auto& clients = waiting.by_client;
    const auto own = clients.find(client);
    const bool has_slot = own == clients.end()
                              ? clients.size() < options_.clients_max
                              : own->second.size() < options_.jobs_per_client_max &&
                                    waiting.count < options_.crowded_jobs;
    if (!has_slot || waiting.count >= options_.jobs_max) return false;
    clients[client].push_back({next_number_++, std::move(job)});
    ++waiting.count;
    has_job_.notify_one();
    return true;
}

void JobQueue::stop() {
    stop_.request_stop();
    std::vector<std::jthread> ending;  // they are joined after the lock is released
    const std::scoped_lock lock{mutex_};
    ending.swap(threads_);
}

JobQueue::Job JobQueue::wait_for_job(const std::stop_token& token) {
    const auto has_job = [this] { return normal_.count + low_.count > 0; };
    std::unique_lock lock{mutex_};
    if (options_.idle_job)
        has_job_.wait_for(lock, token, options_.idle_time(), has_job);
    else
        has_job_.wait(lock, token, has_job);
    if (token.stop_requested()) return {};
    if (!has_job()) return options_.idle_job;
    return take_next(normal_.count > 0 ? normal_ : low_);
}

JobQueue::Job JobQueue::take_next(Waiting& waiting) const {
    auto& clients = waiting.by_client;
    const auto first_number = [](const auto& client) { return client.second.front().number; };
    auto next = options_.clients_take_turns ? clients.upper_bound(waiting.last_client)
                                            : std::ranges::min_element(clients, {}, first_number);
    if (next == clients.end()) next = clients.begin();
    waiting.last_client = next->first;
    auto job = std::move(next->second.front().job);
    next->second.pop_front();
    if (next->second.empty()) clients.erase(next);
    --waiting.count;
    return job;
}

}  // namespace os
