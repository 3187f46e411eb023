// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "chain/chain.hpp"
#include "engine/clock_check.hpp"
#include "engine/detached_blocks.hpp"
#include "engine/early_transactions.hpp"
#include "engine/early_votes.hpp"
#include "engine/event.hpp"
#include "engine/failed_miners.hpp"
#include "engine/files.hpp"
#include "engine/gossip_batch.hpp"
#include "engine/lost_transactions.hpp"
#include "engine/miner_policy.hpp"
#include "engine/peer_fault.hpp"
#include "engine/peer_progress.hpp"
#include "engine/peer_wallets.hpp"
#include "engine/peers.hpp"
#include "engine/pool.hpp"
#include "engine/relay.hpp"
#include "engine/scheduler.hpp"
#include "engine/snapshot_offers.hpp"
#include "engine/sync.hpp"
#include "engine/vote_recovery.hpp"
#include "engine/voter.hpp"

namespace private_data {
class Exchange;
struct Output;
struct Situation;
}  // namespace private_data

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
    /// Verifies the transactions of large blocks.  It may be null, and must outlive the engine.
    ledger::TxVerifiers* verifiers = nullptr;
    /// The key that signs this node's link tokens.  The engine pauses if a peer proves it too.
    std::optional<base::KeyId> wallet_key = std::nullopt;
    /// Set after a restore from a backup: the votes that earlier starts have found since then.
    std::optional<VoteMemory> restored = std::nullopt;
    bool is_only_member = false;  // see VoteRecovery
};

/// Makes all decisions of a node: events in, effects out.  Pure: it uses no clock, disk, network,
/// thread or random number.
///
/// The engine tells its parts what happened, asks them what to do, and turns their answers into
/// effects. Each part owns its state and knows no other part.  The chain changes in two functions
/// only, `add_block` and `add_vote`, and both tell the parts before they return.
class Engine {
  public:
    Engine(Options options, chain::ValidBlockPtr genesis);

    /// Handles one event.  The effects must be performed in order: a block is on the disk before
    /// `head` announces it, and a client that gets a reply finds the change in the view.
    ///
    /// Throws ledger::DamagedFile if the state or the index of blocks is damaged.  The engine must
    /// not be used after that.  A damaged block that a peer asks for is only left out.
    Effects step(Event event, base::Time now);
    /// The signatures, failed gas and useful bytes of the last step.
    [[nodiscard]] const Work& last_work() const { return work_; }
    /// The memory for headers and blocks of peers that are not in the chain yet.
    [[nodiscard]] std::int64_t download_bytes() const { return sync_.bytes() + relay_.bytes(); }
    [[nodiscard]] const chain::Chain& chain() const { return chain_; }
    /// Set if the node was restored from a backup, also after the recovery has ended.
    [[nodiscard]] const std::optional<VoteRecovery>& vote_recovery() const { return recovery_; }
    [[nodiscard]] const std::vector<Voter>& voters() const { return voters_; }

    /// If this is true after a step, the caller must perform the effects, and then send
    /// BlockForwarded before any other message of a peer.
    [[nodiscard]] bool has_forwarded_block() const { return forwarded_.has_value(); }
    /// Returns true if new transactions wait for `take_gossip`.
    [[nodiscard]] bool has_gossip() const { return !batch_.empty(); }
    /// Returns the messages that tell the peers of new transactions.
    Effects take_gossip();

  private:
    void on(const TokenSubmitted& event);
    void on(BlockMined event);
    void on(const VoteSigned& event);
    void on(LinkSigned event);
    void on(PeerMessage event);
    void on(const wire::MessageProgress& event);
    void on(const BlockForwarded& event);
    void on(const InvalidMessage& event);
    void on(const PeerUp& event);
    void on(const PeerDown& event);
    void on(const DownloadProgress& event);
    void on(const DownloadFailed& event);
    void on(FileBlock event);
    void on(const FileEnd& event);
    void on(BlockRestored event);
    void on(const TransactionRestored& event);
    void on(const SegmentsRestored& event);
    void on(const BlockSaved& event);
    void on(const PauseChanged& event);
    void on(const ExportRequested& event);
    void on(const DraftAllowed& event);
    void on(SnapshotsShared event);
    void on(const Tick& event);

    void on_message(wire::PeerId from, const wire::Identity& message);
    void on_message(wire::PeerId from, wire::Hello message);
    void on_message(wire::PeerId from, const wire::GetSnapshot& message);
    void on_message(wire::PeerId from, const wire::SnapshotPart& message);
    void on_message(wire::PeerId from, const wire::Inv& message);
    void on_message(wire::PeerId from, const wire::Get& message);
    void on_message(wire::PeerId from, wire::Entries message);
    void on_message(wire::PeerId from, wire::Head message);
    void on_message(wire::PeerId from, wire::NewBlock message);
    void on_message(wire::PeerId from, wire::NewBlockEntries message);
    void on_message(wire::PeerId from, const wire::GetHeaders& message);
    void on_message(wire::PeerId from, const wire::Headers& message);
    void on_message(wire::PeerId from, const wire::GetBlocks& message);
    void on_message(wire::PeerId from, wire::Blocks message);
    void on_message(wire::PeerId from, const wire::PrivateMessage& message);
    void on_message(wire::PeerId from, wire::HistoryMessage message);

    /// Where a block comes from, which decides what happens besides its validation.
    struct Source {
        std::optional<wire::PeerId> peer = std::nullopt;
        bool from_disk = false;  // it is not written again
        bool announce = true;    // false while more blocks follow
    };
    /// Adds a block, and those from the disk that waited for it.
    base::RuleResult<void> add_block(chain::Block block, const Source& source);
    base::RuleResult<void> add_single_block(chain::Block block, bool from_disk);
    /// Disconnects the peer if the block is refused and the peer is to blame.
    base::RuleResult<void> add_block_of_peer(chain::Block block, wire::PeerId from, bool announce);
    void add_downloaded_blocks();
    /// Returns true if the vote is new.
    base::RuleResult<bool> add_vote(const std::string& token);
    base::RuleResult<bool> keep_early_vote(ledger::Vote vote);
    void vote_seen(const ledger::Vote& vote);
    void recover_votes();
    void tip_changed(const chain::ValidBlockPtr& old_tip, const Source& source);

    [[nodiscard]] MinerPolicy::Situation situation();
    void mine(const MinerPolicy::Situation& now_situation);
    [[nodiscard]] private_data::Situation private_situation();
    void perform(private_data::Output output);
    void seed_saved_segments(const chain::ValidBlock& saved);
    void continue_sync();
    void end_failed_file();
    /// Ends the download without consequences for its peer.
    void cancel_file();
    void refuse_file(const base::Refusal& why);

    // gossip_entries.cpp
    /// The peers with this head that get tokens without a request, in the order of their ids.
    [[nodiscard]] std::vector<wire::PeerId> push_targets(const base::BlockId& head) const;
    void send_batch(const base::BlockId& head);
    void gossip_submitted(const base::EntryId& id, const TokenSubmitted& event);
    /// These two return a refusal only if the peer is to blame.
    base::RuleResult<void> add_entry_of_peer(const base::EntryId& id, const std::string& token,
                                             wire::PeerId from,
                                             std::vector<base::EntryId>& new_votes);
    base::RuleResult<void> add_transaction_of_peer(const std::string& token, wire::PeerId from);
    void keep_early_transaction(const std::string& token, wire::PeerId from);
    /// Adds the waiting transactions of this wallet to the pool, from `seq` up to the next gap.
    void add_early_transactions(base::WalletId wallet, std::int64_t seq);
    void add_early_transactions_after_block();

    // gossip_blocks.cpp
    [[nodiscard]] bool has_relay_space(wire::PeerId peer) const;
    [[nodiscard]] bool is_new_block(const chain::BlockToken& block) const;
    /// Returns true if the node may forward this block before it has executed it, and execute it
    /// although no peer has called it valid.
    [[nodiscard]] bool may_forward(const chain::BlockToken& block) const;
    /// Validates the header, and collects the entries that the node has.
    Relay::Next begin_block(wire::PeerId from, chain::BlockToken token,
                            std::vector<base::EntryId> ids, Relay::Claim claim);
    /// Forwards or executes the block of this peer, if no entry is missing.
    void complete_block(wire::PeerId from);
    [[nodiscard]] std::vector<wire::PeerId> forward_targets(
        const Relay::Announcement& complete) const;
    void execute_block(Relay::Announcement complete);
    void announce_tip(const chain::ValidBlock& old_tip, std::optional<wire::PeerId> source);
    /// Returns false if the block's signature is forged.  Then the peer is disconnected.
    bool check_clock(wire::PeerId from, const chain::BlockToken& block);

    void send_hello(wire::PeerId peer);
    void seed(ShareFile file, std::int64_t bytes);
    void send(wire::PeerId peer, const wire::Message& message);
    void send_each(const std::vector<wire::PeerId>& peers, const wire::Message& message);
    /// Like send_each, for a message that slow peers need not get.
    void push_each(const std::vector<wire::PeerId>& peers, const wire::Message& message);
    void send_all(const wire::Message& message, std::optional<wire::PeerId> except = std::nullopt);
    void send_ids(std::vector<base::EntryId> ids,
                  std::optional<wire::PeerId> except = std::nullopt);
    void punish(wire::PeerId peer, PeerFault fault);
    void disconnect(wire::PeerId peer, base::Refusal why);
    void update_wallet(wire::PeerId peer);
    void log(std::string text) { effects_.push_back(LogLine{std::move(text)}); }
    /// Keeps transactions that the pool has removed.  `before` is the tip for which they were
    /// valid.
    void keep_lost(std::vector<RemovedTransaction> removed, const chain::ValidBlock& before);
    void remember_refusal(const base::Refusal& why, std::string what);
    void describe_peers(View& view) const;
    void publish_view(const MinerPolicy::Situation& now_situation);

    ledger::ValidationCache cache_;
    chain::Chain chain_;
    Pool pool_;
    LostTransactions lost_;
    Peers peers_;
    PeerWallets wallets_;
    GossipBatch batch_;
    EarlyTransactions early_transactions_;
    Relay relay_;
    FailedMiners failed_miners_;
    std::optional<Relay::Announcement> forwarded_;  // it waits for BlockForwarded
    Sync sync_;
    Files files_;
    FileCheck file_check_;  // of the download, or of a file from the disk at start
    DetachedBlocks detached_;
    EarlyVotes early_votes_;
    std::vector<Voter> voters_;  // the present key of our wallet first
    std::optional<VoteRecovery> recovery_;
    MinerPolicy miner_;
    ClockCheck clock_;
    PeerProgress peer_progress_;
    Pauses pauses_;
    SnapshotOffers snapshot_offers_;
    std::shared_ptr<private_data::Exchange> exchange_;  // may be null
    std::optional<base::KeyId> wallet_key_;

    bool is_restoring_ = false;     // this event brings something from the disk at start
    bool is_reading_file_ = false;  // the same, or a block of a file that a peer offered
    std::optional<LastRefusal> last_refusal_;
    std::string link_token_;  // empty if this node has no wallet
    Work work_;
    base::Time now_;
    Effects effects_;
    Effects replies_;  // performed last
};

}  // namespace engine
