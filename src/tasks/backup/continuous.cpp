// SPDX-License-Identifier: Apache-2.0
#include "backup/continuous.hpp"

#include <condition_variable>
#include <exception>
#include <filesystem>
#include <mutex>
#include <thread>
#include <utility>

#include "backup/backup_key.hpp"
#include "backup/records.hpp"
#include "backup/repository.hpp"
#include "base/no_space.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "os/whole_file.hpp"

namespace backup {

namespace {

constexpr std::chrono::seconds kLookInterval{1};
constexpr std::chrono::seconds kSendInterval{20};
constexpr std::chrono::seconds kSendPatience{300};
constexpr int kSenderNiceness = 5;

/// The repository learns of a new sheet only with the next daily backup.
std::string find_base_password(const std::string& home, const Base& base) {
    const auto key = read_backup_key(home);
    if (!key) throw client::RefusedError{api::describe_backup_problem(api::BackupProblem::no_key)};
    for (const auto& password : key->earlier)
        if (name_sheet(password) == base.sheet) return password;
    return key->password;
}

}  // namespace

ContinuousBackup::ContinuousBackup(std::string home, NodeAccess node)
    : home_{std::move(home)}, node_{std::move(node)} {
    try {
        std::filesystem::remove(home_ + '/' + kUnsentFile);  // The status takes over.
        follow_base();  // so that no copy stops counting during a start
    } catch (const std::exception&) {
        publish();  // The first round reports the problem.
    }
    watch();
    watcher_.start({"backup_watch", [this](const std::stop_token&) {
                        watch();
                        return os::Worker::Pause{kLookInterval};
                    }});
    sender_.start({"increments", [this](const std::stop_token& stop) { return run_round(stop); },
                   [this](const std::string& problem) {
                       node_.warn("The node cannot send its changes to the backups: " + problem);
                   },
                   kSendInterval, kSenderNiceness});
}

void ContinuousBackup::send_last_changes() {
    sender_.stop();
    std::stop_source deadline;
    const std::jthread timer{[&deadline](const std::stop_token& stop) {
        std::mutex mutex;
        std::unique_lock lock{mutex};
        std::condition_variable_any{}.wait_for(lock, stop, kLastSendTime, [] { return false; });
        deadline.request_stop();
    }};
    try {
        follow_base();
        if (!writer_ || !writer_->has_changes()) return;
        // An empty file needs no space.
        base::write_if_space([this] { os::write_file(home_ + '/' + kUnsentFile, "", 0600); });
        send(deadline.get_token());
        std::filesystem::remove(home_ + '/' + kUnsentFile);
    } catch (const std::exception& error) {
        node_.warn(std::string{kUnsentWarning} + ' ' +
                   (deadline.stop_requested() ? "The place was too slow." : error.what()));
    }
}

void ContinuousBackup::watch() {
    const auto progress = published_.get();
    auto info = read_backup_info(home_);
    info.copied_before = update_copied_time(home_, client::now());
    if (info.has_place) {
        const auto problem = api::find_backup_problem(info, client::now());
        if (problem == api::BackupProblem::none || problem == api::BackupProblem::new_sheet)
            info.sent = progress->sent;
        const auto& since = progress->waiting_since;
        info.is_behind = progress->has_failed ||
                         (since && std::chrono::steady_clock::now() > *since + kSendPatience);
    }
    info_.set(std::make_shared<const api::BackupInfo>(info));
    node_.confirm_files(info.sent ? progress->files : nullptr);
}

void ContinuousBackup::publish() { published_.set(std::make_shared<const Progress>(progress_)); }

void ContinuousBackup::follow_base() {
    place_ = read_place(home_).value_or(Place{});
    const auto base = read_base(home_, place_);
    if (!base || !writer_ || writer_->base().name != base->name) {
        if (writer_) std::filesystem::remove_all(home_ + '/' + kCacheFolder);  // it only grows
        writer_.reset();
        progress_ = {};
        next_send_ = {};
        if (base) writer_.emplace(home_, *base, node_.get_tip);
    }
    if (writer_) {
        const auto position = writer_->find_confirmed();
        const auto& [end, seal_offset, seal] = position.values;
        progress_.sent = api::SentChanges{
            position.time,
            position.height,
            {static_cast<std::uint64_t>(end), static_cast<std::uint64_t>(seal_offset), seal}};
        progress_.files = writer_->files();
    }
    publish();
}

os::Worker::Pause ContinuousBackup::run_round(const std::stop_token& stop) try {
    follow_base();
    const auto now = std::chrono::steady_clock::now();
    if (!writer_ || now < next_send_) return {kLookInterval};
    if (writer_->has_changes()) {
        // In one more round, the transaction usually becomes final, which saves an increment.
        if (!progress_.waiting_since) {
            progress_.waiting_since = now;
            return {kLookInterval};
        }
        send(stop);
        next_send_ = now + kSendInterval;
    }
    progress_.has_failed = false;
    progress_.waiting_since.reset();
    follow_base();
    return {kLookInterval};
} catch (const std::exception&) {
    if (stop.stop_requested()) return {};
    progress_.has_failed = true;
    publish();
    throw;
}

void ContinuousBackup::send(const std::stop_token& stop) {
    const auto turn = wait_for_turn(home_, stop);
    // The command that had the turn may have replaced the base, or removed it.
    follow_base();
    if (!writer_) return;
    const Repository repository{home_, place_, find_base_password(home_, writer_->base()),
                                kSendPatience, stop};
    const auto store = std::bind_front(&Repository::store_increment, &repository);
    try {
        writer_->write(store);
    } catch (const ProgramError&) {
        repository.open({});  // A killed prune leaves its lock.
        writer_->write(store);
    }
}

}  // namespace backup
