// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chain/prepared_entries.hpp"
#include "engine/consensus/chain_updates.hpp"
#include "engine/consensus/mining.hpp"
#include "engine/consensus/voting.hpp"
#include "engine/event.hpp"
#include "engine/gossip/block_gossip.hpp"
#include "engine/gossip/entry_gossip.hpp"
#include "engine/peers/connections.hpp"
#include "engine/peers/peer_requests.hpp"
#include "engine/sites/roll_call.hpp"
#include "engine/sync/downloads.hpp"
#include "engine/sync/file_transfers.hpp"
#include "engine/transactions/private_values.hpp"
#include "engine/transactions/submissions.hpp"
#include "engine/transactions/transactions.hpp"

namespace engine {

/// What the operator decided.  The consensus rules are in the chain.
struct Options {
    std::optional<base::KeyId> miner;                         // mine with this key
    bool alone = false;                                       // mine without peers too
    std::vector<Witness> witnesses = {};                      // vote with these keys
    std::optional<ledger::Checkpoint> pinned = std::nullopt;  // see chain::Chain
    /// With what it has restored from the disk.  Null if the node keeps no private values.
    std::shared_ptr<private_data::Exchange> exchange = nullptr;
    /// The final block at which the chain continues: see chain::Chain::resume_at.  Null: block 0.
    chain::ValidBlockPtr saved = nullptr;
    Pauses pauses = {};  // that apply from the first event on
    /// Verifies transactions that arrive together.  It may be null, and must outlive the engine.
    ledger::TxVerifiers* verifiers = nullptr;
    /// The key that signs this node's link tokens.  The engine pauses if a peer proves it too.
    std::optional<base::KeyId> wallet_key = std::nullopt;
    /// Set after a restore from a backup: the votes that earlier starts have found since then.
    std::optional<VoteMemory> restored = std::nullopt;
    bool is_only_member = false;                                                // see VoteRecovery
    std::vector<ledger::Checkpoint> further_pins = {};                          // see PinFork
    std::optional<base::Time> held_time = std::nullopt;                         // see ClockGuard
    std::int64_t unfinal_bytes_max = std::numeric_limits<std::int64_t>::max();  // see UnfinalMemory
    std::function<void()> beat = {};                  // see ledger::ValidationCache
    std::optional<SiteIdentity> site = std::nullopt;  // see RollCall
};

/// Makes all decisions of a node: events in, effects out.  Pure: it uses no clock, disk, network,
/// thread or random number.
///
/// This class only passes each event on to the Handler for its topic.  It also fixes the order in
/// which the handlers act at the end of a step.
class Engine {
  public:
    Engine(Options options, chain::ValidBlockPtr genesis);

    /// Handles one event.  The effects must be performed in order: a block is on the disk before
    /// `head` announces it, and a client that gets a reply finds the change in the view.
    ///
    /// Throws ledger::DamagedFile if the state or the index of blocks is damaged.  The engine must
    /// not be used after that.  A damaged block that a peer asks for is only left out.
    ///
    /// For `uptime`, see Host.
    Effects step(Event event, base::Time now, std::optional<std::int64_t> uptime = std::nullopt);
    /// The signatures, failed gas and useful bytes of the last step.
    [[nodiscard]] const Work& last_work() const { return outbox_.work(); }
    /// The memory for headers and blocks of peers that are not in the chain yet.
    [[nodiscard]] std::int64_t download_bytes() const { return sync_.bytes() + relay_.bytes(); }
    [[nodiscard]] const chain::Chain& chain() const { return chain_; }
    [[nodiscard]] std::int64_t count_contract_calls() const { return cache_.calls; }
    [[nodiscard]] const ClockGuard& clock_guard() const { return clock_guard_; }
    /// Set if the node was restored or lacks its last vote, even after the recovery has ended.
    [[nodiscard]] const std::optional<VoteRecovery>& vote_recovery() const {
        return voting_.recovery();
    }
    [[nodiscard]] const std::vector<Voter>& voters() const { return voting_.voters(); }

    /// If this is true after a step, the caller must perform the effects, and then send
    /// BlockForwarded before any other message of a peer.
    [[nodiscard]] bool has_forwarded_block() const { return block_gossip_.has_forwarded_block(); }
    /// Returns true if new transactions wait for `take_gossip`.
    [[nodiscard]] bool has_gossip() const {
        return transactions_.has_batch() && !connections_.holds_transactions();
    }
    /// Returns the messages that tell the peers of new transactions.
    Effects take_gossip();

    /// Lets Options::verifiers work on transactions that later events will bring.
    chain::PreparedEntries start_verifying(const std::vector<std::string>& tokens);
    /// Call this before the event with this token.  It only fills the cache, so it changes no
    /// effect.  Returns true if a signature was verified.
    bool finish_verifying(chain::PreparedEntries& tokens, std::size_t index) {
        return tokens.move_to_cache(index, cache_);
    }

  private:
    void set_time(const Event& event, base::Time clock, std::optional<std::int64_t> uptime);
    void dispatch(Event event);
    void dispatch_message(PeerMessage received);
    void dispatch_history(wire::PeerId from, wire::HistoryMessage message);
    void tick();
    void publish_view();

    // What all handlers use.
    chain::Chain chain_;
    ledger::ValidationCache cache_;
    base::Time now_;
    ClockGuard clock_guard_;
    Pauses pauses_;
    Outbox outbox_;
    Handler::Context context_{chain_, cache_, now_, clock_guard_, pauses_, outbox_};

    // Parts that several handlers use.
    Sync sync_;
    Relay relay_;
    Files files_;
    ClockCheck clock_;

    // Each handler uses only those above it.
    Connections connections_;
    Transactions transactions_;
    PrivateValues private_values_;
    Submissions submissions_;
    RollCall roll_call_;
    Voting voting_;
    Mining mining_;
    ChainUpdates updates_;
    BlockGossip block_gossip_;
    EntryGossip entry_gossip_;
    Downloads downloads_;
    FileTransfers file_transfers_;
    PeerRequests requests_;
};

}  // namespace engine
