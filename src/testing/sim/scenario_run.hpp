// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/network.hpp"
#include "sim/scenario.hpp"

namespace sim {

/// One run of a scenario.  It adds what all scenarios need to the simulated network: users who
/// submit a transaction about every ten seconds, operators who submit `evidence` against a witness
/// within 30 seconds after their node noticed its contradicting votes, and measurements.
class ScenarioRun {
  public:
    using NodeIndex = SimNetwork::NodeIndex;

    ScenarioRun(const Scenario& scenario, const Participants& participants, const Genesis& genesis,
                std::uint64_t seed);

    [[nodiscard]] SimNetwork& network() { return network_; }
    [[nodiscard]] const Participants& participants() const { return participants_; }
    [[nodiscard]] std::uint64_t seed() const { return seed_; }
    [[nodiscard]] Measurements& measurements() { return measurements_; }

    /// Marks a node as an attacker: no user submits there, and nothing is measured there.
    void mark_attacker(NodeIndex index);
    /// Starts all nodes and the users.
    void start();
    void run_for(std::int64_t duration) { network_.run_until(network_.now() + duration); }
    /// Runs until `condition` is true and returns how long that took.  More than ten minutes are a
    /// fault, which names `expected`.
    std::int64_t run_until(const std::string& expected, const std::function<bool()>& condition);

    /// Splits the network.  Transactions that are pending at this moment are not measured.
    void split(std::vector<int> groups);
    /// Ends the split and measures the recovery.
    void heal_split();
    /// Calls `end_failure` and measures the time until every honest node has a new final block.
    void measure_recovery(const std::function<void()>& end_failure);
    /// Stops a node as a power failure does.  Transactions that are pending there are not measured.
    void crash(NodeIndex index);
    /// Starts a node again.  Users submit there only after it had time to catch up.
    void restart(NodeIndex index);
    /// Stops the users and waits until everything is final and all honest nodes have the same tip.
    /// A second call does nothing.
    void finish();

    /// Calls `action` after each step of this node.
    void after_step(NodeIndex index, std::function<void()> action) {
        after_step_[index] = std::move(action);
    }
    /// From now on, no user submits at this node.
    void remove_users(NodeIndex index) { without_users_.insert(index); }
    void stop_users() { submitting_ = false; }
    /// Sets the mean time between two transactions of users.
    void set_submission_interval(std::int64_t interval) { submission_interval_ = interval; }
    /// Submits a user's next transaction, and measures it if the node accepts it.
    void submit_as_user(NodeIndex index);
    /// Does the same without measuring.  Returns the id if the node accepts it.
    std::optional<base::EntryId> submit_unmeasured(NodeIndex index);
    /// Returns true if all honest nodes have the same tip, and nothing waits for a block or votes.
    [[nodiscard]] bool is_settled() const;
    /// Submits a transaction at an honest node.  It is a fault if the node refuses it.
    void submit(NodeIndex index, const base::Json& action);
    [[nodiscard]] base::WalletId wallet_id(NodeIndex index) const;
    [[nodiscard]] bool all_honest(const std::function<bool(const engine::View&)>& condition) const;

  private:
    struct PendingTransaction {
        base::EntryId id;
        std::int64_t since;
        bool in_block = false;
    };
    void schedule_submission();
    void check_end();
    void on_step(NodeIndex index);
    void submit_evidence(NodeIndex index);
    [[nodiscard]] std::vector<NodeIndex> running_honest_nodes() const;

    const Participants& participants_;
    std::uint64_t seed_;
    std::int64_t first_height_;  // of the chain at the start
    SimNetwork network_;
    std::set<NodeIndex> attackers_;
    std::set<NodeIndex> without_users_;
    /// Honest nodes whose operator submitted evidence.  Users wait there until the witness has lost
    /// its role, see submit_evidence().
    std::set<NodeIndex> accusers_;
    std::map<NodeIndex, std::int64_t> restarted_at_;
    std::int64_t submission_interval_ = 10 * kSeconds;
    bool submitting_ = false;
    bool measuring_ = true;
    bool finished_ = false;
    std::map<NodeIndex, std::function<void()>> after_step_;
    std::map<NodeIndex, std::int64_t> submitted_;  // the number of transactions
    std::map<NodeIndex, std::vector<PendingTransaction>> pending_;
    std::map<NodeIndex, base::BlockId> final_;
    std::set<std::pair<NodeIndex, std::string>> noticed_;  // by which node, and the first vote
    /// Witnesses that voted for two chains and still have their role, and since when this is known.
    std::map<base::KeyId, std::int64_t> equivocators_;
    Measurements measurements_;
};

}  // namespace sim
