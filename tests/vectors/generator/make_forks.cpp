// SPDX-License-Identifier: Apache-2.0
#include "network.hpp"

namespace vectors {

namespace {

/// Returns the lines of the blocks above this height.
std::string above(const Network& branch, std::int64_t height) {
    return branch.text().substr(branch.back_to(height).text().size());
}

struct Fork {
    const char* name;
    std::string lines;  // of all branches; each block comes after its parent
    std::vector<std::string> votes = {};
};

/// Adds a vector, and checks that the code chooses this head.
void add_fork(VectorFiles& out, const Fork& fork, const Network& head, std::int64_t final = 0) {
    chain::Chain chain{head.back_to(0).tip()};
    std::string_view rest = fork.lines;
    while (!rest.empty()) {
        auto block = chain::read_next_block(rest);
        if (block && block->token.header.height.value == 0) continue;
        if (!block || !chain.add(std::move(*block), {base::kJsonIntegerMax}, cache()))
            out.report_error(std::string{fork.name} + ": a block is refused");
    }
    for (const auto& token : fork.votes) {
        auto vote = ledger::parse_vote(token);
        if (!vote || !chain.add_vote(std::move(*vote), cache()))
            out.report_error(std::string{fork.name} + ": a vote is refused");
    }
    if (chain.tip()->id() != head.tip()->id() || chain.final()->height().value != final)
        out.report_error(std::string{fork.name} + ": the code chooses another head");
    const auto file = out.chain_file(std::string{"fork "} + fork.name, fork.lines);
    auto vector = Json::object({{"file", file},
                                {"final", final},
                                {"head", head.tip()->id().hex()},
                                {"network", head.id().hex()}});
    if (!fork.votes.empty())
        vector.set("votes", Json(Json::Array(fork.votes.begin(), fork.votes.end())));
    out.add("forks.json", fork.name, kValid, std::move(vector));
}

void add_work(VectorFiles& out) {
    ledger::Params params;
    params.difficulty_min = 1;
    params.half_life_seconds = 10;
    Network net{params};
    net.mine();
    auto two = net;
    two.mine_to(3);
    auto three = net;
    three.mine({}, "founder", 6);
    three.mine_to(4);
    add_fork(out, {"more blocks of equal difficulty", two.text() + above(three, 1)}, three);
    add_fork(out, {"the same, the longer one first", three.text() + above(two, 1)}, three);
    auto slow = net;  // its difficulty falls
    for (int i = 0; i < 3; ++i) slow.mine({}, "founder", 60);
    auto fast = net;
    for (int i = 0; i < 2; ++i) fast.mine({}, "founder", 1);
    add_fork(out, {"more work in fewer blocks", slow.text() + above(fast, 1)}, fast);
    auto one = net;
    one.mine();
    auto other = net;
    other.mine({}, "founder", 6);
    const bool lower = one.tip()->content.token.work_hash < other.tip()->content.token.work_hash;
    add_fork(out, {"equal work, the lower work hash", one.text() + above(other, 1)},
             lower ? one : other);
}

void add_forks_with_votes(VectorFiles& out) {
    ledger::Params params;
    params.checkpoint_interval = 2;
    Network net{params};
    net.mine();
    auto light = net;
    light.mine_to(2);
    auto heavy = net;
    for (int i = 0; i < 4; ++i) heavy.mine({}, "founder", 6);
    const auto waiting = light.vote("founder", 2);
    add_fork(out,
             {"a vote outside of blocks outweighs work", heavy.text() + above(light, 1), {waiting}},
             light);
    auto voted = light;
    voted.mine({waiting});
    add_fork(out, {"a vote in a block outweighs work", heavy.text() + above(voted, 1)}, voted);
    auto sibling = light;
    for (int i = 0; i < 2; ++i) sibling.mine({}, "founder", 6);
    add_fork(out,
             {"a vote in a block counts for another branch",
              heavy.text() + above(voted, 1) + above(sibling, 2)},
             sibling);
    // Both checkpoints have all votes, because the founder cheats.
    const auto higher = heavy.vote("founder", heavy.checkpoint(0), heavy.checkpoint(4));
    add_fork(out, {"the higher checkpoint", light.text() + above(heavy, 1), {waiting, higher}},
             heavy);
    auto longer = voted;
    longer.mine_to(7);
    add_fork(out, {"the higher checkpoint against work", longer.text() + above(heavy, 1), {higher}},
             heavy);
    auto done = voted;
    done.vote_on({"founder"});
    auto early = net;
    for (int i = 0; i < 5; ++i) early.mine({}, "founder", 6);
    add_fork(out, {"a chain without the final block", early.text() + above(done, 1)}, done, 2);
}

/// With two voters, one vote does not suffice.
void add_two_voters(VectorFiles& out) {
    ledger::Params params;
    params.checkpoint_interval = 1;
    Network net{params};
    net.mine({net.tx("founder", {net.admit("alice", {"witness"})})});
    while (net.tip()->finality.voters.size() < 2)
        net.mine({net.vote("founder", net.height()), net.vote("alice", net.height())});
    const auto final = net.tip()->finality.final.value;
    const auto fork = net.height();
    auto light = net;
    light.mine();
    auto heavy = net;
    for (int i = 0; i < 2; ++i) heavy.mine({}, "founder", 6);
    const auto one = light.vote("founder", light.height());
    const auto two = light.vote("alice", light.height());
    const auto lines = heavy.text() + above(light, fork);
    add_fork(out, {"one vote of two", lines, {one}}, heavy, final);
    add_fork(out, {"both votes of two", lines, {two, one}}, light, final);
    const auto mixed = heavy.vote("alice", heavy.height());
    add_fork(out, {"votes for two blocks do not count together", lines, {one, mixed}}, heavy,
             final);
}

/// Version 2: the founder adds follow-up blocks, and alice competes with a full block.
void add_forks_of_leaders(VectorFiles& out) {
    const auto net = led_by_founder(with_checkpoints(1));
    auto leader = net;
    leader.follow_to(6);
    auto rival = net;
    rival.mine({}, "alice");
    const auto both = leader.text() + above(rival, 3);
    const auto vote = leader.vote("founder", 4);
    add_fork(out, {"a full block against three follow-up blocks", both}, rival);
    add_fork(out, {"a justified follow-up block against a full block", both, {vote}}, leader);
    auto later = leader.back_to(4);
    later.mine({}, "alice");
    add_fork(out, {"a full block on a justified follow-up block", both + above(later, 4), {vote}},
             later);
    auto voted = leader.back_to(4);
    voted.follow({vote});
    voted.follow({voted.vote("founder", 5)});
    add_fork(out,
             {"a final follow-up block against full blocks",
              later.text() + above(rival, 3) + above(voted, 4)},
             voted, 4);
    auto other = net;
    other.follow({other.tx("founder", {note("other")})});
    other.follow_to(5);
    add_fork(out, {"more follow-up blocks of the same leader", other.text() + above(leader, 3)},
             leader);
}

}  // namespace

void add_forks(VectorFiles& out) {
    add_work(out);
    add_forks_with_votes(out);
    add_two_voters(out);
    add_forks_of_leaders(out);
}

}  // namespace vectors
