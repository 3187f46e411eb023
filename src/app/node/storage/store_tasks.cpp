// SPDX-License-Identifier: Apache-2.0
#include "node/storage/store_tasks.hpp"

#ifdef JOT_JEMALLOC
#include <jemalloc/jemalloc.h>
#endif

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/no_space.hpp"

namespace node {

using base::Json;

namespace {

/// A long task lets the others run after this time.
constexpr std::chrono::milliseconds kTaskTime{100};
constexpr std::size_t kOldSegmentsPerRound = 32;
constexpr std::chrono::seconds kTrimDelay{3};
/// A busy node needs the memory again at once, and each returned page then costs a page fault.
constexpr std::chrono::seconds kTrimIntervalMin{30};

}  // namespace

StoreTasks::StoreTasks(const Options& options, disk::Disk& disk, chain_store::ChainStore& store,
                       const chain::ValidBlock* saved, const logging::Logger& log)
    : home_{options.home},
      store_{store},
      log_{log},
      space_{disk, store, options.disk_reserve << 20, log},
      checks_{disk, store, log} {
    space_.measure();
    if (saved == nullptr || !saved->segments.is_known) return;
    const auto& position = saved->segments;
    archive_ = saved->archive;
    next_segment_ = position.number + (position.complete_id ? 1 : 0);
    old_end_ = position.complete_id ? saved->height() : base::Height{position.first.value - 1};
}

StoreResults StoreTasks::run_round() {
    has_more_work_ = false;
    return_memory();
    space_.measure();
    attempt(&StoreTasks::save_final);
    attempt(&StoreTasks::drop_old_blocks);
    attempt(&StoreTasks::write_base);
    attempt(&StoreTasks::replace_segments);
    attempt(&StoreTasks::load_old_torrents);
    attempt(&StoreTasks::check_files);
    for (const auto& damage : store_.damage())
        if (!damage.segment) throw ledger::DamagedFile{damage.path + " is damaged."};
    return std::exchange(results_, {});
}

void StoreTasks::attempt(void (StoreTasks::*task)()) {
    try {
        if (!base::write_if_space([&] { (this->*task)(); })) space_.write_has_failed();
    } catch (const ledger::DamagedFile&) {
        if (store_.damage().empty()) throw;  // otherwise `run_round` looks at the file
    }
}

StoreTasks::Clock::time_point StoreTasks::next_round() const {
    return has_more_work_ ? Clock::now() : checks_.next_time();
}

void StoreTasks::save_final() {
    if (final_ == nullptr || space_.is_low()) return;
    set_saved(store_.save(final_));
    const auto final = std::exchange(final_, nullptr);
    const auto height = final->height().value;
    log_.write("saved", "saved the state after block " + std::to_string(height),
               Json::object({{"height", height}}), logging::Level::trace);
    while (const auto segment = chain::find_segment(*final, next_segment_)) {
        add_torrents(*segment);
        ++next_segment_;
    }
}

void StoreTasks::drop_old_blocks() {
    if (!space_.is_low()) store_.drop_old_blocks();  // this copies the rest of the log
}

void StoreTasks::set_saved(chain::SavedBlock saved) {
    archive_ = saved.archive;
    results_.saved = std::move(saved);
    if (!trim_at_) trim_at_ = std::max(Clock::now() + kTrimDelay, earliest_trim_);
}

void StoreTasks::write_base() {
    const auto bytes = store_.due_base_bytes();
    base_needs_bytes_ = bytes ? space_.make_space_for(*bytes) : 0;
    if (!bytes || base_needs_bytes_ > 0 || space_.is_low()) {
        if (std::exchange(is_writing_base_, false)) store_.cancel_base();  // blocks come first
        return;
    }
    if (!std::exchange(is_writing_base_, true))
        log_.write("switching", "writing a new base file of the state");
    const auto until = Clock::now() + kTaskTime;
    auto switched = store_.write_base_step();
    while (!switched && Clock::now() < until) switched = store_.write_base_step();
    has_more_work_ = true;
    if (!switched) return;
    is_writing_base_ = false;
    set_saved(std::move(*switched));
    const auto height = info().base.value;
    log_.write("switched", "the base file has the state after block " + std::to_string(height),
               Json::object({{"height", height}}));
}

void StoreTasks::replace_segments() {
    for (; !fetched_.empty(); fetched_.pop_back()) {
        const auto& [segment, path] = fetched_.back();
        const auto in_home = path.substr(home_.size() + 1);
        if (store_.replace_segment(segment, in_home) && add_torrents(segment)) {
            results_.old_segments.push_back(segment);
            log_.write("repaired", "replaced " + chain::segment_name(segment.number) +
                                       " by the copy of a peer");
        }
        std::error_code ignored;
        std::filesystem::remove_all(std::filesystem::path{path}.parent_path(), ignored);
    }
}

/// Begins with the newest segment, whose first block tells where the one before it ends.
void StoreTasks::load_old_torrents() {
    const auto until = Clock::now() + kTaskTime;
    while (old_end_.value >= 0) {
        const auto position = archive_->summary(old_end_).segments;
        const chain::Segment segment{position.number, position.first, old_end_,
                                     position.complete_id.value()};
        if (add_torrents(segment)) results_.old_segments.push_back(segment);
        old_end_ = {position.first.value - 1};
        has_more_work_ = true;
        if (results_.old_segments.size() >= kOldSegmentsPerRound || Clock::now() >= until) return;
    }
}

bool StoreTasks::add_torrents(const chain::Segment& segment) {
    auto torrents = load_torrents(home_, segment);
    if (!torrents) {
        checks_.hurry();  // the store then finds the damage
        return false;
    }
    results_.torrents.push_back(std::move(*torrents));
    return true;
}

/// Without this, the process would keep the memory of the blocks that it has saved.
void StoreTasks::return_memory() {
    if (!trim_at_ || Clock::now() < *trim_at_) return;
    trim_at_.reset();
    earliest_trim_ = Clock::now() + kTrimIntervalMin;
#ifdef JOT_JEMALLOC
    const auto purge_all = "arena." + std::to_string(MALLCTL_ARENAS_ALL) + ".purge";
    ::mallctl(purge_all.c_str(), nullptr, nullptr, nullptr, 0);
#endif
}

api::StorageInfo StoreTasks::info() const {
    api::StorageInfo info;
    info.saved = store_.saved_height().value_or(base::Height{});
    if (const auto bases = store_.bases(); !bases.empty()) info.base = bases.front().height;
    info.is_writing_base = is_writing_base_;
    info.base_needs_bytes = base_needs_bytes_;
    info.is_disk_low = space_.is_low();
    info.resume_bytes = space_.resume_bytes();
    return info;
}

}  // namespace node
