// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "chain/chain.hpp"
#include "engine/peers/peer_fault.hpp"
#include "engine/sync/block_downloads.hpp"
#include "engine/sync/file_download.hpp"
#include "engine/sync/fork_search.hpp"
#include "wire/messages.hpp"

namespace engine {

inline constexpr std::int64_t kAnswerSeconds = 20;   // without a byte of the answer to a question
inline constexpr std::int64_t kCatchUpSeconds = 10;  // from one block of a better chain to the next
inline constexpr std::size_t kHeadersKept = 100'000;  // of a chain that is being downloaded
// A peer is slow if its answer needs longer than kSlowSeconds plus the time for its bytes at this
// rate.
inline constexpr std::int64_t kSlowSeconds = 5;
inline constexpr std::int64_t kSlowBytesPerSecond = 4 * 1'024;
/// A peer that is ahead by at most this number of blocks is asked for its own headers at once.
inline constexpr std::int64_t kFewBlocks = 8;
inline constexpr std::int64_t kForkSearchSeconds = 60;  // between two searches with one peer

/// Downloads chains that may be better than ours.
///
/// A peer can claim any height and any work, so its claim costs us one question and no more:
/// - Headers come first.  Each is validated for its parent, difficulty, work and time.  Faking them
///   costs the work that they state, and the first one must have the signature of a miner.
/// - Blocks are requested only when the headers have at least as much work as our tip.
/// - A chain with a higher justified checkpoint is better even with less work.  Headers do not
///   prove that, so its blocks are downloaded on the peer's word.  If they do not contain the
///   votes, a fault is counted against the peer.
/// - Each peer has at most one open question, and at most one file is downloaded in all.  Memory is
///   limited to kHeadersKept ids and one block for each peer.  A block is refused as soon as it has
///   more bytes than the network allows, because its header does not state them.
///
/// A node that is far behind gets the headers from one peer, the *leader*, and the blocks for them
/// from several (BlockDownloads).  Nobody waits for a leader that is slow, and no member for a
/// stranger.
///
/// Sync sends nothing and does not validate blocks.  Downloads takes the blocks in order,
/// validates them, and reports the result.  After each event, it asks for the `next_step` with the
/// peers that `take_due_peers` returns.
class Sync {
  public:
    /// From now on, questions to strangers reveal nothing of our chain.  See peers/gate.hpp.
    void close() { is_closed_ = true; }
    void add_peer(wire::PeerId peer) { downloads_[peer] = {}; }
    void remove_peer(wire::PeerId peer);
    void set_member(wire::PeerId peer, bool is_member);

    /// Call this when the peer has told of its chain or files, or when a file has ended.
    void consider(wire::PeerId peer);
    /// Call this when a block that the peer announced could not be completed.
    void want_headers(wire::PeerId peer);
    /// Call this when a block that the peer announced does not connect to our chain.
    void want_parents(wire::PeerId peer);

    struct HeadersResult {
        std::optional<PeerFault> fault;
        std::optional<base::Refusal> refusal;  // no fault of the peer, but `status` shows it
        std::optional<ledger::Checkpoint> way_to_pin = {};  // see ForkSearch
    };
    HeadersResult receive_headers(wire::PeerId peer, const wire::Headers& message,
                                  const chain::Chain& chain, base::Time now,
                                  ledger::ValidationCache& cache);
    std::optional<PeerFault> receive_blocks(wire::PeerId peer, wire::Blocks message);
    /// This much of a message has arrived, which may be the answer.
    void receive_progress(wire::PeerId peer, std::int64_t bytes, base::Time now);
    /// Removes and returns a downloaded block whose parent is in the chain.
    std::optional<BlockDownloads::Arrival> take_block(const chain::Chain& chain) {
        return blocks_.take(chain);
    }
    /// Returns true if a chain that is being downloaded ends with this block.
    [[nodiscard]] bool is_last(const base::BlockId& id) const;
    /// Call this when a block of `take_block` was refused.
    void block_refused(const base::BlockId& id, wire::PeerId from, base::Fault fault);
    /// Forgets the chain of this peer and the open question.
    void stop(wire::PeerId peer);
    /// Finds the peers that are slow.  Call this once per second.
    void check_speed(base::Time now);

    /// Returns the peers that may have a next step, in the order in which to ask them.
    std::vector<wire::PeerId> take_due_peers();
    using Step = std::variant<std::monostate, wire::Message, wire::FileOffer, PeerFault>;
    /// Returns what to do with this peer now: send a message, download the offered file, or count a
    /// fault. Requires: `hello` is the last one of this peer.
    Step next_step(wire::PeerId peer, const wire::Hello& hello, const chain::Chain& chain,
                   base::Time now);

    /// A block of this peer has become our tip while we were catching up.
    void tip_advanced(wire::PeerId peer, base::Time now);
    /// True while blocks of a better chain arrive.  What this node mined or voted for now would
    /// soon be out of date.  Only blocks that were accepted count, not what a peer claims.
    [[nodiscard]] bool is_catching_up(base::Time now) const;
    [[nodiscard]] bool is_late(wire::PeerId peer, base::Time now) const;

    /// For each peer with another final chain, the first block in which that differs from ours.
    [[nodiscard]] std::map<wire::PeerId, ledger::Checkpoint> conflicts() const;

    /// The file that is being downloaded, or null.
    [[nodiscard]] FileDownload* file() { return file_ ? &*file_ : nullptr; }
    [[nodiscard]] bool is_downloading_file() const { return file_.has_value(); }
    /// Ends the download of the file.  After a failure its peer is asked last, and for no more
    /// files.
    FileDownload end_file(bool has_failed);
    /// The memory for headers and blocks that are not in the chain yet.
    [[nodiscard]] std::int64_t bytes() const;

  private:
    /// A chain of headers from a peer.
    struct HeaderChain {
        chain::HeaderParent last;
        std::deque<WantedBlock> missing;  // blocks to download, oldest first
        ledger::Rules rules;              // after the block where it leaves our chain
        base::Height rules_known_up_to;
        base::Height claimed;    // the justified checkpoint that the peer claims to have
        bool has_more = false;   // the peer has further headers
        bool is_better = false;  // so its blocks are being downloaded

        void add(const chain::BlockToken& token);
        void skip_known(const chain::Chain& chain);
    };
    /// Why the peer should be asked.  Reasons remain until that is possible.
    struct Reasons {
        bool hello = false;
        bool unknown_parent = false;
        bool incomplete_block = false;
        bool fork = false;  // its headers do not continue our final or pinned block
        [[nodiscard]] bool any() const {
            return hello || unknown_parent || incomplete_block || fork;
        }
    };
    struct Question {
        enum class Kind { headers, blocks };
        Kind kind = Kind::headers;
        base::Time asked_at;
        base::Time progress_at;
        std::int64_t bytes = 0;  // of the answer
    };
    struct Download {
        Reasons reasons;
        std::optional<Question> open;
        std::vector<base::BlockId> locator;  // if not empty, ask for the headers after it
        std::optional<HeaderChain> chain;
        bool is_leader = false;
        bool lacks_blocks = false;  // of a leader, so it is asked for its own headers
        bool is_member = false;
        bool is_slow = false;  // until one of its blocks has become our tip
        bool file_failed = false;
        std::optional<ForkSearch> search;  // gets the answer to the open question
        base::Time next_search;
        std::optional<ledger::Checkpoint> conflict;  // see `conflicts`
    };
    /// The arguments of `next_step`.
    struct Turn {
        wire::PeerId peer;
        Download& download;
        const wire::Hello& hello;
        const chain::Chain& chain;
        base::Time now;
    };
    struct Advance {
        wire::PeerId peer;
        base::Time at;
    };

    static base::RuleResult<HeaderChain> begin_chain(const chain::BlockToken& first,
                                                     const chain::Chain& chain, base::Time now,
                                                     ledger::ValidationCache& cache);
    Step begin(const Turn& turn);
    Step begin_blinded(const Turn& turn);
    static bool begin_search(const Turn& turn);
    static HeadersResult continue_search(Download& download, const wire::Headers& message,
                                         const chain::Chain& chain, ledger::ValidationCache& cache);
    Step continue_chain(const Turn& turn);
    Download* find_leader(const Download& follower);
    [[nodiscard]] bool waits_for_file(const Turn& turn) const;
    std::optional<wire::FileOffer> begin_file(const Turn& turn);
    static Step ask_headers(const Turn& turn, std::vector<base::BlockId> locator);
    Step ask_blocks(const Turn& turn, HeaderChain& headers);

    std::map<wire::PeerId, Download> downloads_;
    BlockDownloads blocks_;
    bool is_closed_ = false;
    bool has_changed_ = false;  // since `take_due_peers`
    std::optional<FileDownload> file_;
    bool last_file_failed_ = false;
    std::optional<Advance> last_advance_;
};

}  // namespace engine
