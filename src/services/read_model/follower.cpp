// SPDX-License-Identifier: Apache-2.0
#include "read_model/follower.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace read_model {

Follower::Follower(std::string path, ViewPtr view, Warn warn, std::uint64_t reserve_bytes)
    : path_{std::move(path)},
      warn_{std::move(warn)},
      reserve_bytes_{reserve_bytes},
      view_{std::move(view)} {
    worker_.start({"read_model", [this](const std::stop_token& stop) { return run_round(stop); }});
}

void Follower::add_task() {
    ++last_ticket_;
    worker_.wake();
}

void Follower::follow(ViewPtr view) {
    const std::scoped_lock lock{mutex_};
    if (view->tip->id() != view_->tip->id()) {
        ++last_ticket_;
        worker_.wake_after(std::chrono::milliseconds{engine::kFinalityHeadStartMs});
    }
    view_.swap(view);
}

void Follower::add_sorting(SortKeysMissing missing) {
    const std::scoped_lock lock{mutex_};
    sortings_.insert(std::move(missing));
    add_task();
}

void Follower::report_damage(std::string reason) {
    const std::scoped_lock lock{mutex_};
    damage_ = std::move(reason);
    info_.height = {-1};
    add_task();
}

Follower::Ticket Follower::last_ticket() const {
    const std::scoped_lock lock{mutex_};
    return last_ticket_;
}

bool Follower::wait(Ticket ticket, std::chrono::steady_clock::time_point deadline,
                    const std::stop_token& stop) const {
    std::unique_lock lock{mutex_};
    if (ticket > std::max(awaited_, done_)) {
        awaited_ = ticket;
        worker_.wake();
    }
    return task_done_.wait_until(lock, stop, deadline, [&] { return done_ >= ticket; });
}

Follower::OpenFile Follower::open() const {
    std::shared_lock lock{file_mutex_};
    if (info().height.value < 0) throw std::runtime_error{"the file is being made"};
    std::unique_ptr<Database> database;
    if (const std::scoped_lock own{mutex_}; !free_readers_.empty()) {
        database = std::move(free_readers_.back());
        free_readers_.pop_back();
    }
    if (database == nullptr || database->has_moved())
        database = std::make_unique<Database>(path_, Database::Mode::read);
    const auto keep = [this](Database* used) { keep_reader(std::unique_ptr<Database>{used}); };
    return {std::move(lock), generation_, {database.release(), keep}};
}

void Follower::keep_reader(std::unique_ptr<Database> database) const {
    if (!database->end_use()) return;
    const std::scoped_lock lock{mutex_};
    free_readers_.push_back(std::move(database));
}

Follower::ViewPtr Follower::view() const {
    const std::scoped_lock lock{mutex_};
    return view_;
}

api::ReadModelInfo Follower::info() const {
    const std::scoped_lock lock{mutex_};
    return info_;
}

bool Follower::is_awaited() const {
    const std::scoped_lock lock{mutex_};
    return done_ < awaited_;
}

os::Worker::Pause Follower::run_round(const std::stop_token& stop) {
    constexpr std::chrono::seconds kPause{1};
    constexpr int kCollectFactor = 10;
    constexpr std::chrono::steady_clock::duration kCollectTimeMax = std::chrono::seconds{2};
    const auto start = std::chrono::steady_clock::now();
    if (start < collect_until_ && !is_awaited()) return {{}, os::time_until(collect_until_)};
    std::string problem;
    try {
        work(stop);
    } catch (const DamagedFile& error) {
        writer_.reset();
        report_damage(error.what());
    } catch (const ledger::DamagedFile&) {
        // The node reports and repairs this file.  Clients must not learn its path.
        writer_.reset();
        problem = "a file with blocks or records is damaged";
    } catch (const std::exception& error) {
        writer_.reset();
        problem = error.what();
        if (problem != info().problem) warn_("read_model.db cannot be written: " + problem);
    }
    const std::scoped_lock lock{mutex_};
    info_.problem = problem;
    const auto end = std::chrono::steady_clock::now();
    collect_until_ = end + std::min(kCollectFactor * (end - start), kCollectTimeMax);
    if (!writer_) {
        collect_until_ += kPause;
        return {kPause};
    }
    if (done_ < last_ticket_) return {};
    return {{}, kPause};
}

void Follower::work(const std::stop_token& stop) {
    if (writer_ && writer_->was_deleted()) report_damage("it was deleted or replaced");
    std::unique_lock lock{mutex_};
    if (done_ == last_ticket_) {
        lock.unlock();
        if (writer_) writer_->shrink_log();
        return;
    }
    const auto ticket = last_ticket_;
    const auto sortings = std::exchange(sortings_, {});
    const bool must_open = !writer_ || !damage_.empty();
    lock.unlock();

    if (must_open) open_writer();
    for (bool is_behind = true; is_behind;) {
        if (stop.stop_requested()) return;
        const auto tip = view()->tip;  // An old tip would keep deleted files on the disk.
        const auto height = writer_->advance(*tip);
        is_behind = height < tip->height();
        const std::scoped_lock progress{mutex_};
        if (!damage_.empty()) return;
        info_.height = height;
    }
    for (const auto& [collection, members] : sortings) writer_->add_sorting(collection, members);

    lock.lock();
    done_ = ticket;
    task_done_.notify_all();
}

void Follower::open_writer() {
    const std::scoped_lock no_readers{file_mutex_};
    writer_.reset();
    ++generation_;
    std::unique_lock lock{mutex_};
    free_readers_.clear();
    const auto damage = std::exchange(damage_, {});
    lock.unlock();
    if (!damage.empty()) warn_("read_model.db is made again from the blocks: " + damage);
    if (!damage.empty() || !std::filesystem::exists(path_) ||
        (idle_reader_ && idle_reader_->has_moved())) {
        idle_reader_.reset();
        for (const char* suffix : {"", "-wal", "-shm"}) std::filesystem::remove(path_ + suffix);
    }
    writer_.emplace(path_, reserve_bytes_);
    idle_reader_.emplace(path_, Database::Mode::read).execute("PRAGMA user_version");
}

}  // namespace read_model
