// SPDX-License-Identifier: Apache-2.0
// The nodes run the real engine and store.  Only what surrounds them is simulated: clock,
// connections, disk and the search for nonces.  A crash loses or tears any of the writes that are
// not synced.
//
// All random numbers come from one generator, and events have a fixed order, so a seed always gives
// the same chain.  Each message has its own delay, so messages of one connection can overtake each
// other.  With TCP this cannot happen, so the simulation is harder than a real network.
#include "sim/simulation.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "sim/genesis.hpp"
#include "sim/network.hpp"

namespace sim {

namespace {

constexpr std::int64_t kSettleMax = 30 * kMinutes;  // after the last submission
// Mean times between two events.  Users submit rarely, because a transaction causes up to a dozen
// blocks until it is final.
constexpr std::int64_t kSubmitSeconds = 600;  // at one node
constexpr std::int64_t kDisconnectMinutes = 10;
constexpr std::int64_t kCrashMinutes = 20;
constexpr std::int64_t kWriteCrashMinutes = 10;
constexpr std::int64_t kPauseMinutes = 30;
constexpr std::int64_t kClockJumpMinutes = 20;
constexpr std::int64_t kReplayMinutes = 3;
constexpr std::int64_t kClockOffsetMax = 2 * kSeconds;
constexpr std::int64_t kClockDriftMax = 100;  // parts per million
constexpr std::int64_t kClockJumpMax = 60 * kSeconds;

class Simulation {
  public:
    Simulation(const SimOptions& options, const Participants& participants)
        : options_{options},
          participants_{participants},
          genesis_{create_network(participants, kStart, with_version({}, options.version))},
          network_{participants, genesis_, {}, options.seed},
          random_{network_.random()},
          end_{options.hours * 60 * kMinutes} {}

    SimResult run() {
        add_nodes();
        if (options_.closed_ports > 0) close_ports();
        for (int i = 0; i < options_.partitions; ++i) schedule_split(i);
        repeat(kDisconnectMinutes, [this] { break_connection(); });
        repeat(kCrashMinutes, [this] { crash(); });
        repeat(kWriteCrashMinutes, [this] { crash_between_writes(); });
        repeat(kPauseMinutes, [this] { pause(); });
        repeat(kClockJumpMinutes, [this] { change_clock(); });
        repeat(kReplayMinutes, [this] { replay(); });
        network_.run_until(end_);
        network_.run_until(end_ + kSettleMax, [this] { return is_settled(); });
        if (options_.closed_ports > 0) network_.expect_few_idle_blocks();
        check_end();
        return result_;
    }

  private:
    using NodeIndex = SimNetwork::NodeIndex;

    void add_nodes() {
        for (NodeIndex index = 0; index < participants_.keys.size(); ++index) {
            network_.add_node(index);
            Node& node = network_.node(index);
            node.clock.offset = random_.between(-kClockOffsetMax, kClockOffsetMax);
            node.clock.drift = random_.between(-kClockDriftMax, kClockDriftMax);
            // The nodes start one after the other.  Each connects to those that are running.
            network_.schedule(random_.between(0, 2 * kMinutes),
                              [this, index] { network_.start(index); });
            network_.schedule(3 * kMinutes + draw_submission_delay(),
                              [this, index] { submit(index); });
            node.on_crash = [this, index] {
                network_.schedule(0, [this, index] { restart_later(index); });
            };
            node.on_vote = [this, index](const std::string& token) {
                network_.checker().check_vote(token);
                if (moving_.contains(index))
                    network_.node(index).crash_at_effect(random_.between(0, 6));
            };
        }
    }

    /// A generator of its own leaves the other numbers of the seed as they are.
    void close_ports() {
        // A peer whose `identity` is lost would stay a stranger, which cannot happen with TCP.
        network_.set_reliable_links(400 * kMilliseconds);
        Random random{~options_.seed};
        std::set<NodeIndex> closed;
        while (std::ssize(closed) < options_.closed_ports)
            closed.insert(static_cast<NodeIndex>(
                random.between(0, static_cast<std::int64_t>(network_.size()) - 1)));
        for (const auto index : closed) network_.close_port(index);
        for (NodeIndex index = 0; index < network_.size(); ++index)
            network_.node(index).has_roll_call = true;
        // The founder has voted in the first blocks, and all others need its votes to begin.
        closed.erase(0);
        if (!closed.empty()) network_.node(*closed.begin()).last_vote.reset();
    }

    /// Repeats an action until the end, at random times with this mean.
    void repeat(std::int64_t minutes, const SimNetwork::Action& action) {
        network_.schedule(random_.attempts_for_one_in(minutes * 60) * kSeconds,
                          [this, minutes, action] {
                              if (network_.now() > end_) return;
                              action();
                              repeat(minutes, action);
                          });
    }
    NodeIndex draw_node() {
        return static_cast<NodeIndex>(
            random_.between(0, static_cast<std::int64_t>(network_.size()) - 1));
    }

    std::int64_t draw_submission_delay() {
        return random_.attempts_for_one_in(kSubmitSeconds) * kSeconds;
    }

    void submit(NodeIndex index) {
        if (network_.now() > end_) return;
        network_.schedule(draw_submission_delay(), [this, index] { submit(index); });
        if (!network_.node(index).up()) return;
        const auto id = network_.node(index).submit(
            participants_.actions(static_cast<int>(index), ++submitted_[index]));
        ++result_.submitted;
        if (id)
            accepted_.push_back(*id);
        else
            ++result_.refused;
    }

    /// Submits one of the newest transactions of the chain again.  InvariantChecker would notice if
    /// it was applied twice.
    void replay() {
        const auto index = draw_node();
        const auto skip = random_.between(0, 5);
        if (!network_.node(index).up()) return;
        std::vector<std::string> newest;
        const auto tip = network_.node(index).view().tip;
        for (auto height = tip->last_transaction; height.value > 0 && std::ssize(newest) <= skip;) {
            const auto block = tip->block_at(height);
            for (std::size_t i = 0; i < block.receipts.size(); ++i)
                if (ledger::is_transaction(block.receipts[i]))
                    newest.push_back(block.content.entries[i]);
            height = tip->summary_at({height.value - 1}).last_transaction;
        }
        ++result_.replayed;
        network_.node(index).submit_token(newest.back());
    }

    void break_connection() {
        const auto a = draw_node();
        const auto b = draw_node();
        if (a == b) return;
        ++result_.connections_broken;
        network_.disconnect(a, b);
        network_.schedule(random_.between(1, 20) * kSeconds,
                          [this, a, b] { network_.connect(a, b); });
    }

    /// The node loses power between two of its next effects.  So a block can be on the disk, but
    /// not announced, and a vote can be stored, but not sent.
    void crash() {
        const auto index = draw_node();
        if (!network_.node(index).up()) return;
        ++result_.crashes;
        network_.node(index).crash_at_effect(random_.between(0, 40));
    }

    void crash_between_writes() {
        auto& node = network_.node(draw_node());
        if (node.up()) node.storage.cut_power_after(random_.between(0, 300));
    }

    void pause() {
        auto& node = network_.node(draw_node());
        const auto reason =
            random_.one_in(2) ? engine::Pause::low_disk : engine::Pause::saving_behind;
        ++result_.pauses;
        node.set_paused(reason, true);
        network_.schedule(random_.between(5, 180) * kSeconds,
                          [&node, reason] { node.set_paused(reason, false); });
    }

    void restart_later(NodeIndex index) {
        network_.crash(index);
        const bool moves = moving_.erase(index) > 0;
        network_.schedule(random_.between(1, moves ? 10 : 120) * kSeconds, [this, index, moves] {
            if (moves) network_.move_to_other_group(index);
            network_.start(index, moves ? kSeconds : 10 * kSeconds);
        });
    }

    void change_clock() {
        const auto index = draw_node();
        const auto jump = random_.between(-kClockJumpMax, kClockJumpMax);
        ++result_.clock_jumps;
        network_.node(index).clock.offset += jump;
        network_.schedule(random_.between(30, 300) * kSeconds,
                          [this, index, jump] { network_.node(index).clock.offset -= jump; });
    }

    /// Divides the time between the splits.  Each lasts five to ten minutes.
    void schedule_split(int number) {
        const auto share = end_ / options_.partitions;
        const auto begin = number * share + random_.between(share / 4, share / 2);
        const auto length = random_.between(5 * kMinutes, 10 * kMinutes);
        network_.schedule(begin, [this] { network_.split(draw_groups()); });
        // The hardest case for a witness: it votes, loses power, and restarts in the other group.
        network_.schedule(begin + random_.between(length / 4, length / 2),
                          [this] { moving_.insert(draw_node()); });
        if (!options_.heals && number + 1 == options_.partitions) return;
        network_.schedule(begin + length, [this] {
            moving_.clear();
            network_.heal(30 * kSeconds);
        });
    }
    /// Draws two groups with at least one node each.
    std::vector<int> draw_groups() {
        const auto all = (std::uint64_t{1} << network_.size()) - 1;
        const auto first =
            static_cast<std::uint64_t>(random_.between(1, static_cast<std::int64_t>(all) - 1));
        std::vector<int> groups;
        for (NodeIndex i = 0; i < network_.size(); ++i)
            groups.push_back((first >> i & 1U) != 0U ? 1 : 0);
        return groups;
    }

    [[nodiscard]] bool is_settled() const {
        for (NodeIndex index = 0; index < network_.size(); ++index) {
            const auto& node = network_.node(index);
            if (!node.up() || node.view().pending_count != 0 || node.view().finality_pending ||
                node.view().tip->id() != network_.node(0).view().tip->id())
                return false;
        }
        return true;
    }

    void check_end() {
        InvariantChecker& checker = network_.checker();
        if (!is_settled()) {
            std::string text = "The nodes did not agree on one final chain:";
            for (NodeIndex index = 0; index < network_.size(); ++index)
                text += " [" + describe(network_.node(index).view()) + ']';
            checker.add_fault(std::move(text));
        }
        const auto& tip = *network_.node(0).view().tip;
        read_chain(tip);
        for (NodeIndex index = 0; index < network_.size(); ++index) {
            const auto& node = network_.node(index);
            add_counts(node.storage.counts());
            result_.blocks += node.blocks_mined();
            result_.reorganisations += node.reorganisations();
            result_.deepest = std::max(result_.deepest, node.deepest());
            for (const auto& why : node.disconnects())
                checker.add_fault("A node disconnected an honest peer: rule " + why);
        }
        result_.messages = network_.messages;
        result_.lost = network_.lost;
        result_.duplicated = network_.duplicated;
        result_.height = tip.height().value;
        result_.final = checker.final()->height().value;
        result_.head = tip.id().hex();
        result_.state_root = base::hex(tip.state.state_root());
        result_.ledger_root = base::hex(tip.state.ledger_root());
        result_.faults = checker.faults();
    }

    void read_chain(const chain::ValidBlock& tip) {
        std::set<base::EntryId> entries;
        for (base::Height height{0}; height <= tip.height(); height = height.next()) {
            const auto block = tip.block_at(height);
            result_.chain += chain::block_text(block.content);
            for (const auto& receipt : block.receipts) entries.insert(receipt.id);
        }
        for (const auto& id : accepted_)
            ++(entries.contains(id) ? result_.applied : result_.expired);
    }

    void add_counts(const Storage::Counts& counts) {
        result_.saves += counts.saves;
        result_.switches += counts.switches;
        result_.write_crashes += counts.write_crashes;
        result_.switch_crashes += counts.switch_crashes;
    }

    const SimOptions options_;
    const Participants& participants_;
    Genesis genesis_;
    SimNetwork network_;
    Random& random_;
    std::int64_t end_;
    std::map<NodeIndex, std::int64_t> submitted_;  // the number of transactions
    std::set<NodeIndex> moving_;  // these lose power after their next vote and change the group
    std::vector<base::EntryId> accepted_;
    SimResult result_;
};

}  // namespace

SimResult simulate(const SimOptions& options, const Participants& participants) {
    return Simulation{options, participants}.run();
}

std::string result_text(const SimOptions& options, const SimResult& result) {
    std::string text = "seed " + std::to_string(options.seed) + ':';
    const auto add = [&text](const char* name, std::int64_t value) {
        text += std::string{" "} + name + ' ' + std::to_string(value) + ',';
    };
    add("height", result.height);
    add("final", result.final);
    add("blocks mined", result.blocks);
    add("reorganisations", result.reorganisations);
    add("deepest", result.deepest);
    add("submitted", result.submitted);
    add("refused", result.refused);
    add("applied", result.applied);
    add("expired", result.expired);
    add("messages", result.messages);
    add("lost", result.lost);
    add("duplicated", result.duplicated);
    add("broken connections", result.connections_broken);
    add("crashes", result.crashes);
    add("crashes between writes", result.write_crashes);
    add("crashes in a switch", result.switch_crashes);
    add("saves", result.saves);
    add("switches", result.switches);
    add("pauses", result.pauses);
    add("clock jumps", result.clock_jumps);
    add("replayed", result.replayed);
    return text + " head " + result.head.substr(0, 16) + ", state " +
           result.state_root.substr(0, 16);
}

}  // namespace sim
