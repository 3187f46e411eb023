// SPDX-License-Identifier: Apache-2.0
#include "postgres/replicator.hpp"

#include <pthread.h>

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
    : options_{std::move(options)},
      log_{std::move(log)},
      thread_{[this](const std::stop_token& stop) { run(stop); }} {}

Replicator::Progress Replicator::follow(std::shared_ptr<const engine::View> view) {
    const std::scoped_lock lock{mutex_};
    if (mismatch_) std::rethrow_exception(mismatch_);
    if (view_ == nullptr || work_of(*view_) != work_of(*view)) changed_.notify_all();
    view_.swap(view);
    return progress_;
}

void Replicator::run(const std::stop_token& stop) {
    pthread_setname_np(pthread_self(), "replicator");
    while (!stop.stop_requested()) {
        try {
            run_session(stop);
        } catch (const Mismatch&) {
            const std::scoped_lock lock{mutex_};
            mismatch_ = std::current_exception();
            return;
        } catch (const std::exception& error) {
            if (!stop.stop_requested() && std::exchange(problem_, error.what()) != error.what())
                log_({"replication_failed",
                      "The replication is interrupted, and tries again every second. " + problem_,
                      LogLine::Level::warning});
        }
        std::unique_lock lock{mutex_};
        progress_.is_interrupted = true;
        changed_.wait_for(lock, stop, kIdleTime, [] { return false; });
    }
}

void Replicator::run_session(const std::stop_token& stop) {
    std::unique_lock lock{mutex_};
    if (!changed_.wait(lock, stop, [this] { return view_ != nullptr; })) return;
    lock.unlock();
    Session session{options_, log_, stop};
    if (problem_.empty()) log_({"replicating", "connected to PostgreSQL"});
    while (!stop.stop_requested()) {
        lock.lock();
        auto view = view_;
        lock.unlock();
        const auto work = work_of(*view);
        const auto began = std::chrono::steady_clock::now();
        const auto before = session.height();
        const bool has_more = session.step(*view);
        const bool gathers = chain::has_follow_ups(view->final->rules) && session.height() > before;
        view.reset();  // An old view would keep deleted files on the disk.
        if (!std::exchange(problem_, {}).empty())
            log_({"replication_resumed", "The replication works again."});
        lock.lock();
        progress_ = {session.height(), false};
        if (!has_more && gathers)
            changed_.wait_until(lock, stop, began + kCommitInterval, [] { return false; });
        if (!has_more)
            changed_.wait_for(lock, stop, kIdleTime, [&] { return work_of(*view_) != work; });
        lock.unlock();
    }
}

}  // namespace postgres
