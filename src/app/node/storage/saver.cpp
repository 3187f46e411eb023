// SPDX-License-Identifier: Apache-2.0
#include "node/storage/saver.hpp"

#include <pthread.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "store/disk_progress.hpp"

namespace node {

Saver::Saver(StoreTasks tasks, std::function<void()> on_change)
    : tasks_{std::move(tasks)},
      on_change_{std::move(on_change)},
      info_{tasks_.info()},
      thread_{[this](const std::stop_token& stop) { run(stop); }} {}

void Saver::save(chain::ValidBlockPtr final) {
    const std::scoped_lock lock{mutex_};
    requests_.final = std::move(final);
    has_requests_.notify_one();
}

void Saver::replace(FetchedSegment fetched) {
    const std::scoped_lock lock{mutex_};
    requests_.fetched.push_back(std::move(fetched));
    has_requests_.notify_one();
}

void Saver::release(std::shared_ptr<const void> object) {
    const std::scoped_lock lock{mutex_};
    requests_.released.push_back(std::move(object));
    has_requests_.notify_one();
}

StoreResults Saver::take_results() {
    const std::scoped_lock lock{mutex_};
    if (failure_) std::rethrow_exception(failure_);
    return std::exchange(results_, {});
}

api::StorageInfo Saver::info() const {
    const std::scoped_lock lock{mutex_};
    return info_;
}

void Saver::run(const std::stop_token& stop) {
    pthread_setname_np(pthread_self(), "saver");
    store::disk_progress = &progress_;
    try {
        for (; !stop.stop_requested(); wait_for_requests(stop)) publish(tasks_.run_round());
        wait_for_requests(stop);  // it only takes the last ones
        tasks_.finish();
    } catch (...) {
        const std::scoped_lock lock{mutex_};
        failure_ = std::current_exception();
    }
    on_change_();
}

void Saver::wait_for_requests(const std::stop_token& stop) {
    std::unique_lock lock{mutex_};
    has_requests_.wait_until(lock, stop, tasks_.next_round(), [this] {
        return requests_.final != nullptr || !requests_.fetched.empty() ||
               !requests_.released.empty();
    });
    auto requests = std::exchange(requests_, {});
    lock.unlock();
    if (requests.final != nullptr) tasks_.add(std::move(requests.final));
    for (auto& fetched : requests.fetched) tasks_.add(std::move(fetched));
}

void Saver::publish(StoreResults results) {
    ++progress_;
    auto now = tasks_.info();
    std::unique_lock lock{mutex_};
    const bool has_changed =
        results.saved || !results.torrents.empty() || now.is_disk_low != info_.is_disk_low;
    info_ = std::move(now);
    if (results.saved) std::swap(results_.saved, results.saved);
    std::ranges::move(results.torrents, std::back_inserter(results_.torrents));
    std::ranges::move(results.old_segments, std::back_inserter(results_.old_segments));
    lock.unlock();
    if (has_changed) on_change_();
}

}  // namespace node
