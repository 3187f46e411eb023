// SPDX-License-Identifier: Apache-2.0
#include "sim/network.hpp"

#include <algorithm>

namespace sim {

namespace {

constexpr std::int64_t kSilenceMax = 10 * kSeconds;        // then a node closes the connection
constexpr std::int64_t kFollowUpTime = 5 * kMilliseconds;  // for a signature and a sync
constexpr std::int64_t kDuplicateOneIn = 100;
constexpr std::int64_t kTotalHashRate = 1'000;  // of all nodes, if no scenario changes it

}  // namespace

SimNetwork::SimNetwork(const Participants& participants, const Genesis& genesis,
                       const GenesisOptions& options, std::uint64_t seed)
    : participants_{participants},
      genesis_{genesis},
      first_difficulty_{options.difficulty},
      random_{seed} {
    net_.set_delivery([this](const auto& from, const auto& to) {
        if (is_stranger(from) || is_stranger(to)) return std::vector{kMilliseconds};
        return draw_delays(std::stoul(from), std::stoul(to));
    });
}

void SimNetwork::schedule(std::int64_t delay, Action action) {
    scheduled_.emplace(std::pair{net_.now() + delay, next_action_++}, std::move(action));
}

bool SimNetwork::run_until(std::int64_t end, const std::function<bool()>& done) {
    while (!done || !done()) {
        const auto message = net_.next_due();
        const auto scheduled = scheduled_.empty() ? end + 1 : scheduled_.begin()->first.first;
        const auto next = message ? std::min(*message, scheduled) : scheduled;
        if (next > end) {
            net_.advance_to(end);
            return false;
        }
        net_.advance_to(next);
        if (message && *message <= scheduled) {
            net_.deliver();
            continue;
        }
        const auto action = std::move(scheduled_.extract(scheduled_.begin()).mapped());
        action();
    }
    return true;
}

SimNetwork::NodeIndex SimNetwork::add_node(std::size_t wallet) {
    const NodeIndex index = nodes_.size();
    nodes_.push_back(std::make_unique<Node>(net_, genesis_, *participants_.keys[wallet],
                                            std::to_string(index), ~Random{random_}.next()));
    Node& node = *nodes_.back();
    node.storage.on_fault = [this](std::string text) { checker_.add_fault(std::move(text)); };
    node.on_job = [this, index](std::uint64_t job, std::int64_t difficulty) {
        start_mining(index, job, difficulty);
    };
    node.on_sleep = [this, index](std::int64_t delay) {
        schedule(delay, [this, index] { nodes_[index]->wake_up(); });
    };
    node.on_step = [this, index] {
        checker_.check(nodes_[index]->view());
        if (on_step) on_step(index);
    };
    node.on_vote = [this, index](const std::string& token) {
        if (!may_equivocate_.contains(index)) checker_.check_vote(token);
    };
    groups_.push_back(0);
    hash_rates_.push_back(0);
    for (auto& rate : hash_rates_) rate = kTotalHashRate / static_cast<std::int64_t>(nodes_.size());
    schedule(random_.between(0, kSeconds), [this, index] { tick(index); });
    return index;
}

void SimNetwork::start(NodeIndex index, std::int64_t connect_within) {
    nodes_[index]->start();
    for (NodeIndex other = 0; other < nodes_.size(); ++other)
        if (other != index)
            schedule(random_.between(0, connect_within),
                     [this, index, other] { connect(index, other); });
}

void SimNetwork::set_hash_rate(NodeIndex index, std::int64_t rate) { hash_rates_[index] = rate; }

void SimNetwork::tick(NodeIndex index) {
    nodes_[index]->tick();
    schedule(kSeconds, [this, index] { tick(index); });
}

std::int64_t SimNetwork::quarters_for_nonce(NodeIndex index, std::int64_t difficulty) const {
    const auto interval = genesis_.genesis->params().interval_seconds;
    return std::max<std::int64_t>(1, 4 * interval * kTotalHashRate * difficulty /
                                         (first_difficulty_ * hash_rates_[index]));
}

/// Draws the time at which the node finds the nonce.  It has a chance every quarter of a second.
void SimNetwork::start_mining(NodeIndex index, std::uint64_t job, std::int64_t difficulty) {
    const auto finish = [this, index, job] { nodes_[index]->finish_job(job); };
    if (difficulty == 0) return schedule(kFollowUpTime, finish);
    if (hash_rates_[index] == 0 || is_impatient(index)) return;
    schedule(random_.attempts_for_one_in(quarters_for_nonce(index, difficulty)) * kSeconds / 4,
             finish);
}

bool SimNetwork::is_impatient(NodeIndex index) const {
    return impatient_.contains(index) && nodes_[index]->up() &&
           chain::has_follow_ups(nodes_[index]->view().tip->rules);
}

void SimNetwork::make_impatient(NodeIndex index) {
    impatient_.insert(index);
    schedule(kSeconds / 4, [this, index] {
        make_impatient(index);
        auto& node = *nodes_[index];
        if (is_impatient(index) &&
            random_.one_in(quarters_for_nonce(index, node.view().tip->header().difficulty)))
            node.finish_draft(node.draft_full_block());
    });
}

std::vector<std::int64_t> SimNetwork::draw_delays(NodeIndex from, NodeIndex to) {
    ++messages;
    if (is_reliable_ && groups_[from] == groups_[to]) {
        auto& arrival = last_arrivals_[{from, to}];
        arrival = std::max(arrival, now() + random_.between(5, delay_max_));
        return {arrival - now()};
    }
    if (groups_[from] != groups_[to] || random_.one_in(loss_one_in_)) {
        ++lost;
        return {};
    }
    std::vector<std::int64_t> delays{random_.between(5, delay_max_)};
    if (random_.one_in(kDuplicateOneIn)) {
        ++duplicated;
        delays.push_back(random_.between(5, 2'000));
    }
    return delays;
}

void SimNetwork::connect(NodeIndex a, NodeIndex b) {
    if (closed_ports_.contains(a) && closed_ports_.contains(b)) return;
    if (nodes_[a]->up() && nodes_[b]->up() && groups_[a] == groups_[b])
        net_.connect(nodes_[a]->swarm(), nodes_[b]->swarm());
}

void SimNetwork::expect_few_idle_blocks() {
    constexpr std::int64_t kIdleBlocksMax = 10;
    run_until(now() + 5 * kMinutes);
    const auto height = [this] { return node(0).view().tip->height().value; };
    const auto before = height();
    if (run_until(now() + 30 * kMinutes, [&] { return height() > before + kIdleBlocksMax; }))
        checker().add_fault("An idle network made more than ten blocks in half an hour.");
}

void SimNetwork::disconnect(NodeIndex a, NodeIndex b) {
    if (nodes_[a]->up() && nodes_[b]->up()) net_.disconnect(nodes_[a]->swarm(), nodes_[b]->swarm());
}

void SimNetwork::split(std::vector<int> groups) {
    groups_ = std::move(groups);
    schedule(kSilenceMax, [this] { disconnect_groups(); });
}

void SimNetwork::disconnect_groups() {
    for (NodeIndex a = 0; a < nodes_.size(); ++a)
        for (NodeIndex b = a + 1; b < nodes_.size(); ++b)
            if (groups_[a] != groups_[b]) disconnect(a, b);
}

void SimNetwork::move_to_other_group(NodeIndex index) {
    const auto other =
        std::ranges::find_if(groups_, [&](const int group) { return group != groups_[index]; });
    if (other != groups_.end()) groups_[index] = *other;
}

void SimNetwork::heal(std::int64_t connect_within) {
    regroup(std::vector<int>(nodes_.size(), 0), connect_within);
}

void SimNetwork::regroup(std::vector<int> groups, std::int64_t connect_within) {
    groups_ = std::move(groups);
    disconnect_groups();
    for (NodeIndex a = 0; a < nodes_.size(); ++a)
        for (NodeIndex b = a + 1; b < nodes_.size(); ++b)
            schedule(random_.between(0, connect_within), [this, a, b] { connect(a, b); });
}

}  // namespace sim
