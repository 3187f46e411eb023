// SPDX-License-Identifier: Apache-2.0
#include "node/files/pending_file.hpp"

#include <pthread.h>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <sstream>
#include <utility>

#include "base/no_space.hpp"
#include "engine/transactions/pool.hpp"
#include "node/tick.hpp"

namespace node {

namespace {

constexpr const char* kPendingFile = "pending.txt";
constexpr std::string_view kLostPrefix = "lost ";
/// The file is replaced when this much was added, unless most of it is still pending.
constexpr std::size_t kAddedBytesMin = std::size_t{4} << 20U;
/// It is replaced earlier when all transactions are final, because nobody waits then.
constexpr std::size_t kIdleAddedBytesMin = std::size_t{256} << 10U;
/// Under load, a pause after each sync makes the groups larger.  A single client gets none.
constexpr std::chrono::milliseconds kGatherTime{10};
/// A full pool and all lost transactions, as much again that was added, and the last step.
constexpr std::size_t kPendingBytesMax = 4 * (engine::kPoolBytesMax + engine::kLostBytesMax);

std::string pending_text(const engine::View& view) {
    std::string text;
    for (const auto& token : engine::list_pending_tokens(view)) text.append(token) += '\n';
    for (const auto& lost : *view.lost) {
        if (lost->height || lost->sent_again) continue;
        const auto expired_for = view.now.seconds - lost->exp.seconds;
        if (expired_for < engine::kLostSeconds)
            text.append(kLostPrefix).append(lost->token) += '\n';
    }
    return text;
}

}  // namespace

PendingFile::~PendingFile() { stop(); }

void PendingFile::load(const std::function<void(engine::TransactionRestored)>& on_transaction) {
    std::istringstream lines{dir_.read_file(kPendingFile, kPendingBytesMax).value_or("")};
    // A crash can leave a last line without its end.  No client has got an answer for it.
    for (std::string line; std::getline(lines, line) && !lines.eof();) {
        const bool was_lost = line.starts_with(kLostPrefix);
        on_transaction({line.substr(was_lost ? kLostPrefix.size() : 0), was_lost});
    }
    thread_ = std::thread{[this] { run(); }};
}

void PendingFile::add(const std::string& token) {
    added_bytes_ += token.size();
    ++added_count_;
    const std::scoped_lock lock{mutex_};
    next_.lines.append(token) += '\n';
}

void PendingFile::update(const std::shared_ptr<const engine::View>& view) {
    const bool is_idle =
        view->pending_count == 0 && view->tip->last_transaction <= view->tip->finality.final;
    const auto bytes_min = is_idle ? kIdleAddedBytesMin : kAddedBytesMin;
    const bool has_grown = added_bytes_ > engine::kPoolBytesMax ||
                           (added_bytes_ > bytes_min && added_count_ > 2 * view->pending_count);
    if (thread_.joinable() && (has_grown || view->lost != lost_)) replace_with(view);
}

void PendingFile::replace_with(std::shared_ptr<const engine::View> view) {
    lost_ = view->lost;
    added_bytes_ = added_count_ = 0;
    const std::scoped_lock lock{mutex_};
    next_.view = std::move(view);
    next_.lines.clear();
}

void PendingFile::when_saved(std::function<void()> done) {
    {
        const std::scoped_lock lock{mutex_};
        next_.waiting.push_back(std::move(done));
    }
    flush();
}

void PendingFile::flush() {
    {
        const std::scoped_lock lock{mutex_};
        if (failure_) std::rethrow_exception(failure_);
        is_due_ = true;
    }
    changed_.notify_one();
}

bool PendingFile::close(std::shared_ptr<const engine::View> view) {
    replace_with(std::move(view));
    stop();
    if (failure_) std::rethrow_exception(failure_);
    return !is_disk_full_;
}

void PendingFile::stop() {
    {
        const std::scoped_lock lock{mutex_};
        is_closing_ = true;
    }
    changed_.notify_one();
    if (thread_.joinable()) thread_.join();
}

void PendingFile::run() {
    pthread_setname_np(pthread_self(), "pending");
    Group group;  // keeps what did not fit on the disk
    for (bool is_last = false; !is_last;) {
        std::unique_lock lock{mutex_};
        if (is_disk_full_)
            changed_.wait_for(lock, kEventWaitMax, [this] { return is_closing_; });
        else
            changed_.wait(lock, [this] { return is_due_ || is_closing_; });
        is_due_ = false;
        is_last = is_closing_;
        auto next = std::exchange(next_, {});
        lock.unlock();
        if (next.view) {
            group.view = std::move(next.view);
            group.lines.clear();
        }
        group.lines += next.lines;
        std::ranges::move(next.waiting, std::back_inserter(group.waiting));
        const bool is_busy = group.waiting.size() > 1;
        try {
            is_disk_full_ = !base::write_if_space([&] { write(group); });
        } catch (...) {
            lock.lock();
            failure_ = std::current_exception();
            return;
        }
        if (is_busy) std::this_thread::sleep_for(kGatherTime);
    }
}

void PendingFile::write(Group& group) {
    if (group.view) {
        dir_.write_file(kPendingFile, pending_text(*group.view) + group.lines, 0600);
        file_ = disk_.open(kPendingFile);
    } else if (!group.lines.empty()) {
        if (file_ == nullptr) return;  // the first `update` is still to come, and has these lines
        file_->append(group.lines);
        file_->sync();
    }
    for (const auto& done : std::exchange(group, {}).waiting) done();
}

}  // namespace node
