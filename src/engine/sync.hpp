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
#include "engine/file_download.hpp"
#include "engine/peer_fault.hpp"
#include "wire/messages.hpp"

namespace engine {

inline constexpr std::int64_t kAnswerSeconds = 20;   // for the answer to a question
inline constexpr std::int64_t kCatchUpSeconds = 10;  // from one block of a better chain to the next
inline constexpr std::size_t kHeadersKept = 100'000;  // of a chain that is being downloaded

/// Downloads chains that may be better than ours.
///
/// A peer can claim any height and any work, so its claim costs us one question and no more:
/// - Headers come first.  Each is validated for its parent, difficulty, work and time.  Faking them
///   costs the work that they state.
/// - Blocks are requested only when the headers have at least as much work as our tip.
/// - A chain with a higher justified checkpoint is better even with less work.  Headers do not
///   prove that, so its blocks are downloaded on the peer's word.  If they do not contain the
///   votes, a fault is counted against the peer.
/// - Each peer has at most one open question, and at most one file is downloaded in all.  Memory is
///   limited to kHeadersKept ids and one block for each peer.  A block is refused as soon as it has
///   more bytes than the network allows, because its header does not state them.
///
/// Sync sends nothing and does not validate blocks.  `receive_blocks` returns blocks in order, the
/// engine validates them, and calls `stop` if one is refused.  After each event that concerns a
/// peer, the engine asks for the `next_step` with this peer.
class Sync {
  public:
    void add_peer(wire::PeerId peer) { downloads_[peer] = {}; }
    void remove_peer(wire::PeerId peer) { downloads_.erase(peer); }

    /// Call this when the peer has told of its chain or files, or when a file has ended.
    void consider(wire::PeerId peer);
    /// Call this when a block that the peer announced could not be completed.
    void want_headers(wire::PeerId peer);
    /// Call this when a block that the peer announced does not connect to our chain.
    void want_parents(wire::PeerId peer);

    struct HeadersResult {
        std::optional<PeerFault> fault;
        std::optional<base::Refusal> refusal;  // no fault of the peer, but `status` shows it
    };
    HeadersResult receive_headers(wire::PeerId peer, const wire::Headers& message,
                                  const chain::Chain& chain, base::Time now);
    struct BlocksResult {
        std::vector<chain::Block> blocks;  // complete, each the child of the one before
        std::optional<PeerFault> fault;    // in what follows them
    };
    BlocksResult receive_blocks(wire::PeerId peer, wire::Blocks message);
    /// Forgets the chain of this peer, because one of its blocks was refused or its answer is late.
    void stop(wire::PeerId peer);

    using Step = std::variant<std::monostate, wire::Message, wire::FileOffer, PeerFault>;
    /// Returns what to do with this peer now: send a message, download the offered file, or count a
    /// fault. Requires: `hello` is the last one of this peer.
    Step next_step(wire::PeerId peer, const wire::Hello& hello, const chain::Chain& chain,
                   base::Time now);

    /// A block of this peer has become our tip while we were catching up.
    void tip_advanced(wire::PeerId peer, base::Time now) { last_advance_ = {peer, now}; }
    /// True while blocks of a better chain arrive.  What this node mined or voted for now would
    /// soon be out of date.  Only blocks that were accepted count, not what a peer claims.
    [[nodiscard]] bool is_catching_up(base::Time now) const;
    /// True if this peer has more blocks that we want to download.
    [[nodiscard]] bool expects_blocks(wire::PeerId peer) const;
    [[nodiscard]] bool is_asking(wire::PeerId peer) const;
    [[nodiscard]] bool is_late(wire::PeerId peer, base::Time now) const;

    /// The file that is being downloaded, or null.
    [[nodiscard]] FileDownload* file() { return file_ ? &*file_ : nullptr; }
    [[nodiscard]] bool is_downloading_file() const { return file_.has_value(); }
    /// Ends the download of the file.  After a failure its peer is asked last, and for no more
    /// files.
    FileDownload end_file(bool has_failed);
    /// These peers in the order in which to continue with them.
    [[nodiscard]] std::vector<wire::PeerId> in_order(const std::vector<wire::PeerId>& peers) const;

  private:
    /// A chain of headers from a peer.
    struct HeaderChain {
        chain::HeaderParent last;
        std::deque<base::BlockId> missing;  // blocks to download, oldest first
        ledger::Params params;              // after the block where it leaves our chain
        base::Height params_known_up_to;
        base::Height claimed;  // the justified checkpoint that the peer claims to have

        [[nodiscard]] std::int64_t block_bytes_max(base::Height height) const;
    };
    struct Download {
        enum class Question { none, headers, blocks };
        Question open = Question::none;
        base::Time asked_at;
        enum class Plan { none, consider, parents, headers, compare, blocks };
        Plan plan = Plan::none;              // for the next step
        std::vector<base::BlockId> locator;  // for `headers`; empty: that of our own chain
        std::optional<HeaderChain> chain;
        std::optional<chain::Block> arriving;  // with the entries that have arrived
        std::int64_t arriving_bytes = 0;       // of the lines of this block
        bool file_failed = false;
    };
    /// Sets the plan unless a question to this peer is open.
    void set_plan(wire::PeerId peer, Download::Plan plan);
    struct Advance {
        wire::PeerId peer;
        base::Time at;
    };

    static base::RuleResult<HeaderChain> begin_chain(const chain::BlockToken& first,
                                                     const chain::Chain& chain);
    [[nodiscard]] bool waits_for_file(const wire::Hello& hello, const chain::Chain& chain,
                                      base::Time now) const;
    std::optional<wire::FileOffer> begin_file(wire::PeerId peer, const wire::Hello& hello,
                                              const chain::Chain& chain, base::Time now);
    static Step ask_headers(Download& download, const chain::Chain& chain, base::Time now);
    static Step ask_blocks(Download& download, const chain::Chain& chain, base::Time now);
    Step compare(wire::PeerId peer, const wire::Hello& hello, const chain::Chain& chain,
                 base::Time now);

    std::map<wire::PeerId, Download> downloads_;
    std::optional<FileDownload> file_;
    std::optional<Advance> last_advance_;
};

}  // namespace engine
