// SPDX-License-Identifier: Apache-2.0
#include "sim/attack_run.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "sim/attackers.hpp"

namespace sim {

namespace {

using NodeIndex = SimNetwork::NodeIndex;

// All nodes mine.  Nodes 0 to 3 are witnesses.
constexpr NodeIndex kPublic = 0;    // is attacked all the time
constexpr NodeIndex kObserver = 1;  // is not attacked
constexpr NodeIndex kMaliciousWitness = 3;
constexpr NodeIndex kMaliciousMiner = 4;
constexpr NodeIndex kLate = 5;  // knows only the public node, and is attacked from kLateStart on

constexpr std::int64_t kSlowdown = 25;  // of the processors
constexpr std::int64_t kDelayMax = 100 * kMilliseconds;
constexpr std::int64_t kDialInterval = 2 * kSeconds;
constexpr std::int64_t kLateStop = 10 * kSeconds;  // if the late member restarts
constexpr std::int64_t kLateStart = 80 * kSeconds;
constexpr std::int64_t kLastSubmission = 95 * kSeconds;
constexpr std::int64_t kEnd = 300 * kSeconds;  // at the latest

constexpr std::int64_t kCatchUpMax = 4 * kSeconds;  // less than any timeout for a stranger
constexpr std::int64_t kMiningPauseMax = 5 * kSeconds;
// A budget can be overdrawn by one message, and by the first message of each connection.
constexpr std::int64_t kMessageMicrosecondsMax = 20'000;
constexpr std::int64_t kFirstMessageMicrosecondsMax = 200;

class AttackRun {
  public:
    AttackRun(const Attack* attack, const Participants& participants, const Genesis& genesis,
              std::uint64_t seed)
        : attack_{attack},
          participants_{participants},
          network_{participants, genesis, attack_genesis_options(), seed},
          random_{~seed} {}

    AttackResult run() {
        start_members();
        if (attack_ != nullptr)
            forger_.emplace(network_, participants_, network_.node(kMaliciousMiner),
                            network_.node(kMaliciousWitness), Random{random_}.next());
        network_.on_step = [this](NodeIndex index) { after_step(index); };
        network_.schedule(kSeconds, [this] { attack(kPublic); });
        network_.schedule(kLateStart, [this] { start_late_member(); });
        network_.schedule(2 * kSeconds, [this] { every_second(); });
        network_.run_until(kLastSubmission);
        const auto is_final = [&] {
            return network_.node(kLate).view().final->height() >=
                   network_.node(kObserver).view().tip->last_transaction;
        };
        network_.run_until(kEnd, [&] { return has_caught_up_ && pending_.empty() && is_final(); });
        if (!has_caught_up_) add_fault(kLate, "it did not catch up.");
        if (!is_final()) add_fault(kLate, "blocks did not become final.");
        for (const auto& open : pending_) add_fault(open.node, "a transaction is in no block.");
        result_.faults = network_.checker().faults();
        return result_;
    }

  private:
    struct Submission {
        base::EntryId id;
        NodeIndex node = 0;
        std::int64_t time = 0;
    };
    struct Target {
        std::optional<Strangers> strangers;
        std::int64_t since_ms = 0;      // by the clock of the budgets
        std::int64_t microseconds = 0;  // that strangers have paid for
        std::int64_t connections = 0;   // on which a stranger has sent a message
        std::int64_t mined_at = 0;      // when it last mined or had no reason to
    };

    void add_fault(NodeIndex index, const std::string& text) {
        network_.checker().add_fault("Node " + std::to_string(index) + ": " + text);
    }

    void start_members() {
        network_.set_reliable_links(kDelayMax);
        for (NodeIndex index = 0; index < kAttackWallets; ++index) {
            Node& node = network_.node(network_.add_node(index));
            node.slowdown = kSlowdown;
            node.on_close = [this, index](const Node::Connection& peer, const std::string& why) {
                if (!is_stranger(peer.name))
                    add_fault(index, "it disconnected the member " + peer.name + ": " + why);
            };
        }
        network_.allow_equivocation(kMaliciousWitness);
        witness_.emplace(network_.node(kMaliciousWitness));
        if (random_.one_in(2))
            censor_.emplace(network_.node(kMaliciousMiner));
        else
            forker_.emplace(network_.node(kMaliciousMiner));
        for (NodeIndex index = 0; index < kLate; ++index) {
            network_.node(index).start();
            for (NodeIndex other = 0; other < index; ++other) network_.connect(index, other);
        }
        if (random_.one_in(2)) return;
        network_.node(kLate).start();
        network_.connect(kLate, kPublic);
        network_.schedule(kLateStop, [this] { network_.crash(kLate); });
    }

    /// The strangers reach the late member before it reaches the public node.
    void start_late_member() {
        network_.node(kLate).start();
        missed_height_ = network_.node(kPublic).view().tip->height();
        attack(kLate);
        network_.schedule(random_.between(1, 500), [this] { dial(); });
    }

    void dial() {
        if (!network_.node(kLate).view().members.empty()) return;
        result_.connect_time = network_.now() - kLateStart;
        network_.connect(kLate, kPublic);
        network_.schedule(kDialInterval + random_.between(0, 100), [this] { dial(); });
    }

    void attack(NodeIndex index) {
        if (attack_ == nullptr) return;
        Node& node = network_.node(index);
        auto& target = targets_[index];
        target.since_ms = node.steady_ms();
        target.mined_at = network_.now();
        target.strangers.emplace(network_, node, *attack_, *forger_, std::to_string(kLate));
        node.on_message = [this, index](const Node::Connection& peer, const engine::Work& work) {
            if (!is_stranger(peer.name)) return;
            check_stranger_message(index, peer, work);
            targets_.at(index).strangers->release(peer.name, work.received_bytes);
        };
    }

    void every_second() {
        network_.schedule(kSeconds, [this] { every_second(); });
        for (const auto& [index, target] : targets_) check_connections(index);
        if (network_.now() >= kLastSubmission) return;
        const auto index = has_caught_up_ && random_.one_in(2) ? kLate : kPublic;
        const auto actions = participants_.actions(static_cast<int>(index), ++submitted_[index]);
        if (const auto id = network_.node(index).submit(actions))
            pending_.push_back({*id, index, network_.now()});
    }

    void after_step(NodeIndex index) {
        if (targets_.contains(index)) check_target(index);
        if (index == kLate && missed_height_ && !has_caught_up_) check_catch_up();
        std::erase_if(pending_, [&](const Submission& submission) {
            // The block must also reach another node, so that mining alone does not count.
            for (const auto node : {submission.node, kObserver})
                if (network_.node(node).view().tip->find_entry(submission.id) == nullptr)
                    return false;
            result_.times_to_block.push_back(network_.now() - submission.time);
            return true;
        });
    }

    void check_catch_up() {
        const auto& view = network_.node(kLate).view();
        if (view.members.empty() || view.tip->height() < *missed_height_) return;
        has_caught_up_ = true;
        result_.catch_up_time = network_.now() - kLateStart - result_.connect_time;
        if (result_.catch_up_time > kCatchUpMax)
            add_fault(kLate, "catching up took " + std::to_string(result_.catch_up_time) + " ms.");
    }

    void check_target(NodeIndex index) {
        const Node& node = network_.node(index);
        const auto& view = node.view();
        // Each peer can have one announced block and one requested block.
        const auto per_peer = 2 * view.tip->params().block_bytes_max;
        const auto bytes = node.driver().engine().download_bytes();
        result_.download_bytes = std::max(result_.download_bytes, bytes);
        if (bytes > std::ssize(node.connections()) * per_peer)
            add_fault(index, "downloads use more memory than two blocks for each peer.");
        auto& mined_at = targets_.at(index).mined_at;
        if (view.is_mining || view.pending_count == 0 || (view.leader && !view.is_leader_late))
            mined_at = network_.now();
        if (network_.now() > mined_at + kMiningPauseMax)
            add_fault(index, "it stopped mining although transactions were pending.");
    }

    void check_stranger_message(NodeIndex index, const Node::Connection& sender,
                                const engine::Work& work) {
        const Node& node = network_.node(index);
        auto& target = targets_.at(index);
        ++result_.stranger_messages;
        if (sender.is_member) add_fault(index, "it treats a stranger as a member.");
        for (const auto& [id, peer] : node.connections())
            if (peer.is_member && peer.received > peer.handled)
                add_fault(index, "it served a stranger while a member waited.");
        if (sender.handled == 1) ++target.connections;
        target.microseconds += work.price();
        result_.stranger_microseconds =
            std::max(result_.stranger_microseconds, target.microseconds);
        const auto per_second =
            std::min(wire::kStrangersBudget, attack_->addresses * wire::kStrangerBudget);
        const auto budget =
            wire::kStrangerBudgetBurst + per_second * (node.steady_ms() - target.since_ms) / 1'000;
        if (target.microseconds >
            budget + kMessageMicrosecondsMax + target.connections * kFirstMessageMicrosecondsMax)
            add_fault(index, "strangers used more processor time than their budget.");
    }

    void check_connections(NodeIndex index) {
        const Node& node = network_.node(index);
        const auto strangers = std::ranges::count_if(
            node.connections(), [](const auto& peer) { return is_stranger(peer.second.name); });
        if (strangers > std::min(wire::kStrangerSlots, attack_->addresses * wire::kSlotsPerAddress))
            add_fault(index, "strangers have more connections than slots.");
        const auto bytes = node.driver().scheduler().waiting_bytes();
        result_.waiting_bytes = std::max(result_.waiting_bytes, bytes);
        if (bytes > std::ssize(node.connections()) * wire::kWindowBytes)
            add_fault(index, "waiting messages use more memory than one window for each peer.");
    }

    const Attack* attack_;
    const Participants& participants_;
    SimNetwork network_;
    Random random_;  // for choices that are the same with and without strangers
    std::optional<DoubleVoter> witness_;
    std::optional<VoteCensor> censor_;
    std::optional<CheckpointForker> forker_;
    std::optional<Forger> forger_;
    std::map<NodeIndex, Target> targets_;
    std::map<NodeIndex, std::int64_t> submitted_;  // the number of transactions
    std::vector<Submission> pending_;
    std::optional<base::Height> missed_height_;  // of the chain when the late member started
    bool has_caught_up_ = false;
    AttackResult result_;
};

}  // namespace

void AttackResult::merge(const AttackResult& other) {
    std::ranges::copy(other.times_to_block, std::back_inserter(times_to_block));
    std::ranges::copy(other.faults, std::back_inserter(faults));
    for (const auto number :
         {&AttackResult::connect_time, &AttackResult::catch_up_time,
          &AttackResult::stranger_messages, &AttackResult::stranger_microseconds,
          &AttackResult::waiting_bytes, &AttackResult::download_bytes})
        this->*number = std::max(this->*number, other.*number);
}

std::int64_t AttackResult::percentile_95() const {
    if (times_to_block.empty()) return 0;
    auto sorted = times_to_block;
    std::ranges::sort(sorted);
    return sorted[(sorted.size() * 95 + 99) / 100 - 1];
}

const std::vector<Attack>& attacks() {
    using enum Behaviour;
    static const std::vector<Attack> all{
        {"offers", {offers}, 8, 4},
        {"slow_file", {slow_file}, 1, 1},
        {"false_entries", {false_entries}, 16, 8},
        {"votes", {votes}, 8, 1, 10, true},
        {"questions", {questions}, 16, 8, 10, true},
        {"handshakes", {handshakes}, 120, 50, 200},
        {"useless_connections", {idle}, 120, 10},
        {"withheld_data", {withheld_data}, 32, 8},
        {"false_blocks", {false_blocks}, 32, 32, 50},
        {"oversized_blocks", {oversized_blocks}, 4, 4, 2},
        {"low_work", {low_work}, 16, 4},
        {"many_addresses", {handshakes, idle, withheld_data}, 120, 1'000, 200},
        {"mixed",
         {offers, false_entries, votes, questions, handshakes, idle, withheld_data, false_blocks,
          oversized_blocks, low_work},
         50,
         50},
    };
    return all;
}

const Attack& attack_of(std::uint64_t seed) { return attacks()[(seed - 1) % attacks().size()]; }

GenesisOptions attack_genesis_options() {
    GenesisOptions options;
    options.witnesses_vote = true;
    options.params.interval_seconds = 1;
    options.params.block_bytes_max = 1 << 20;
    return options;
}

AttackResult run_attack(const Attack* attack, const Participants& participants,
                        const Genesis& genesis, std::uint64_t seed) {
    return AttackRun{attack, participants, genesis, seed}.run();
}

}  // namespace sim
