// SPDX-License-Identifier: Apache-2.0
#include "node/snapshot/history_validation.hpp"

#include <algorithm>

#include "api/status/history_status.hpp"
#include "base/no_space.hpp"
#include "chain/genesis.hpp"
#include "engine/sync/files.hpp"
#include "node/snapshot/provisional_store.hpp"
#include "node/tick.hpp"

namespace node {

using base::Json;

namespace {

constexpr const char* kOldSegmentsFolder = "snapshot/incoming";
constexpr int kHistoryRetryTicks = 5;
/// The loop itself validates this many blocks at the end, or the blocks of this time.  Otherwise
/// the thread might never catch up with a chain that grows.  The blocks of one second share the
/// limits of one block, so both are about the same work.
constexpr std::int64_t kHandoverBlocks = 8;
constexpr std::int64_t kHandoverSeconds = 8;
/// A job holds a block of the provisional store, which keeps deleted files alive.
constexpr std::int64_t kOwnBlocksPerJob = 256;

bool is_near_handover(const chain::BlockSummary& validated, const chain::BlockSummary& final) {
    return final.height().value - validated.height().value <= kHandoverBlocks ||
           final.header().iat.seconds - validated.header().iat.seconds <= kHandoverSeconds;
}

/// Skips the blocks that were validated before.
std::optional<chain::Block> read_old_block(BlockFile& file, base::Height height) {
    while (true) {
        auto event = file.next();
        auto* read = std::get_if<engine::FileBlock>(&event);
        if (read == nullptr) return std::nullopt;
        if (read->block.token.header.height >= height) return std::move(read->block);
    }
}

/// Ends at the first block that does not match its id.  `file` is null if the batch has the blocks.
HistoryWorker::Source blocks_of_peer(engine::HistoryDownload::Batch batch,
                                     std::shared_ptr<BlockFile> file) {
    return [batch = std::move(batch), file = std::move(file),
            index = std::size_t{0}](base::Height height) mutable {
        std::optional<chain::Block> block;
        if (index == batch.ids.size()) return block;
        block = file ? read_old_block(*file, height) : std::move(batch.blocks.at(index));
        if (block && !engine::matches_id(*block, batch.ids[index++])) block.reset();
        return block;
    };
}

HistoryWorker::Source own_final_blocks(chain::ValidBlockPtr final) {
    return [final = std::move(final),
            left = kOwnBlocksPerJob](base::Height height) mutable -> std::optional<chain::Block> {
        if (height > final->height() || left-- == 0) return std::nullopt;
        return final->block_at(height).content;
    };
}

/// The blocks of all branches that continue the last final block, parents first.
std::vector<chain::ValidBlockPtr> blocks_above_final(const chain::Chain& chain) {
    std::vector<chain::ValidBlockPtr> blocks;
    const auto& final = *chain.final();
    chain.blocks().for_each([&](const base::Hash&, const chain::ValidBlockPtr& block) {
        if (block->height() > final.height() && block->contains(final)) blocks.push_back(block);
    });
    std::ranges::sort(blocks, {}, [](const auto& block) { return block->height(); });
    return blocks;
}

}  // namespace

HistoryValidation::HistoryValidation(const std::string& home, disk::Disk& disk,
                                     swarm::TorrentSwarm& torrents, const logging::Logger& log,
                                     const chain::ValidBlock& tip,
                                     const HistoryWorker::Options& options)
    : disk_{disk},
      torrents_{torrents},
      log_{log},
      downloads_{home + '/' + kOldSegmentsFolder + '/'},
      snapshot_{tip.first_height()},
      is_closed_{chain::is_closed(*options.genesis)},
      download_{engine::missing_history(tip), *options.genesis},
      worker_{disk, options},
      report_{.failure = read_invalid_block(disk)} {
    disk_.remove(kOldSegmentsFolder);
    if (report_.failure) log_failure();
}

bool HistoryValidation::observe(const wire::SwarmEvent& event) {
    if (const auto* up = std::get_if<wire::PeerUp>(&event);
        up && up->knows_snapshots && !is_closed_)
        download_.add_peer(up->peer);
    if (const auto* down = std::get_if<wire::PeerDown>(&event)) download_.remove_peer(down->peer);
    if (const auto* progress = std::get_if<wire::MessageProgress>(&event))
        download_.receive_progress(*progress);
    const auto* failed = std::get_if<wire::FetchFailed>(&event);
    if (failed && segment_ && failed->id == segment_->id()) download_.file_failed(wall_clock());
    update_segment();
    const auto* fetched = std::get_if<wire::FileFetched>(&event);
    if (fetched == nullptr || !fetched->folder.starts_with(downloads_)) return false;
    torrents_.forget(fetched->id);
    if (!segment_ || !segment_->open(*fetched)) return true;
    log_.write("history_segment", "downloaded " + fetched->name + " for the history",
               Json::object({{"name", fetched->name}}));
    download_.file_fetched(wall_clock());
    return true;
}

void HistoryValidation::set_member(wire::PeerId peer, bool is_member) {
    if (!is_closed_) return;
    if (is_member) return download_.add_peer(peer);
    download_.remove_peer(peer);
    update_segment();
}

void HistoryValidation::receive(engine::ForwardHistory answer) {
    if (is_disk_low_) return;
    download_.receive(answer.from, std::move(answer.answer), wall_clock());
    update_segment();
}

/// Begins or ends a download, so that `segment_` is the file that `download_` wants.
void HistoryValidation::update_segment() {
    const auto* wanted = download_.file();
    if (wanted == nullptr) return segment_.reset();
    if (segment_) return;
    segment_.emplace(torrents_, *wanted, downloads_ + std::to_string(++segment_count_),
                     engine::file_bytes_max(report_.last.value().params()));
}

void HistoryValidation::tick(bool is_disk_low) {
    is_disk_low_ = is_disk_low;
    if (wait_ticks_ > 0) --wait_ticks_;
    if (is_disk_low) worker_.interrupt();
    if (!segment_) return;
    if (is_disk_low)
        download_.file_failed(wall_clock());
    else if (const auto bytes = segment_->arrived_bytes())
        download_.file_progress(*bytes, wall_clock());
    update_segment();
}

bool HistoryValidation::advance(const chain::Chain& chain) {
    if (auto report = worker_.take_report()) use_report(std::move(*report));
    if (worker_.is_busy() || report_.failure || is_disk_low_ || wait_ticks_ > 0) return false;
    const auto validated = worker_.validated();
    if (!report_.last)
        worker_.start([](base::Height) { return std::nullopt; });
    else if (validated.next() < snapshot_)
        get_old_blocks();
    else if (!is_near_handover(*report_.last, *chain.final()))
        worker_.start(own_final_blocks(chain.final()));
    // After a restart, the provisional store can be the one that is behind.
    else if (validated < chain.final()->height() || chain.tip()->contains(*report_.last))
        return hand_over(chain);
    return false;
}

void HistoryValidation::get_old_blocks() {
    auto step = download_.next_step(wall_clock());
    update_segment();
    if (auto* question = std::get_if<engine::HistoryDownload::Question>(&step))
        torrents_.send(question->peer, wire::encode(std::move(question->message)));
    if (auto* batch = std::get_if<engine::HistoryDownload::Batch>(&step))
        worker_.start(blocks_of_peer(std::move(*batch), segment_ ? segment_->blocks() : nullptr));
}

void HistoryValidation::use_report(HistoryWorker::Report report) {
    if (!report_.last && report.last)
        log_.write(
            "history_started",
            "validating the history from block " +
                std::to_string(report.last->height().next().value) +
                " on. Until that is done, this node does not mine, vote or show private values.",
            Json::object({{"validated", report.last->height().value}}));
    if (!report.problem.empty()) wait_ticks_ = kHistoryRetryTicks;
    if (!report.problem.empty() && report.problem != report_.problem)
        log_.write("history_paused",
                   "The validation of the history will be tried again. " + report.problem,
                   Json::object(), logging::Level::warning);
    report_ = std::move(report);
    if (report_.last) download_.end_batch(*report_.last, wall_clock());
    update_segment();
    if (!report_.failure) return;
    log_failure();
    // Without this file, the validation finds the block again after a restart.
    base::write_if_space([this] { write_invalid_block(disk_, *report_.failure); });
}

void HistoryValidation::log_failure() const {
    const auto& block = *report_.failure;
    log_.write(
        "history_failed", api::invalid_block_advice(block),
        Json::object({{"height", block.height.value}, {"id", block.id}, {"rule", block.rule}}),
        logging::Level::error);
}

bool HistoryValidation::hand_over(const chain::Chain& chain) {
    use_report(worker_.finish(own_final_blocks(chain.final()), blocks_above_final(chain)));
    if (report_.failure || !report_.problem.empty()) return false;
    if (!base::write_if_space([this] { retire_provisional_store(disk_); })) {
        wait_ticks_ = kHistoryRetryTicks;
        return false;
    }
    log_.write("history_validated",
               "all blocks from 0 to " + std::to_string(worker_.validated().value) +
                   " are valid, so this node no longer relies on its snapshot");
    return true;
}

api::HistoryInfo HistoryValidation::info() const {
    using enum api::HistoryInfo::State;
    if (const auto& block = report_.failure)
        return {failed, snapshot_, {block->height.value - 1}, block};
    api::HistoryInfo result{validating, snapshot_, worker_.validated(), std::nullopt};
    if (is_disk_low_ || !report_.problem.empty())
        result.state = paused;
    else if (report_.last && !worker_.is_busy() && result.validated.next() < snapshot_ &&
             !download_.has_source())
        result.state = waits_for_peer;
    return result;
}

}  // namespace node
