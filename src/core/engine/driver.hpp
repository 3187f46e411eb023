// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "engine/consensus/follow_up_pace.hpp"
#include "engine/engine.hpp"
#include "wire/swarm.hpp"

namespace engine {

/// The shortest time between two batches of new transactions.  The first transaction after a quiet
/// time leaves at once.  Under load, a message costs more than the transaction in it.
inline constexpr std::int64_t kGossipIntervalMs = 25;

/// Performs the effects of an engine.  The node, the simulator and the tests have one
/// implementation each. The compiler finds an effect that an implementation forgets.
class Host {
  public:
    virtual ~Host() = default;
    [[nodiscard]] virtual base::Time now() const = 0;
    /// Milliseconds of a clock that is never set, for the budgets of peers.
    [[nodiscard]] virtual std::int64_t steady_ms() const = 0;
    /// Seconds of such a clock that also runs while the machine sleeps, for the ClockGuard.  With
    /// nullopt, the engine believes every jump of `now`.
    [[nodiscard]] virtual std::optional<std::int64_t> uptime() const { return std::nullopt; }

    virtual void apply(Reply effect) = 0;
    virtual void apply(SendMessage effect) = 0;
    virtual void apply(const Disconnect& effect) = 0;
    virtual void apply(const SetPeerWallet& effect) = 0;
    virtual void apply(const DownloadFile& effect) = 0;
    virtual void apply(const RemoveFile& effect) = 0;
    virtual void apply(const ShareFile& effect) = 0;
    virtual void apply(const RequestDraft& effect) = 0;
    virtual void apply(StartMining effect) = 0;
    virtual void apply(const StopMining& effect) = 0;
    virtual void apply(const StoreBlock& effect) = 0;
    virtual void apply(StorePrivate effect) = 0;
    /// Only a host that keeps pending transactions over a restart needs this effect.
    virtual void apply(StorePending) {}
    /// Only a host that sets Options::pinned needs this effect.
    virtual void apply(const PinFork&) {}
    /// Only a host that sets Options::wallet_key needs this effect.
    virtual void apply(const StoreSecondCopy&) {}
    /// Only a host that can start from a snapshot needs this effect.
    virtual void apply(ForwardHistory) {}
    /// Only a host that sets Options::site needs these two effects.  `sign_note` returns the token,
    /// or an empty text if it cannot sign now.
    virtual void apply(const SendSiteMessage&) {}
    virtual std::string sign_note(const SignNote&) { return {}; }
    virtual void apply(PublishView effect) = 0;
    virtual void apply(const LogLine& effect) = 0;
    /// Writes to the disk for what the vote is, then signs it.  Returns the token.
    virtual std::string sign(const SignVote& vote) = 0;
    /// `Driver::handle_all` calls this after each event, because all of them can take long.
    virtual void note_progress() {}

    // Hooks, for the simulator and for tests.
    /// A host whose clock stands still returns 0.
    [[nodiscard]] virtual std::int64_t gossip_interval_ms() const { return kGossipIntervalMs; }
    /// Called before each effect.  If it returns false, this effect and the rest are not performed:
    /// the computer has lost its power.
    virtual bool may_continue() { return true; }
    /// Called after the effects of an event.
    virtual void after_step() {}
    /// Called before our own vote is sent.
    virtual void before_vote(const std::string& token) { static_cast<void>(token); }
};

/// Runs an engine: hands it events and lets the host perform the effects in order.
class Driver {
  public:
    Driver(Options options, chain::ValidBlockPtr genesis, Host& host)
        : engine_{std::move(options), std::move(genesis)}, host_{host} {}

    void handle(Event event);
    /// Handles the command of a client.  If another transaction follows at once, and this one has
    /// private values, its effects wait.  So a batch needs one sync, and no answer precedes that.
    /// The next call of `handle` or `handle_message` performs them too.
    void handle_command(Event event, bool has_next_transaction);
    /// Whether effects wait for the next transaction.
    [[nodiscard]] bool holds_effects() const { return held_count_ > 0; }
    /// Handles all events before it performs their effects, and publishes only the last view.  So
    /// the blocks of a file need only one sync.  Requires: no event is a request of a client.
    void handle_all(std::vector<Event> events);
    /// Handles what the swarm reports.  A message only enters the queue of its peer, but the
    /// verifiers begin with the transactions of members.  FileFetched is ignored, because only the
    /// host can read the file: it sends FileBlock and FileEnd.
    void receive(wire::SwarmEvent event);
    /// These two are for the transactions of clients: see Engine::start_verifying.
    chain::PreparedEntries start_verifying(const std::vector<std::string>& tokens) {
        return engine_.start_verifying(tokens);
    }
    void finish_verifying(chain::PreparedEntries& tokens, std::size_t index) {
        engine_.finish_verifying(tokens, index);
    }

    struct MessageReport {
        wire::PeerId peer;
        Work work;
    };
    /// Handles the message that the Scheduler chooses.  Returns nullopt if all must wait.
    /// In both cases, it first sends new transactions and requests a follow-up block, if due.
    std::optional<MessageReport> handle_message(Scheduler::From from = Scheduler::From::anyone);
    /// Returns the milliseconds until `handle_message` has work, or nullopt if nothing waits.
    std::optional<std::int64_t> wait_ms();
    /// Returns true if something other than a message waits for its time.
    [[nodiscard]] bool has_timer() const { return engine_.has_gossip() || held_draft_.has_value(); }
    [[nodiscard]] const Engine& engine() const { return engine_; }
    [[nodiscard]] const Scheduler& scheduler() const { return scheduler_; }

  private:
    Effects step(Event event) {
        return engine_.step(std::move(event), host_.now(), host_.uptime());
    }
    void apply(Effects effects);
    void apply_held();
    void enqueue(wire::MessageReceived received);
    /// Returns the number of signatures that the verifiers have checked for this message.
    std::int64_t finish_verifying(PreparedMessage& prepared);
    /// Executes the block that the last step has forwarded, if any, and adds the cost to `work`.
    void execute_forwarded_block(Work& work);
    void send_due_gossip();
    /// Passes the request on, or holds it until the pace allows the block.
    void request_draft(RequestDraft request);

    Engine engine_;
    Scheduler scheduler_;
    Host& host_;
    std::int64_t next_gossip_ms_ = 0;
    FollowUpPace pace_;
    std::optional<RequestDraft> held_draft_;
    Effects held_;
    std::size_t held_count_ = 0;      // of their transactions
    std::vector<std::string> votes_;  // signed, but not yet given to the engine
    std::string note_;                // likewise
};

}  // namespace engine
