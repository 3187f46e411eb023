// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "chain/chain.hpp"
#include "engine/consensus/leadership.hpp"
#include "engine/consensus/miner_turns.hpp"
#include "engine/event.hpp"

namespace engine {

inline constexpr std::int64_t kEmptySeconds = 1;       // before a block without transactions
inline constexpr std::int64_t kIdleSeconds = 600;      // between two blocks of an idle network
inline constexpr std::int64_t kStalledBlocks = 1'024;  // without a newly justified checkpoint
/// A leader can raise the time of its blocks this far above its clock, and once per second beyond.
inline constexpr std::int64_t kLeaderAheadSeconds = 3;

/// Decides when this node mines, and on which draft.
///
/// A registry is idle for most of the day, and an idle miner must not use the CPU.  So the node
/// mines while a transaction is pending, and while votes could make something final.  Otherwise it
/// mines one empty block every ten minutes, which shows that the network is alive.  This is a
/// policy: the consensus rules accept a valid block at any time.
///
/// In protocol version 2, the leader makes these blocks as follow-up blocks.  Other miners search
/// only if there is no leader, or if it has failed.
class MinerPolicy {
  public:
    /// Without a key it never mines.  `alone`: mine without peers too.
    MinerPolicy(std::optional<base::KeyId> key, bool alone) : key_{key}, alone_{alone} {}

    /// Everything besides the tip on which the decision depends.
    struct Situation {
        bool is_catching_up = false;
        bool clock_is_wrong = false;
        bool has_peers = false;
        bool finality_pending = false;
        std::int64_t pending_gas = 0;  // of all pending transactions; 0 if there are none
        /// Changes when a transaction or a vote arrives.
        std::pair<std::uint64_t, std::size_t> revision{};
        bool is_paused = false;
        Role role = Role::no_leader;
        /// How long to wait at the tip, if it is a checkpoint that votes can still justify.
        std::int64_t vote_seconds = 0;
        base::Time time_needed = {};  // see Pool::time_needed
    };
    using Decision = std::variant<std::monostate, StopMining, RequestDraft>;
    /// `monostate` means that everything goes on as it is.
    Decision decide(const chain::ValidBlock& tip, const Situation& situation, base::Time now,
                    ledger::ValidationCache& cache);
    /// Returns true if a draft may be made now.  The tip may have changed since `decide` asked for
    /// one.
    [[nodiscard]] bool may_draft(const chain::ValidBlock& tip, const Situation& situation,
                                 base::Time now, ledger::ValidationCache& cache);
    /// Makes the draft.  `entries` are those that may be in the block, the most important first.
    /// `gas_max` is the limit for transactions that DraftAllowed gave.
    chain::Draft draft(const chain::ValidBlockPtr& tip, const std::vector<std::string>& entries,
                       const Situation& situation, std::int64_t gas_max, base::Time now,
                       ledger::ValidationCache& cache);

    /// Call this when the chain has new blocks above `common`.
    void tip_changed(const chain::ValidBlock& common, const chain::ValidBlock& tip, base::Time now);
    /// The miner has found a block, so it needs a new draft.
    void block_mined() { searching_on_.reset(); }

    [[nodiscard]] const std::optional<base::KeyId>& key() const { return key_; }
    [[nodiscard]] bool is_mining() const { return searching_on_.has_value(); }
    /// What the state after the tip says about our key.
    struct Permission {
        base::BlockId tip;
        bool may_sign = false;
        bool is_only_miner = false;  // no other wallet has the role
    };
    const Permission& permission(const chain::ValidBlock& tip, base::Time now,
                                 ledger::ValidationCache& cache);

  private:
    [[nodiscard]] bool wants_block(const chain::ValidBlock& tip, const Situation& situation,
                                   base::Time now, ledger::ValidationCache& cache);
    [[nodiscard]] bool is_full_block_due(const chain::ValidBlock& tip, const Situation& situation,
                                         base::Time now) const;
    [[nodiscard]] bool waits_for_votes(const Situation& situation, base::Time now) const;
    /// Returns the `iat` of the next block, or nullopt if the miner must wait for its clock.
    [[nodiscard]] std::optional<base::Time> block_time(const chain::ValidBlock& tip,
                                                       const Situation& situation,
                                                       base::Time now) const;
    [[nodiscard]] std::optional<base::Time> follow_up_time(const chain::ValidBlock& tip,
                                                           const Situation& situation,
                                                           base::Time now) const;

    std::optional<base::KeyId> key_;
    bool alone_;
    MinerTurns turns_;
    Permission permission_;     // of the last tip for which it was read
    base::Time permission_at_;  // when it was read
    base::Time tip_changed_at_;
    std::optional<base::BlockId> searching_on_;  // the parent of the draft that is mined
    /// The revision of the last draft.  Nullopt if there was no time for all transactions.
    std::optional<std::pair<std::uint64_t, std::size_t>> drafted_;
    base::Time drafted_at_;
    bool drafted_follow_up_ = false;
    base::Time time_raised_at_;  // when a follow-up block last got a time above the clock
};

/// Returns true if the network needs a block even without transactions and votes: it is idle, or
/// new parameters are waiting for blocks.
bool is_empty_block_due(const chain::ValidBlock& tip, base::Time now);

/// Returns true if further blocks could make something final or add a witness.
bool is_finality_pending(const chain::Chain& chain, const std::vector<base::KeyId>& own_witnesses,
                         ledger::ValidationCache& cache);

}  // namespace engine
