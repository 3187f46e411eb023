// SPDX-License-Identifier: Apache-2.0
#include "node/storage/storage.hpp"

#include <utility>

#include "node/files/block_file.hpp"

namespace node {

using base::Json;

namespace {

/// In memory, blocks and their states need up to 20 times as many bytes as their text.
constexpr std::int64_t kUnsavedBytesMax = 4 << 20;
/// This many checkpoints may always wait, so that full blocks alone do not pause a miner.
constexpr std::size_t kUnsavedCheckpoints = 2;
/// Follow-up blocks come so fast that one slow sync would pause the votes.  But all blocks of one
/// second are no larger than one full block, so this many seconds may wait too.
constexpr std::int64_t kUnsavedSeconds = 1;

}  // namespace

Storage::Storage(const Options& options, disk::Disk& disk, chain_store::ChainStore& store,
                 std::function<void()> on_change, const logging::Logger& log)
    : home_{options.home},
      store_{store},
      log_{log},
      start_{store.take_saved()},
      final_{start_ == nullptr ? base::Height{} : start_->height()},
      saver_{StoreTasks{options, disk, store, start_.get(), log}, std::move(on_change)} {}

void Storage::append(const engine::StoreBlock& block) {
    const auto trace = [&](const char* event, const char* text) {
        if (log_.is_enabled(logging::Level::trace))
            log_.write(event, std::to_string(block.lines.size()) + text, Json::object(),
                       logging::Level::trace);
    };
    store_.append_unsynced(block.height, block.lines);
    if (!block.must_sync) return;
    trace("written", " bytes of a block are written");
    store_.sync_appended();
    trace("synced", " bytes of a block are on the disk");
}

void Storage::set_final(const chain::ValidBlockPtr& final) {
    if (final->height() <= final_) return;
    std::int64_t bytes = 0;
    for (const auto* block = final.get(); block != nullptr && block->height() > final_;
         block = block->parent.get())
        bytes += text_bytes(block->content);
    final_ = final->height();
    unsaved_[final_] = {bytes, final->header().iat};
    unsaved_bytes_ += bytes;
    delayed_ = final;
    delay_.add(bytes, SaveDelay::Clock::now());
}

void Storage::watch_saver() {
    const bool was_stalled = is_saver_stalled();
    saver_watch_.look(saver_.progress(), StallWatch::Clock::now());
    if (is_saver_stalled() == was_stalled) return;
    if (was_stalled) return log_.write("saver_resumed", "The node saves its state again.");
    log_.write("saver_stalled",
               "The thread that saves the state hangs. Check that the disk of " + home_ +
                   " answers.",
               Json::object(), logging::Level::error);
}

StoreResults Storage::take_results() {
    if (delay_.take(SaveDelay::Clock::now())) saver_.save(std::exchange(delayed_, nullptr));
    watch_saver();
    const auto saved = saver_.info().saved;
    while (!unsaved_.empty() && unsaved_.begin()->first <= saved)
        unsaved_bytes_ -= unsaved_.extract(unsaved_.begin()).mapped().bytes;
    auto results = saver_.take_results();
    if (results.torrents.empty()) return results;
    // Seeding a damaged segment would end its download.
    for (const auto& damage : store_.damage())
        std::erase_if(results.torrents, [&](const FileTorrents& file) {
            return damage.segment && damage.segment->id == file.id;
        });
    return results;
}

bool Storage::is_behind() const {
    return unsaved_.size() > kUnsavedCheckpoints && unsaved_bytes_ > kUnsavedBytesMax &&
           unsaved_.rbegin()->second.time.seconds - unsaved_.begin()->second.time.seconds >
               kUnsavedSeconds;
}

bool Storage::log_repairs() {
    bool has_damage = false;
    for (const auto& repair : store_.take_repairs()) {
        auto values = Json::object();
        if (!repair.damaged_copy.empty())
            values = Json::object(
                {{"bytes", repair.bytes}, {"file", home_ + '/' + repair.damaged_copy}});
        log_.write(repair.is_damage ? "damaged" : "repaired", repair.message, std::move(values),
                   repair.is_damage ? logging::Level::warning : logging::Level::info);
        if (repair.is_damage && !repair.damaged_copy.empty()) ++rewritten_files_;
        has_damage = has_damage || repair.is_damage;
    }
    return has_damage;
}

api::StorageInfo Storage::info() const {
    auto info = saver_.info();
    info.repairs = rewritten_files_;
    info.saver_stalled_seconds = saver_watch_.stalled_seconds();
    for (auto& damage : store_.damage()) info.damaged_files.push_back(std::move(damage.path));
    return info;
}

}  // namespace node
