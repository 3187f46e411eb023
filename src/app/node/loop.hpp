// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "engine/driver.hpp"
#include "miner/miner.hpp"
#include "node/action_log.hpp"
#include "node/draft_budget.hpp"
#include "node/files/abandoned_file.hpp"
#include "node/files/clock_jump_file.hpp"
#include "node/files/file_versions.hpp"
#include "node/files/genesis_file.hpp"
#include "node/files/lost_file.hpp"
#include "node/files/pending_file.hpp"
#include "node/files/pinned_block.hpp"
#include "node/files/private_file.hpp"
#include "node/files/restore_notice.hpp"
#include "node/files/second_copy_file.hpp"
#include "node/heartbeat.hpp"
#include "node/miner_jobs.hpp"
#include "node/mining_log.hpp"
#include "node/peers/network.hpp"
#include "node/resource_monitor.hpp"
#include "node/serving/api_server.hpp"
#include "node/signers.hpp"
#include "node/snapshot/base_seeds.hpp"
#include "node/snapshot/history_validation.hpp"
#include "node/storage/repair_limit.hpp"
#include "node/storage/replay.hpp"
#include "node/storage/segment_repair.hpp"
#include "node/storage/storage.hpp"
#include "node/verifier_threads.hpp"
#include "private_data/exchange.hpp"

namespace node {

/// Gives the events of the queue to an engine, and performs its effects in order.  So a block is on
/// the disk before `head` announces it.  Other threads push events and read the latest view.
///
/// A node can reopen: it destroys its loop and its swarm, and makes new ones from its files.
class Loop final : engine::Host {
  public:
    /// The parts of the node that stay when it reopens.
    struct LastingParts {
        const Options& options;
        const jose::RandomBytes& random_bytes;
        logging::Logger& log;
        const store::DataDir& dir;
        disk::Disk& disk;
        EventQueue& queue;
        Signers& signers;
        ApiServer& api;
        const RepairLimit& repairs;
        ServiceManager& manager;
        Heartbeat& heartbeat;
    };

    Loop(LastingParts node, Network& network, Storage& storage, const GenesisBlocks& first_blocks);
    /// Closes the API.
    ~Loop() override;

    /// Restores the chain, opens the API and handles events.  Returns when the node was stopped or
    /// must reopen.  Throws ledger::DamagedFile if the state must be rebuilt.
    void run();

  private:
    [[nodiscard]] base::Time now() const override { return wall_clock(); }
    [[nodiscard]] std::int64_t steady_ms() const override;
    [[nodiscard]] std::optional<std::int64_t> uptime() const override { return machine_uptime(); }
    void apply(engine::Reply reply) override;
    void apply(engine::SendMessage message) override;
    void apply(const engine::Disconnect& what) override { network_.disconnect(what); }
    void apply(const engine::SetPeerWallet& what) override;
    void apply(const engine::DownloadFile& file) override { files_.download(file); }
    void apply(const engine::RemoveFile& file) override { files_.remove(file.id); }
    void apply(const engine::ShareFile& file) override;
    void apply(const engine::RequestDraft& request) override { draft_timer_.request(request); }
    void apply(engine::StartMining what) override;
    void apply(const engine::StopMining& what) override;
    void apply(const engine::StoreBlock& block) override;
    void apply(engine::StorePrivate what) override;
    void apply(engine::StorePending what) override { pending_file_.add(what.token); }
    void apply(const engine::PinFork& what) override { fork_ = what.block; }
    void apply(const engine::StoreSecondCopy& what) override;
    void apply(engine::ForwardHistory answer) override;
    void apply(const engine::SendSiteMessage& message) override;
    std::string sign_note(const engine::SignNote& note) override {
        return node_.signers.sign_note(note);
    }
    void apply(engine::PublishView what) override;
    void apply(const engine::LogLine& line) override;
    std::string sign(const engine::SignVote& vote) override;
    void note_progress() override { node_.heartbeat.beat(storage_.is_saver_stalled()); }

    void handle(ApiCommand command);
    /// Call this before each submitted token.
    void verify_ahead(const std::string& token);
    void handle(const WakeUp&) {}  // it only wakes the loop
    void handle(const miner::Solution& solution);
    void handle(wire::SwarmEvent event);
    void handle_queue(std::chrono::milliseconds timeout);
    void handle_messages_of_members();
    /// Returns false if no message may be handled now.
    bool handle_message(engine::Scheduler::From from);

    engine::Options engine_options();
    void begin_history(const engine::Options& start);
    void restore();
    void serve();
    void keep_pending();
    void take_new_pin();
    void leave_chain(const ledger::Checkpoint& block);
    void check_clock();
    void follow_restore();
    void update_circumstances();
    void use_store_results();
    void set_pause(engine::Pause reason, bool applies);
    void write_when_possible(const std::function<void()>& write);
    void handle_events();
    void tick();
    void share_bases();
    void renew_link_token();
    void resume_if_allowed();
    void log_protocol_advice();
    void log_role();
    void log_warnings(const api::NodeInfo& info);
    void begin_action_log();
    void refresh_info();
    [[nodiscard]] bool has_whole_chain() const { return !history_ && !replay_.lacks_blocks(); }
    [[nodiscard]] bool is_ending() const { return reopen_ || fork_ || node_.queue.is_stopped(); }

    LastingParts node_;
    Network& network_;
    TorrentFiles& files_;
    const GenesisBlocks& first_blocks_;
    Storage& storage_;
    SegmentRepair segment_repair_;
    BaseSeeds base_seeds_{node_.options.home, network_.torrents(), node_.log};
    std::optional<HistoryValidation> history_;          // set if the store is provisional
    std::unique_ptr<PrivateFile> private_file_;         // null if the node keeps no private values
    std::shared_ptr<private_data::Exchange> exchange_;  // likewise
    PendingFile pending_file_{node_.dir, node_.disk};
    LostFile lost_file_{node_.dir};
    AbandonedFile abandoned_file_{node_.dir, [this] { note_progress(); }};
    PinnedBlock pinned_{node_.dir, first_blocks_.genesis->id()};
    std::optional<ledger::Checkpoint> fork_;  // set when the node must leave its chain
    ClockJumpFile clock_jump_{node_.options.home, node_.log};
    RestoreNotice restore_notice_{node_.dir, node_.log};
    SecondCopyFile second_copy_{node_.options.home};
    ProtocolVersionFile protocol_version_{node_.options.home};
    std::string logged_protocol_advice_;
    std::vector<std::string> logged_warnings_;
    RoleLog role_log_;
    std::optional<ActionLog> action_log_;  // set after the blocks of the disk were restored
    VerifierThreads verifiers_;
    ResourceMonitor resources_;
    miner::Miner miner_;
    MinerJobs jobs_;
    DraftTimer draft_timer_;
    engine::Ticket next_ticket_ = 1;
    std::map<engine::Ticket, std::function<void(engine::Answer)>> tickets_;  // open API commands
    std::optional<chain::PreparedEntries> next_tokens_;  // of the commands in the queue
    std::vector<std::string> next_texts_;                // of these tokens
    std::size_t next_token_ = 0;                         // index in them
    bool is_disk_full_ = false;
    bool has_export_failed_ = false;  // the next ExportResult is not true
    bool has_mined_ = false;
    bool reopen_ = false;
    engine::Driver driver_;
    Replay replay_{node_.options.home, storage_, driver_, node_.log};
};

}  // namespace node
