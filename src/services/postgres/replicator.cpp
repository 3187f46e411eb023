// SPDX-License-Identifier: Apache-2.0
#include "postgres/replicator.hpp"

#include <utility>

namespace postgres {

namespace {

/// Between two attempts to connect, and two looks at an idle database.
constexpr std::chrono::seconds kIdleTime{1};
/// A leader can make 16 blocks final per second, and each commit replaces the same records.
constexpr std::chrono::seconds kCommitInterval{1};

/// A change of this can give the writer work.  Its peers tell it whether it has caught up.
std::pair<base::BlockId, bool> work_of(const engine::View& view) {
    return {view.final->id(), view.ready_peers > 0 && view.best_peer_height <= view.tip->height()};
}

}  // namespace

Replicator::Replicator(Options options, Log log)
    : options_{std::move(options)}, log_{std::move(log)} {
    worker_.start({"replicator", [this](const std::stop_token& stop) { return run_round(stop); }});
}

Replicator::Progress Replicator::follow(std::shared_ptr<const engine::View> view) {
    const std::scoped_lock lock{mutex_};
    if (mismatch_) std::rethrow_exception(mismatch_);
    if (view_ == nullptr || work_of(*view_) != work_of(*view)) worker_.wake();
    view_.swap(view);
    return progress_;
}

os::Worker::Pause Replicator::run_round(const std::stop_token& stop) {
    if (const std::scoped_lock lock{mutex_}; view_ == nullptr || mismatch_) return {{}, kIdleTime};
    try {
        return step(stop);
    } catch (const Mismatch&) {
        session_.reset();
        const std::scoped_lock lock{mutex_};
        mismatch_ = std::current_exception();
    } catch (const std::exception& error) {
        session_.reset();
        if (!stop.stop_requested() && std::exchange(problem_, error.what()) != error.what())
            log_({"replication_failed",
                  "The replication is interrupted, and tries again every second. " + problem_,
                  LogLine::Level::warning});
        const std::scoped_lock lock{mutex_};
        progress_.is_interrupted = true;
    }
    return {kIdleTime};
}

os::Worker::Pause Replicator::step(const std::stop_token& stop) {
    if (!session_) {
        session_.emplace(options_, log_, stop);
        if (problem_.empty()) log_({"replicating", "connected to PostgreSQL"});
        return {};
    }
    std::unique_lock lock{mutex_};
    auto view = view_;
    lock.unlock();
    const auto began = std::chrono::steady_clock::now();
    const auto before = session_->height();
    const bool has_more = session_->step(*view);
    const bool gathers = chain::has_follow_ups(view->final->rules) && session_->height() > before;
    view.reset();  // An old view would keep deleted files on the disk.
    if (!std::exchange(problem_, {}).empty())
        log_({"replication_resumed", "The replication works again."});
    lock.lock();
    progress_ = {session_->height(), false};
    if (has_more) return {};
    const auto least = os::time_until(gathers ? began + kCommitInterval : began);
    return {least, least + kIdleTime};
}

}  // namespace postgres
