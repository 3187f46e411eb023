// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/history_download.hpp"

#include <algorithm>
#include <utility>

#include "base/waits.hpp"
#include "engine/peers/history_answers.hpp"
#include "ledger/limits.hpp"

namespace engine {

namespace {

/// Returns true if another line might not have fitted into the message.
bool is_full_answer(const wire::OldBlocks& answer) {
    std::size_t bytes = ledger::kEntryBytesMax + kLineOverhead;
    for (const auto& line : answer.lines) bytes += line.size() + kLineOverhead;
    return bytes > wire::kLinesBytesMax;
}

}  // namespace

void HistoryDownload::add_peer(wire::PeerId peer) {
    if (std::ranges::find(peers_, peer, &Peer::id) == peers_.end()) peers_.push_back({peer});
}

void HistoryDownload::remove_peer(wire::PeerId peer) {
    if (has_turn(peer)) fail_turn({});
    std::erase_if(peers_, [&](const Peer& other) { return other.id == peer; });
}

bool HistoryDownload::begin_turn(base::Time now) {
    const auto ready = std::ranges::find_if(peers_, [&](const Peer& peer) {
        return !base::is_waiting_until(peer.retry_at, kRetrySeconds, now);
    });
    if (ready == peers_.end()) return has_source_ = false;
    std::rotate(peers_.begin(), ready, ready + 1);
    turn_ = Turn{};
    return true;
}

void HistoryDownload::end_turn() {
    turn_.reset();
    std::ranges::rotate(peers_, peers_.begin() + 1);
}

void HistoryDownload::fail_turn(base::Time now) {
    auto& peer = peers_.front();
    peer.retry_at = {now.seconds + kRetrySeconds};
    // If the lines fail too, the segment is tried again.
    peer.failed_file_last = turn_->file ? turn_->file->offer().last : base::Height{};
    has_source_ = false;
    end_turn();
}

bool HistoryDownload::is_late(base::Time now) const {
    if (!turn_ || !turn_->asked_at) return false;
    const auto seconds = base::seconds_since(*turn_->asked_at, now);
    if (!is_fetching()) return seconds > kLateSeconds + turn_->arrived_bytes / kLateBytes;
    return turn_->file->is_stuck(now) ||
           seconds > kFileWaitSeconds + turn_->arrived_bytes / kFileBytesPerSecond;
}

void HistoryDownload::stop_waiting(base::Time now) {
    const auto allowed = kQuickSeconds + std::exchange(turn_->arrived_bytes, 0) / kQuickBytes;
    if (now.seconds > turn_->asked_at->seconds + allowed) turn_->is_slow = true;
    turn_->asked_at.reset();
}

HistoryDownload::Step HistoryDownload::next_step(base::Time now) {
    if (is_late(now)) fail_turn(now);
    if (next() >= history_.end || (!turn_ && !begin_turn(now)) || turn_->asked_at) return {};
    if (!turn_->ids.empty() && (turn_->file || !turn_->blocks.empty())) return take_batch();
    turn_->asked_at = now;
    const auto peer = peers_.front().id;
    if (turn_->ids.empty()) return Question{peer, wire::GetOldIds{next(), history_.end}};
    const base::Height end{next().value + std::ssize(turn_->ids)};
    return Question{peer, wire::GetOldBlocks{next(), end, turn_->assembler.lines()}};
}

HistoryDownload::Batch HistoryDownload::take_batch() {
    auto& ids = turn_->ids;
    batch_size_ = std::ssize(turn_->blocks);
    if (turn_->file)
        batch_size_ = std::min<std::int64_t>(std::ssize(ids),
                                             turn_->file->offer().last.value - next().value + 1);
    Batch batch{{ids.begin(), ids.begin() + batch_size_}, std::exchange(turn_->blocks, {})};
    ids.erase(ids.begin(), ids.begin() + batch_size_);
    return batch;
}

void HistoryDownload::end_batch(const chain::BlockSummary& last, base::Time now) {
    const bool is_whole = last.height().next().value == next().value + batch_size_;
    validated_ = last.history;
    if (!turn_) return;  // the peer has left
    if (!is_whole) return fail_turn(now);
    if (next() >= history_.end) return end_turn();
    if (turn_->file) {
        const auto& offer = turn_->file->offer();
        if (last.height() < offer.last) return;
        // Otherwise a peer could keep the turn with a file for each block.
        if (last.segments.complete_id != offer.id) return fail_turn(now);
        turn_->file.reset();
        turn_->ids.clear();  // the next ids come with the next offer
    }
    if (turn_->is_slow) end_turn();
}

void HistoryDownload::receive(wire::PeerId from, wire::HistoryMessage answer, base::Time now) {
    if (!has_turn(from) || !turn_->asked_at || is_fetching()) return;
    if (turn_->ids.empty()) {
        auto* ids = std::get_if<wire::OldIds>(&answer);
        if (ids != nullptr && ids->first == next()) receive_ids(std::move(*ids), now);
        return;
    }
    auto* lines = std::get_if<wire::OldBlocks>(&answer);
    if (lines != nullptr && lines->first == next() && lines->from == turn_->assembler.lines())
        receive_lines(std::move(*lines), now);
}

void HistoryDownload::receive_ids(wire::OldIds answer, base::Time now) {
    const auto count = std::min<std::int64_t>(wire::kIdsMax, history_.end.value - next().value);
    if (std::ssize(answer.ids) != count || !proves_ids(answer, validated_, history_))
        return fail_turn(now);
    stop_waiting(now);
    has_source_ = true;
    turn_->ids = std::move(answer.ids);
    if (turn_->file || answer.files.empty() || next() <= peers_.front().failed_file_last) return;
    const auto& offer = answer.files.front();
    if (!chain::segment_number(offer.name) || offer.first > next() || offer.last < next())
        return fail_turn(now);
    turn_->file.emplace(offer, peers_.front().id, now);
    turn_->asked_at = now;
}

void HistoryDownload::receive_lines(wire::OldBlocks answer, base::Time now) {
    const bool is_full = is_full_answer(answer);
    auto blocks = turn_->assembler.add(std::move(answer.lines), turn_->ids);
    if (!blocks || (!is_full && blocks->size() < turn_->ids.size())) return fail_turn(now);
    stop_waiting(now);
    turn_->blocks = std::move(*blocks);
}

void HistoryDownload::receive_progress(const wire::MessageProgress& progress) {
    if (has_turn(progress.peer) && turn_->asked_at && !is_fetching())
        turn_->arrived_bytes = std::max(turn_->arrived_bytes, progress.bytes);
}

void HistoryDownload::file_progress(std::int64_t bytes, base::Time now) {
    if (!is_fetching()) return;
    turn_->arrived_bytes = bytes;
    turn_->file->bytes_arrived(bytes, now);
}

void HistoryDownload::file_fetched(base::Time now) {
    if (!is_fetching()) return;
    turn_->file->block_read(now);
    stop_waiting(now);
}

}  // namespace engine
