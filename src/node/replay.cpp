// SPDX-License-Identifier: Apache-2.0
#include "node/replay.hpp"

#include <algorithm>
#include <filesystem>
#include <thread>

#include "node/file_torrents.hpp"

namespace node {

using base::Json;

namespace {

constexpr std::int64_t kRestoredExportBytesMax = 8 << 20;
constexpr std::chrono::milliseconds kSaverWait{5};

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

Replay::Replay(std::string home, Storage& storage, engine::Driver& driver, const Logger& log)
    : home_{std::move(home)},
      storage_{storage},
      driver_{driver},
      log_{log},
      saved_{tip().height()} {}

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
    return false;
}

bool Replay::read_store() {
    std::vector<engine::Event> events;
    std::int64_t bytes = 0;
    for (; bytes < kBatchBytes; ++blocks_) {
        auto block = storage_.store().next_to_replay();
        if (!block) break;
        bytes += text_bytes(*block);
        last_ = {block->token.header.height, block->token.id};
        events.emplace_back(engine::BlockRestored{std::move(*block)});
    }
    if (storage_.log_repairs()) has_damage_ = true;
    driver_.handle_all(std::move(events));
    return bytes >= kBatchBytes;
}

void Replay::find_gap() {
    if (last_.height <= tip().height() || driver_.engine().chain().find(last_.id)) return;
    // With intact files, the block can belong to a branch that finality or the operator has
    // excluded.
    if (!has_damage_ && (saved_.value > 0 || std::filesystem::exists(home_ + "/pinned.json")))
        return;
    const auto number = tip().segments.number + (tip().segments.complete_id ? 1 : 0);
    const auto segment = "segments/" + chain::segment_name(number);
    lacking_ = last_.height;
    lacking_file_ =
        has_damage_ && size_or_zero(home_ + '/' + segment) == 0 ? "blocks.log" : segment;
    log_.write("incomplete",
               "The intact blocks on the disk end with block " +
                   std::to_string(tip().height().value) +
                   ". The node does not mine or vote until peers have sent the blocks up to " +
                   std::to_string(lacking_.value) + ". If no peer has them, restore " +
                   lacking_file_ + " from a backup.",
               Json::object(), Level::warning);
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
