// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "chain/chain.hpp"
#include "engine/pauses.hpp"
#include "engine/sites/site_table.hpp"
#include "engine/transactions/changed_results.hpp"
#include "engine/transactions/lost_transactions.hpp"
#include "wire/messages.hpp"

namespace private_data {
class Acceptances;
struct Snapshot;
}  // namespace private_data

namespace engine {

/// A transaction in the pool.
struct PendingTransaction {
    std::string token;
    base::EntryId id;
    base::WalletId wallet;
    std::int64_t seq = 0;
    std::int64_t gas = 0;  // that it used when the pool executed it
    base::Time exp;
    std::uint64_t arrival = 0;         // transactions with lower numbers arrived earlier
    ledger::DigestIndex digests = {};  // the private values that it writes
    base::WalletId account = wallet;   // whose limits it uses: see account_of
};

/// The last token, block, message or file that this node refused.
struct LastRefusal {
    base::Refusal why{base::Fault::bad_message};
    std::string what;  // for example "transaction", "block 7" or "message"
    base::Time when;
};

/// Whether this node votes for checkpoints.
enum class WitnessStatus {
    none,        // it was started without a key for votes
    not_active,  // its wallet is not in the list of witnesses
    votes,
    no_vote_history,   // it does not vote until a block that is younger than its start is final
    waits_for_height,  // it does not vote until the chain is higher than its last vote
};

/// A miner that has failed as the leader in the last hour: see LeaderFailures.
struct FailedLeader {
    base::WalletId wallet;
    std::int64_t failures = 0;
    bool has_equivocated = false;  // it has signed two follow-up blocks with the same parent
    bool is_distrusted = false;    // this node prefers other leaders
};

/// A service leaves a new block alone for this long, unless a request needs it.  The blocks and
/// votes that make it final then have the processor, and the service reads them all in one round.
inline constexpr std::int64_t kFinalityHeadStartMs = 50;

/// A snapshot of the engine.  It is immutable, so all threads may read it.
struct View {
    base::Time now;               // when the snapshot was made
    std::int64_t clock_jump = 0;  // by which the clock is ahead of `now`: see ClockGuard

    chain::ValidBlockPtr genesis;
    chain::ValidBlockPtr tip;
    ledger::Trie<chain::ValidBlockPtr> blocks;  // in memory, of all branches, by id
    std::vector<chain::ValidBlockPtr> leaves;   // see chain::Chain::leaves

    ledger::Trie<PendingTransaction> pending;  // by entry id
    std::size_t pending_count = 0;
    /// The node has had pending transactions and no new block since this time.  `now` if no
    /// transaction is pending.
    base::Time pending_since;
    ledger::Trie<std::int64_t> next_seq;  // of wallets with pending transactions, by wallet id
    std::shared_ptr<const LostList> lost = std::make_shared<const LostList>();
    std::shared_ptr<const ChangedList> changed = std::make_shared<const ChangedList>();
    std::int64_t unfinal_bytes = 0;  // see UnfinalMemory
    bool is_unfinal_memory_full = false;

    std::size_t ready_peers = 0;  // peers that have sent `hello`
    /// The greatest height that one of them has announced, but at most what is possible by now.  If
    /// there are members among them, only these count.
    base::Height best_peer_height;
    /// `best_peer_height` has been below the tip, and has not changed, since this time.
    std::optional<base::Time> peers_stuck_since;
    bool is_catching_up = false;  // see Sync::is_catching_up; a mere claim cannot set this
    struct Member {
        base::WalletId wallet;
        base::BlockId head;        // the last block that it has announced
        base::Height height = {};  // of this block
    };
    std::map<wire::PeerId, Member> members;           // those of them that have proved a wallet
    std::map<base::WalletId, base::Time> departures;  // when a member's connection last ended
    std::shared_ptr<const SiteTable> sites = SiteTable::make_empty();  // up to a second old

    chain::ValidBlockPtr final;       // the last final block
    chain::ValidBlockPtr justified;   // the highest justified checkpoint
    chain::ValidBlockPtr checkpoint;  // the newest checkpoint of the best chain
    std::size_t voters = 0;           // of `checkpoint`
    std::size_t votes = 0;            // of these voters for `checkpoint`
    bool finality_pending = false;    // further blocks could make something final
    bool has_conflict = false;        // see chain::Chain::has_conflict
    std::map<wire::PeerId, ledger::Checkpoint> conflicts;  // see Sync::conflicts
    std::optional<ledger::Checkpoint> missing_pin;         // see chain::Chain::missing_pin
    /// For each witness that has equivocated and still has its role, the two votes that prove it.
    std::vector<std::pair<std::string, std::string>> equivocations;
    WitnessStatus witness = WitnessStatus::none;
    base::Height last_voted_height;       // of the last checkpoint for which this node voted
    std::vector<base::WalletId> awaited;  // see VoteRecovery::awaited

    std::optional<base::WalletId> leader;  // who may extend the tip with a follow-up block
    bool is_leader_late = false;           // see LeaderWatch
    std::vector<FailedLeader> failed_leaders;

    std::optional<base::KeyId> miner;  // the key with which this node mines
    bool may_mine = false;             // the rules allow this node to sign the next block
    bool is_only_miner = false;        // it may mine, and no other wallet has the role `miner`
    bool is_mining = false;
    Pauses pauses;
    std::int64_t clock_error = 0;  // see ClockCheck::error
    std::int64_t block_age = 0;    // see ClockCheck::age_of_new_blocks

    bool is_downloading = false;         // a file of blocks
    std::vector<wire::FileOffer> files;  // that this node seeds
    std::optional<LastRefusal> last_refusal;
    std::shared_ptr<const private_data::Snapshot> private_values;  // null if the node keeps none
    /// The node adds this before its API gets the view.  It is shared, and has its own lock.
    std::shared_ptr<private_data::Acceptances> acceptances;
};

/// Returns the tokens of the pending transactions in the order of their arrival.
inline std::vector<std::string> list_pending_tokens(const View& view) {
    std::map<std::uint64_t, const std::string*> by_arrival;
    view.pending.for_each([&](const base::Hash&, const PendingTransaction& pending) {
        by_arrival.emplace(pending.arrival, &pending.token);
    });
    std::vector<std::string> tokens;
    tokens.reserve(by_arrival.size());
    for (const auto& [arrival, token] : by_arrival) tokens.push_back(*token);
    return tokens;
}

}  // namespace engine
