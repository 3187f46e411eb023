// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <deque>
#include <optional>
#include <variant>
#include <vector>

#include "engine/sync/file_download.hpp"
#include "engine/sync/old_blocks.hpp"

namespace engine {

/// Decides from which peer, and how, a node gets the blocks before its snapshot.
///
/// One peer at a time has the turn.  It first proves the next ids against the `history_root` of the
/// snapshot.  Then the node fetches the segment that the peer offers, or asks it for the lines.
///
/// - Only blocks with proven ids are validated.  So a peer can neither make the history look
///   invalid, nor lead the node onto a valid branch that someone has signed with old keys.
/// - A peer keeps the turn only while its answers are correct, as long as possible, and quick.
///   Otherwise it goes to the end of the queue.  A new connection begins there too.
/// - A slow answer is used before the turn ends, so the download also works if all peers are slow.
/// - If a segment fails, its peer is later asked for the lines of these blocks.
/// - No peer is disconnected.  An honest peer on another branch cannot prove the ids either.
class HistoryDownload {
  public:
    static constexpr std::int64_t kQuickSeconds = 3;  // for an answer, to keep the turn
    static constexpr std::int64_t kLateSeconds = 10;  // after which the node stops waiting
    static constexpr std::int64_t kRetrySeconds = 5;  // before a peer that failed is asked again
    /// The node waits one more second for each of these that have arrived of an answer.
    static constexpr std::int64_t kLateBytes = 8 * 1024;
    /// A quick download may take one more second for each of these.
    static constexpr std::int64_t kQuickBytes = 256 * 1024;

    /// `last` is the newest block that was validated.
    HistoryDownload(MissingHistory history, const chain::BlockSummary& last)
        : history_{history}, validated_{last.history} {}

    struct Question {
        wire::PeerId peer;
        wire::HistoryMessage message;
    };
    /// The next blocks.  The caller compares each with its id (`matches_id`) and validates it.
    struct Batch {
        std::vector<base::BlockId> ids;
        std::vector<chain::Block> blocks;  // empty: they are in the downloaded file
    };
    using Step = std::variant<std::monostate, Question, Batch>;
    /// Returns what to do now.  Requires: `end_batch` was called for the previous Batch.
    Step next_step(base::Time now);
    /// The blocks up to `last` are valid.  If that is not the whole batch, the turn ends.
    void end_batch(const chain::BlockSummary& last, base::Time now);
    /// The file that the node should fetch or keep now, or null.
    [[nodiscard]] const FileDownload* file() const {
        return turn_ && turn_->file ? &*turn_->file : nullptr;
    }
    /// Returns true if the last peer that was asked has delivered.
    [[nodiscard]] bool has_source() const { return has_source_; }

    /// Does nothing if the peer was added before.
    void add_peer(wire::PeerId peer);
    void remove_peer(wire::PeerId peer);
    /// Ignores answers for which the node does not wait.
    void receive(wire::PeerId from, wire::HistoryMessage answer, base::Time now);
    void receive_progress(const wire::MessageProgress& progress);

    // These functions are about `file`, which must not be null.
    void file_progress(std::int64_t bytes, base::Time now);
    void file_fetched(base::Time now);
    void file_failed(base::Time now) { fail_turn(now); }

  private:
    struct Peer {
        wire::PeerId id;
        base::Time retry_at = {};
        base::Height failed_file_last = {};  // its files are not used for blocks up to this one
    };
    /// What the node has from the first peer of the queue.
    struct Turn {
        std::optional<base::Time> asked_at = {};  // of the question or download that is open
        std::int64_t arrived_bytes = 0;           // of that answer or file
        bool is_slow = false;
        std::vector<base::BlockId> ids = {};  // proven, from `next` on
        std::optional<FileDownload> file = {};
        BlockAssembler assembler = {};
        std::vector<chain::Block> blocks = {};  // complete, for the next batch
    };

    [[nodiscard]] base::Height next() const {
        return {static_cast<std::int64_t>(validated_.size())};
    }
    [[nodiscard]] bool has_turn(wire::PeerId peer) const {
        return turn_ && peers_.front().id == peer;
    }
    [[nodiscard]] bool is_fetching() const { return file() != nullptr && !file()->is_being_read(); }
    [[nodiscard]] bool is_late(base::Time now) const;
    bool begin_turn(base::Time now);
    void end_turn();
    void fail_turn(base::Time now);
    void stop_waiting(base::Time now);
    Batch take_batch();
    void receive_ids(wire::OldIds answer, base::Time now);
    void receive_lines(wire::OldBlocks answer, base::Time now);

    MissingHistory history_;
    chain::MerkleList validated_;  // the ids of the blocks below `next`
    std::deque<Peer> peers_;
    std::optional<Turn> turn_;
    std::int64_t batch_size_ = 0;
    bool has_source_ = false;
};

}  // namespace engine
