// SPDX-License-Identifier: Apache-2.0
#include "chain_store/logged_blocks.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"

namespace chain_store {

namespace {

/// A record that is not a block gets the height 0, so nothing needs it.
ledger::Checkpoint identify_record(std::string_view lines) {
    const auto token = chain::parse_block_token(lines.substr(0, lines.find('\n')));
    return token ? ledger::Checkpoint{token->header.height, token->id} : ledger::Checkpoint{};
}

/// The log has the blocks of the newest segment, except for block 0 and the block of a snapshot.
base::Height first_logged_height(const FinalBlocks& saved) {
    return std::max(saved.first_height().next(), saved.summary(saved.last_height()).segments.first);
}

}  // namespace

LoggedBlocks::LoggedBlocks(StoreFolder folder, std::uint64_t from)
    : folder_{std::move(folder)},
      log_{folder_.disk, disk::join(folder_.path, "blocks.log")},
      known_end_{from} {
    const auto opened = log_.open(from);
    synced_end_ = log_.end();
    if (opened.unfinished_bytes > 0)
        folder_.findings->add_repair({"blocks.log: removed an incomplete last record of " +
                                      std::to_string(opened.unfinished_bytes) + " bytes"});
    if (opened.damaged_bytes > 0)
        report_damage(
            opened.damaged_bytes, opened.damaged_copy,
            "It now contains only the intact blocks; the node downloads the others from peers.");
}

void LoggedBlocks::report_damage(std::int64_t bytes, const std::string& copy,
                                 std::string_view remedy) const {
    folder_.findings->add_repair({"blocks.log was damaged: " + std::to_string(bytes) +
                                      " bytes cannot be read. " + std::string{remedy} +
                                      " The damaged file was saved as " + copy,
                                  true, bytes, copy});
}

std::optional<chain::Block> LoggedBlocks::next_to_replay(base::Height saved) {
    std::optional<chain::Block> next;
    if (is_replayed_) return next;
    const std::scoped_lock lock{mutex_};
    log_.read(known_end_, [&](std::string_view lines, std::uint64_t end) {
        auto block = chain::read_next_block(lines);
        if (block && block->token.header.height > saved) next = std::move(*block);
        note_record(next ? next->token.header.height : saved, end);
        return !next;
    });
    is_replayed_ = !next;
    return next;
}

void LoggedBlocks::append_unsynced(base::Height height, std::string_view lines) {
    JOT_ASSERT(is_replayed_);
    const std::scoped_lock lock{mutex_};
    note_record(height, log_.append_unsynced(lines));
}

void LoggedBlocks::sync() {
    const auto end = log_.end();
    if (synced_end_ == end) return;
    log_.sync();
    synced_end_ = end;
}

void LoggedBlocks::note_record(base::Height height, std::uint64_t end) {
    if (offsets_.empty() || offsets_.rbegin()->first < height) offsets_.emplace(height, known_end_);
    known_end_ = end;
}

std::uint64_t LoggedBlocks::offset_above(base::Height height) const {
    const std::scoped_lock lock{mutex_};
    const auto above = offsets_.upper_bound(height);
    return above == offsets_.end() ? known_end_ : above->second;
}

void LoggedBlocks::forget_up_to(base::Height height) {
    const std::scoped_lock lock{mutex_};
    offsets_.erase(offsets_.begin(), offsets_.upper_bound(height));
}

void LoggedBlocks::drop_below(base::Height height, std::uint64_t offset_max) {
    // During the replay of a long log, each drop would copy most of the file.
    if (!is_replayed_) return;
    if (droppable_end_ < offset_max && (!kept_height_ || *kept_height_ < height))
        log_.read(droppable_end_, [&](std::string_view lines, std::uint64_t end) {
            kept_height_ = identify_record(lines).height;
            if (end > offset_max || *kept_height_ >= height) return false;
            droppable_end_ = end;
            return true;
        });
    if (droppable_end_ <= log_.begin()) return;
    round_.reset();
    log_.drop_before(droppable_end_);
}

LoggedBlocks::CheckRound LoggedBlocks::begin_round(const FinalBlocks* saved) const {
    if (saved == nullptr) return {};
    // Blocks that were replayed from a segment need not be in the log.
    const auto last = saved->last_height();
    if (folder_.disk.exists(folder_.segment(saved->summary(last).segments.number))) return {};
    return {0, first_logged_height(*saved), last};
}

bool LoggedBlocks::check_next_part(const FinalBlocks* saved) {
    if (!is_replayed_) return true;
    auto round = round_ ? *std::exchange(round_, std::nullopt) : begin_round(saved);
    std::uint64_t bytes = 0;
    auto damaged = log_.read(round.offset, [&](std::string_view lines, std::uint64_t end) {
        if (round.expected <= round.last && identify_record(lines).id == saved->id(round.expected))
            round.expected = round.expected.next();
        round.offset = end;
        bytes += lines.size();
        return bytes < kCheckStepBytes;
    });
    if (!log_.has_intact_header()) ++damaged;
    if (damaged == 0 && bytes >= kCheckStepBytes) {
        round_ = round;
        return false;
    }
    if (damaged > 0 || round.expected <= round.last) rewrite(saved, damaged);
    // A node reads its first blocks from the genesis file, so every new log lacks block 1.
    if (damaged == 0 && round.expected <= round.last && round.expected.value > 1)
        folder_.findings->add_repair({"blocks.log: added final blocks that were missing"});
    return true;
}

/// A lost block above the saved one is still in memory.  A later round adds it after it is saved.
void LoggedBlocks::rewrite(const FinalBlocks* saved, std::uint64_t damaged_bytes) {
    const auto first = saved == nullptr ? base::Height{1} : first_logged_height(*saved);
    const auto last = saved == nullptr ? base::Height{0} : saved->last_height();
    std::string copy;
    const std::scoped_lock lock{mutex_};
    log_.rewrite([&](const BlockLog::Add& add) {
        for (auto height = first; height <= last; height = height.next()) add(saved->text(height));
        log_.read(0, [&](std::string_view lines, std::uint64_t) {
            if (identify_record(lines).height > last) add(lines);
            return true;
        });
        if (damaged_bytes > 0) copy = log_.keep_damaged_file();
    });
    // All older offsets are now below the first record, so a start reads the whole file.
    known_end_ = log_.end();
    kept_height_.reset();
    if (damaged_bytes > 0)
        report_damage(static_cast<std::int64_t>(damaged_bytes), copy,
                      "The node has written it again with its own copies of the final blocks.");
}

}  // namespace chain_store
