// SPDX-License-Identifier: Apache-2.0
#include "sim/storage.hpp"

#include <set>
#include <utility>

namespace sim {

namespace {

constexpr std::int64_t kBaseChanges = 40;  // so a node switches several times per hour
// Mean delays in seconds.
constexpr std::int64_t kWriteSeconds = 10;
constexpr std::int64_t kReportSeconds = 3;
constexpr std::int64_t kRecoveryWritesMax = 20;
constexpr std::size_t kStoredBytesMax = 64 << 20;  // of one file

}  // namespace

Storage::Content Storage::open() {
    const bool is_restart = store_ != nullptr;
    restart_disk();
    if (random_.one_in(3)) {
        cut_power_after(random_.between(0, kRecoveryWritesMax));
        try {
            read_content();
        } catch (const disk::PowerCut&) {
            activity_ = Activity::write;
        }
        restart_disk();
    }
    auto content = read_content();
    check_content(content);
    if (is_restart) check_files();
    return content;
}

void Storage::restart_disk() {
    if (activity_ != Activity::none) ++counts_.write_crashes;
    if (activity_ == Activity::base) ++counts_.switch_crashes;
    activity_ = Activity::none;
    unreported_.reset();
    store_.reset();
    std::erase_if(appended_, [](const auto& block) { return !block.is_synced; });
    // If only the process is killed, a later power failure can still lose its unsynced writes.
    if (random_.one_in(4)) return disk_.restart_process();
    disk_.restart([this](std::uint64_t bound) { return random_.next() % bound; });
}

Storage::Content Storage::read_content() {
    store_ = std::make_unique<chain_store::ChainStore>(
        disk_, "", genesis_, chain_store::StoreOptions{.base_changes = kBaseChanges});
    Content content{store_->take_saved(), {}};
    while (auto block = store_->next_to_replay()) content.blocks.push_back(std::move(*block));
    return content;
}

void Storage::check_content(const Content& content) {
    const auto& saved = content.saved != nullptr ? *content.saved : *genesis_;
    if (saved.height() < saved_.height || saved.id_at(saved_.height) != saved_.id)
        on_fault("A crash has lost the saved block " + std::to_string(saved_.height.value) + '.');
    saved_ = {saved.height(), saved.id()};
    std::set<base::BlockId> replayed;
    for (const auto& block : content.blocks) replayed.insert(block.token.id);
    // The store may forget the branches that do not contain the saved block.
    std::set<base::BlockId> abandoned;
    std::erase_if(appended_, [&](const AppendedBlock& block) {
        if (block.height <= saved.height()) return true;
        const bool is_abandoned = block.height == saved.height().next()
                                      ? block.parent != saved.id()
                                      : abandoned.contains(block.parent);
        if (is_abandoned) abandoned.insert(block.id);
        return is_abandoned;
    });
    for (const auto& block : appended_)
        if (!replayed.contains(block.id))
            on_fault("A crash has lost the appended block " + std::to_string(block.height.value) +
                     '.');
}

void Storage::check_files() {
    while (!store_->check_next_part()) {
    }
    for (const auto& damage : store_->damage())
        on_fault("A crash has damaged the file " + damage.path + '.');
}

void Storage::append(const chain::Block& block, bool must_sync) {
    activity_ = Activity::write;
    if (must_sync)
        store_->append(block);
    else
        store_->append_unsynced(block);
    activity_ = Activity::none;
    appended_.push_back({block.token.id, block.token.header.prev, block.token.header.height});
    if (!must_sync) return;
    for (auto last = appended_.rbegin(); last != appended_.rend() && !last->is_synced; ++last)
        last->is_synced = true;
}

std::optional<chain::SavedBlock> Storage::work(const chain::ValidBlockPtr& final) {
    if (random_.one_in(kWriteSeconds)) write_next(final);
    if (!unreported_ || !random_.one_in(kReportSeconds)) return std::nullopt;
    return std::exchange(unreported_, std::nullopt);
}

void Storage::write_next(const chain::ValidBlockPtr& final) {
    if (final->height() > saved_.height) {
        activity_ = Activity::write;
        unreported_ = store_->save(final);
        saved_ = {final->height(), final->id()};
        ++counts_.saves;
        store_->drop_old_blocks();
    }
    activity_ = Activity::base;
    // A switch is often interrupted, so that blocks are saved between its steps.
    while (store_->due_base_bytes() && !random_.one_in(4)) {
        auto switched = store_->write_base_step();
        if (!switched) continue;
        unreported_ = std::move(switched);
        ++counts_.switches;
        store_->check_next_part();  // also closes the files of earlier generations
    }
    activity_ = Activity::none;
}

void Storage::cut_power_after(std::int64_t writes) {
    disk_.cut_power_after(static_cast<std::uint64_t>(writes));
}

std::string Storage::read_segment(const std::string& name) {
    return disk::read_file(disk_, disk::join("segments", name), kStoredBytesMax).value_or("");
}

Storage::Backup Storage::make_backup() {
    Backup backup;
    for (const auto& path : disk_.files())
        backup[path] = *disk::read_file(disk_, path, kStoredBytesMax);
    return backup;
}

void Storage::restore(const Backup& backup) {
    restart_disk();
    for (const auto& path : disk_.files()) {
        disk_.remove(path);
        disk_.sync_folder(disk::folder_of(path));
    }
    for (const auto& [path, bytes] : backup) disk::replace_file(disk_, path, bytes);
    saved_ = {{0}, genesis_->id()};
    appended_.clear();
}

}  // namespace sim
