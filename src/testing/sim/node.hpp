// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/driver.hpp"
#include "sim/genesis.hpp"
#include "sim/storage.hpp"
#include "wire/memory_swarm.hpp"
#include "wire/slots.hpp"

namespace sim {

/// The clock of a node.  It can be wrong, and it can run too fast or too slow.
struct Clock {
    std::int64_t offset = 0;  // milliseconds
    std::int64_t drift = 0;   // parts per million

    /// Returns the time that this clock shows at `time`.  Both are in milliseconds since the start
    /// of the simulation.
    [[nodiscard]] std::int64_t read(std::int64_t time) const {
        return time + offset + time * drift / 1'000'000;
    }
};

/// A node with a real engine, store, scheduler and slots.  Its clock, disk, network and miner are
/// simulated. After each message, it handles no other one for the time that `engine::Work`
/// estimates.
class Node final : public engine::Host {
  public:
    struct Connection {
        std::string name;  // of the peer
        bool is_member = false;
        std::int64_t received = 0;  // messages
        std::int64_t handled = 0;
    };

    Node(wire::MemoryNetwork& net, const Genesis& genesis, jose::Signer& signer, std::string name,
         std::uint64_t seed = 0);

    /// Starts the node with the data on its disk.
    void start();
    /// Stops the node as a power failure does.  Do not call this from a callback of the node.
    void crash();
    /// Makes the node lose power before it performs an effect: 0 is the next one.  It then calls
    /// `on_crash` and does nothing until it is restarted with `crash` and `start`.
    void crash_at_effect(std::int64_t n) { effects_left_ = n; }
    /// Does what `jotchain wallet set-key --install` does.  Requires: the node is not running.
    void install_key(jose::Signer& signer);
    [[nodiscard]] bool up() const { return driver_ != nullptr && !crashed_; }

    void tick();
    void set_paused(engine::Pause reason, bool applies) {
        handle(engine::PauseChanged{reason, applies});
    }
    /// Handles waiting messages.  Call this at the time that `on_sleep` has named.
    void wake_up();
    /// Signs a transaction and submits it to this node.  Returns its id, or nothing if it was
    /// refused.
    std::optional<base::EntryId> submit(std::vector<base::Json> actions) {
        return submit_as(*signer_, std::move(actions));
    }
    /// Does the same for a client with another wallet than that of the node.
    std::optional<base::EntryId> submit_as(jose::Signer& sender, std::vector<base::Json> actions);
    /// Returns the token that `submit_as` would submit.
    [[nodiscard]] std::string sign_actions(jose::Signer& sender,
                                           std::vector<base::Json> actions) const;
    /// Submits a token to this node.  Returns false if it was refused.
    bool submit_token(std::string token);
    /// Tells the node that the nonce of this job was found.  Ignored if the job is not the latest.
    void finish_job(std::uint64_t job);

    // For attackers, who do what an honest node would not do.
    void add_mined_block(chain::Block block) { handle(engine::BlockMined{std::move(block)}); }
    void add_vote(std::string token) { handle(engine::VoteSigned{std::move(token)}); }
    /// Tells the node that this much of the file that it downloads has arrived.
    void report_download(std::int64_t bytes) { handle(engine::DownloadProgress{bytes}); }
    /// Sends the block's token and the ids of its entries to all peers, as if it were the new tip.
    void announce(const chain::ValidBlock& block);

    /// Returns the draft of a full block on the tip, with all votes and pending transactions.
    [[nodiscard]] chain::Draft draft_full_block();
    /// Continues as if the node had found a nonce for this draft.
    void finish_draft(chain::Draft draft);
    /// Sends the block's token and the ids of its entries to the nodes with these names.
    void announce_to(const chain::Block& block,
                     const std::function<bool(const std::string&)>& is_chosen);

    /// Called when the node starts to mine another block.  A follow-up block has the difficulty 0.
    std::function<void(std::uint64_t job, std::int64_t difficulty)> on_job;
    std::function<void()> on_step;                          // after every event
    std::function<void()> on_crash;                         // when it has lost power
    std::function<void(const std::string& token)> on_vote;  // before the node sends it
    /// Called when the nonce for a draft was found.  If empty, the node signs the draft and adds
    /// the block.
    std::function<void(chain::Draft draft)> on_nonce;
    /// Called when messages must wait for this number of milliseconds.
    std::function<void(std::int64_t delay)> on_sleep;
    /// Called after the node has handled a message.
    std::function<void(const Connection& sender, const engine::Work& work)> on_message;
    /// Called when the node closes a connection that it had accepted.
    std::function<void(const Connection& peer, const std::string& why)> on_close;

    Clock clock;
    // These two survive a crash.
    Storage storage;
    std::optional<engine::VoteMemory> last_vote;  // none: `votes.json` is missing
    bool is_restored = false;                     // `restored.json` exists at the next start
    bool alone = false;               // mine without peers too; takes effect at the next start
    bool keeps_transactions = false;  // its pending and dropped ones survive a crash
    bool has_roll_call = false;       // takes effect at the next start
    /// The processor is slower than a real one by this factor.  Budgets fill more slowly by the
    /// same factor, so they remain the same share of the processor.
    std::int64_t slowdown = 1;

    [[nodiscard]] wire::MemorySwarm& swarm() { return *swarm_; }
    [[nodiscard]] jose::Signer& signer() const { return *signer_; }
    [[nodiscard]] const engine::View& view() const { return *view_; }
    [[nodiscard]] const engine::Driver& driver() const { return *driver_; }
    [[nodiscard]] const std::map<wire::PeerId, Connection>& connections() const { return peers_; }
    [[nodiscard]] base::Time now() const override;
    [[nodiscard]] std::int64_t steady_ms() const override { return net_.now() / slowdown; }
    [[nodiscard]] std::int64_t blocks_mined() const { return blocks_mined_; }
    [[nodiscard]] std::int64_t reorganisations() const { return reorganisations_; }
    /// The largest number of blocks that one reorganisation replaced.
    [[nodiscard]] std::int64_t deepest() const { return deepest_; }
    /// Why the node disconnected peers: the rule and details, once for each disconnection.
    [[nodiscard]] const std::vector<std::string>& disconnects() const { return disconnects_; }

  private:
    void on_swarm_event(wire::SwarmEvent event);
    /// Returns false if the connection gets no slot.
    bool accept(const wire::PeerUp& up);
    void close(wire::PeerId peer, const std::string& why);
    void handle_messages();
    void sleep_until(std::int64_t time);
    void handle(engine::Event event);
    void lose_power();
    void save_transactions();
    void restore_segments(const chain::ValidBlock& saved);
    void seed_segment(const wire::FileOffer& file);
    void read_download(const wire::FileFetched& file);

    void apply(engine::Reply effect) override { answer_ = std::move(effect.answer); }
    void apply(engine::SendMessage effect) override;
    void apply(const engine::Disconnect& effect) override;
    void apply(const engine::SetPeerWallet& effect) override;
    void apply(const engine::DownloadFile& effect) override;
    void apply(const engine::RemoveFile& effect) override { swarm_->forget(effect.id); }
    void apply(const engine::ShareFile& effect) override;
    void apply(const engine::RequestDraft& effect) override { draft_request_ = effect; }
    void apply(engine::StartMining effect) override;
    void apply(const engine::StopMining&) override { draft_.reset(); }
    void apply(const engine::StoreBlock& effect) override;
    void apply(engine::StorePrivate) override {}  // simulated nodes keep no private values
    void apply(engine::PublishView effect) override { set_view(std::move(effect.view)); }
    void apply(const engine::LogLine&) override {}
    void apply(const engine::SendSiteMessage& effect) override;
    std::string sign_note(const engine::SignNote& note) override {
        return jose::sign_token(*signer_, jose::Typ::link, note.payload);
    }
    std::string sign(const engine::SignVote& vote) override;
    bool may_continue() override;
    void after_step() override;
    void before_vote(const std::string& token) override {
        if (on_vote) on_vote(token);
    }
    void set_view(std::shared_ptr<const engine::View> view);
    /// Answers the engine's last request for a draft, if there is one.
    void allow_draft();

    wire::MemoryNetwork& net_;
    const Genesis& genesis_;
    jose::Signer* signer_;
    jose::Signer* previous_signer_ = nullptr;
    std::optional<engine::VoteMemory> previous_vote_;
    std::string name_;
    std::unique_ptr<engine::Driver> driver_;
    std::unique_ptr<wire::MemorySwarm> swarm_;
    bool crashed_ = false;
    std::optional<std::int64_t> effects_left_;
    std::map<wire::PeerId, Connection> peers_;
    wire::Slots slots_;
    ledger::ValidationCache cache_;  // for `draft_full_block`
    std::int64_t busy_until_us_ = 0;
    std::optional<std::int64_t> wake_up_at_;
    std::shared_ptr<const engine::View> view_;
    std::vector<engine::TransactionRestored> saved_transactions_;
    std::optional<engine::RequestDraft> draft_request_;
    std::optional<chain::Draft> draft_;
    std::uint64_t job_ = 0;
    std::optional<engine::Answer> answer_;
    std::int64_t blocks_mined_ = 0;
    std::int64_t reorganisations_ = 0;
    std::int64_t deepest_ = 0;
    std::vector<std::string> disconnects_;
};

}  // namespace sim
