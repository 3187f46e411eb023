// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/genesis.hpp"
#include "sim/invariants.hpp"
#include "sim/node.hpp"
#include "sim/random.hpp"

namespace sim {

inline constexpr std::int64_t kMilliseconds = 1;
inline constexpr std::int64_t kSeconds = 1'000 * kMilliseconds;
inline constexpr std::int64_t kMinutes = 60 * kSeconds;
inline constexpr std::int64_t kLossOneIn = 100;  // messages

/// The name of a node is its index.  The names of strangers begin with this text.
inline constexpr std::string_view kStrangerPrefix = "stranger ";
inline bool is_stranger(std::string_view name) { return name.starts_with(kStrangerPrefix); }

/// A simulated network: nodes, the connections between them, and virtual time in milliseconds.  It
/// loses, duplicates and delays messages.  All random numbers come from one seed.
class SimNetwork {
  public:
    using Action = std::function<void()>;
    using NodeIndex = std::size_t;  // in the order of `add_node`

    /// Requires: `participants` and `genesis` outlive the network.
    SimNetwork(const Participants& participants, const Genesis& genesis,
               const GenesisOptions& options, std::uint64_t seed);

    [[nodiscard]] std::int64_t now() const { return net_.now(); }
    void schedule(std::int64_t delay, Action action);
    /// Runs until the time `end`, or until `done` returns true after an event.  Returns whether
    /// `done` did.
    bool run_until(std::int64_t end, const std::function<bool()>& done = {});

    /// Adds a node with the wallet of this index.  Several nodes can have the same wallet.
    NodeIndex add_node(std::size_t wallet);
    [[nodiscard]] std::size_t size() const { return nodes_.size(); }
    [[nodiscard]] Node& node(NodeIndex index) { return *nodes_[index]; }
    [[nodiscard]] const Node& node(NodeIndex index) const { return *nodes_[index]; }
    /// Starts a node.  It connects to each node of its group within `connect_within`.
    void start(NodeIndex index, std::int64_t connect_within = 0);
    /// Do not call this from a callback of the node.
    void crash(NodeIndex index) { nodes_[index]->crash(); }
    /// Sets the hash rate of a node.  At 1,000, it finds a block of the first difficulty every
    /// `interval_seconds` on average.
    void set_hash_rate(NodeIndex index, std::int64_t rate);
    /// Lets a node search for full blocks all the time while the network has protocol version 2.
    /// An honest node waits for the leader.
    void make_impatient(NodeIndex index);
    /// No longer reports contradicting votes of this node as a fault.  For attackers, and for
    /// witnesses without their `votes.json`.
    void allow_equivocation(NodeIndex index) { may_equivocate_.insert(index); }

    /// Sets the longest delay of a message, in milliseconds, and the share of lost messages.
    void set_links(std::int64_t delay_max, std::int64_t loss_one_in) {
        delay_max_ = delay_max;
        loss_one_in_ = loss_one_in;
    }
    /// Makes each message arrive once and in order, as with TCP.
    void set_reliable_links(std::int64_t delay_max) {
        delay_max_ = delay_max;
        is_reliable_ = true;
    }
    /// Splits the network: `groups` has the group of each node.  Messages between groups are lost
    /// from now on.  The connections between them close after 10 seconds of silence.
    void split(std::vector<int> groups);
    /// Replaces the groups.  Connections between them close at once, and lose the messages that are
    /// on their way.  The nodes of each group connect within this time.
    void regroup(std::vector<int> groups, std::int64_t connect_within);
    /// Ends the split.  The nodes connect to each other again within this time.
    void heal(std::int64_t connect_within);
    /// Moves a node to the other one of two groups.  Requires: the node is not running.
    void move_to_other_group(NodeIndex index);
    /// From now on, the node accepts no connections, as behind NAT.
    void close_port(NodeIndex index) { closed_ports_.insert(index); }
    /// Call it when nobody submits any more.  Reports a fault if the chain keeps growing.
    void expect_few_idle_blocks();
    /// Connects two nodes if both are running and in the same group, and one accepts connections.
    void connect(NodeIndex a, NodeIndex b);
    void disconnect(NodeIndex a, NodeIndex b);

    /// Strangers connect through this.  Their messages take one millisecond and are never lost.
    [[nodiscard]] wire::MemoryNetwork& connections() { return net_; }
    [[nodiscard]] Random& random() { return random_; }
    [[nodiscard]] InvariantChecker& checker() { return checker_; }
    /// Called after every step of every node.
    std::function<void(NodeIndex)> on_step;

    std::int64_t messages = 0;
    std::int64_t lost = 0;
    std::int64_t duplicated = 0;

  private:
    void start_mining(NodeIndex index, std::uint64_t job, std::int64_t difficulty);
    /// Returns the mean number of quarters of a second that the node needs for a nonce.
    [[nodiscard]] std::int64_t quarters_for_nonce(NodeIndex index, std::int64_t difficulty) const;
    [[nodiscard]] bool is_impatient(NodeIndex index) const;
    void tick(NodeIndex index);
    void disconnect_groups();
    std::vector<std::int64_t> draw_delays(NodeIndex from, NodeIndex to);

    const Participants& participants_;
    const Genesis& genesis_;
    std::int64_t first_difficulty_;
    std::int64_t delay_max_ = 400 * kMilliseconds;
    std::int64_t loss_one_in_ = kLossOneIn;
    bool is_reliable_ = false;
    std::map<std::pair<NodeIndex, NodeIndex>, std::int64_t> last_arrivals_;  // if reliable
    Random random_;
    InvariantChecker checker_;
    wire::MemoryNetwork net_;
    std::deque<std::unique_ptr<Node>> nodes_;
    std::vector<int> groups_;
    std::vector<std::int64_t> hash_rates_;
    std::set<NodeIndex> may_equivocate_;
    std::set<NodeIndex> impatient_;
    std::set<NodeIndex> closed_ports_;
    /// By time, then in the order in which they were scheduled.
    std::map<std::pair<std::int64_t, std::uint64_t>, Action> scheduled_;
    std::uint64_t next_action_ = 0;
};

}  // namespace sim
