// SPDX-License-Identifier: Apache-2.0
#include "node/storage/replay.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iomanip>
#include <thread>
#include <utility>

#include "base/no_space.hpp"
#include "node/files/dropped_blocks.hpp"
#include "node/files/file_torrents.hpp"
#include "os/whole_file.hpp"

namespace node {

using base::Json;

namespace {

constexpr std::int64_t kRestoredExportBytesMax = 8 << 20;
constexpr std::chrono::milliseconds kSaverWait{5};
constexpr const char* kGapFile = "/missing_blocks";
constexpr const char* kIgnoredGapFile = "/missing_blocks.ignored";
constexpr int kGapNameBytesMax = 64;

struct StoredGap {
    base::Height last;  // 0 if the replay has not ended, or if the file is missing or unreadable
    std::string damaged_file;
};

StoredGap read_gap(const std::string& path) {
    StoredGap gap;
    std::ifstream file{path};
    file >> gap.last.value >> std::setw(kGapNameBytesMax) >> gap.damaged_file;
    return file ? gap : StoredGap{};
}

/// Returns false if the disk is full.
bool write_gap(const std::string& path, const StoredGap& gap) {
    const auto line = std::to_string(gap.last.value) + ' ' + gap.damaged_file + '\n';
    return base::write_if_space([&] { os::write_file(path, line, 0600); });
}

std::int64_t size_or_zero(const std::string& path) {
    std::error_code is_missing;
    const auto bytes = std::filesystem::file_size(path, is_missing);
    return is_missing ? 0 : static_cast<std::int64_t>(bytes);
}

std::int64_t estimate_percent(const std::string& home, const chain::SegmentPosition& position) {
    std::int64_t done = position.bytes;
    std::int64_t in_segments = 0;
    for (std::int64_t number = 0;; ++number) {
        const auto bytes = size_or_zero(seeded_file_path(home, chain::segment_name(number)));
        if (bytes == 0) break;
        in_segments += bytes;
        if (number < position.number) done += bytes;
    }
    // A log that is longer than the segments usually still contains their blocks.
    const auto in_log = size_or_zero(home + "/blocks.log");
    const auto total = in_log > in_segments ? in_log : in_log + in_segments;
    return std::min<std::int64_t>(100 * done / (total + 1), 99);
}

}  // namespace

Replay::Replay(std::string home, Storage& storage, engine::Driver& driver,
               const logging::Logger& log)
    : home_{std::move(home)},
      storage_{storage},
      driver_{driver},
      log_{log},
      saved_{tip().height()},
      dropped_{read_dropped_blocks(home_)},
      has_damage_{std::filesystem::exists(home_ + kGapFile)} {}

bool Replay::step() {
    if (storage_.is_behind()) {
        std::this_thread::sleep_for(kSaverWait);
        return true;
    }
    const bool has_more = export_ ? read_export() : read_store() || open_export();
    if (has_more) return true;
    percent_.reset();
    log_.write("restored",
               "read " + std::to_string(blocks_) +
                   " blocks from disk, after the saved state of block " +
                   std::to_string(saved_.value),
               Json::object({{"blocks", blocks_}, {"saved", saved_.value}}));
    find_gap();
    update_gap_file();
    excluded_.clear();
    dropped_.clear();
    return false;
}

bool Replay::read_store() {
    std::vector<engine::Event> events;
    std::vector<std::pair<ledger::Checkpoint, base::BlockId>> with_parents;
    std::int64_t bytes = 0;
    for (; bytes < kBatchBytes; ++blocks_) {
        auto block = storage_.store().next_to_replay();
        if (!block) break;
        bytes += text_bytes(*block);
        const auto& header = block->token.header;
        if (dropped_.contains(header.prev)) dropped_.insert(block->token.id);
        if (dropped_.contains(block->token.id)) continue;
        with_parents.emplace_back(ledger::Checkpoint{header.height, block->token.id}, header.prev);
        events.emplace_back(engine::BlockRestored{std::move(*block)});
    }
    // The store reports a damaged log only once, and the node may stop before the replay ends.
    if (storage_.log_repairs() && !std::exchange(has_damage_, true))
        write_gap(home_ + kGapFile, {{}, "blocks.log"});
    driver_.handle_all(std::move(events));
    for (const auto& [block, parent] : with_parents) note_block(block, parent);
    return bytes >= kBatchBytes;
}

void Replay::note_block(const ledger::Checkpoint& block, const base::BlockId& parent) {
    const auto final_height = tip().finality.final;
    const auto* final =
        block.height == final_height.next() ? tip().ancestor(final_height) : nullptr;
    const bool is_abandoned = final != nullptr && final->id() != parent;
    if (is_abandoned || excluded_.contains(parent) ||
        driver_.engine().chain().was_refused(block.id))
        excluded_.insert(block.id);
    else
        last_ = block;
}

bool Replay::ends_behind_gap() const {
    if (last_.height <= tip().height() || driver_.engine().chain().find(last_.id)) return false;
    // With intact files, the block can belong to a branch that finality or the operator has
    // excluded.
    return has_damage_ || (saved_.value == 0 && !std::filesystem::exists(home_ + "/pinned.json"));
}

void Replay::find_gap() {
    const auto stored = read_gap(home_ + kGapFile);
    const auto last = ends_behind_gap() ? std::max(stored.last, last_.height) : stored.last;
    if (last <= tip().height() || last == read_gap(home_ + kIgnoredGapFile).last) return;
    const auto number = tip().segments.number + (tip().segments.complete_id ? 1 : 0);
    const auto segment = "segments/" + chain::segment_name(number);
    const bool is_in_log =
        has_damage_ && stored.damaged_file != segment && size_or_zero(home_ + '/' + segment) == 0;
    lacking_ = last;
    lacking_file_ = is_in_log ? "blocks.log" : segment;
    log_.write("incomplete",
               "The intact blocks on the disk end with block " +
                   std::to_string(tip().height().value) +
                   ". The node does not mine or vote until peers have sent the blocks up to " +
                   std::to_string(lacking_.value) + ". If no peer has them, restore " +
                   lacking_file_ + " from a backup, or read \"Missing blocks\" in STORAGE.md.",
               Json::object(), logging::Level::warning);
}

void Replay::update_gap_file() {
    if (lacks_blocks()) {
        if (!is_gap_written_)
            is_gap_written_ = write_gap(home_ + kGapFile, {lacking_, lacking_file_});
    } else if (has_damage_ || is_gap_written_) {
        std::filesystem::remove(home_ + kGapFile);
        has_damage_ = is_gap_written_ = false;
    }
}

/// The node seeds the exported file again, unless reading it would delay a quick start.
bool Replay::open_export() {
    const auto path = seeded_file_path(home_, std::string{base::kExportName});
    if (saved_.value > 0 && size_or_zero(path) > kRestoredExportBytesMax)
        log_.write("log",
                   path +
                       " is too large to be checked at each start. To seed it, export it again.");
    else if (std::filesystem::exists(path))
        export_.emplace(path, std::nullopt);
    return export_.has_value();
}

bool Replay::read_export() {
    auto event = export_->next();
    if (std::holds_alternative<engine::FileEnd>(event)) export_.reset();
    driver_.handle(std::move(event));
    return export_.has_value();
}

bool Replay::report_progress() {
    if (Clock::now() < next_report_) return false;
    next_report_ = Clock::now() + kReportInterval;
    percent_ = estimate_percent(home_, tip().segments);
    const auto height = tip().height().value;
    log_.write("rebuilding",
               "rebuilding the state from the blocks on the disk: block " + std::to_string(height) +
                   ", about " + std::to_string(*percent_) + " %",
               Json::object({{"height", height}, {"percent", *percent_}}));
    return true;
}

void Replay::describe(api::StorageInfo& info) const {
    info.rebuilt_percent = percent_;
    if (lacks_blocks()) info.damaged_files.push_back(lacking_file_);
}

}  // namespace node
