// SPDX-License-Identifier: Apache-2.0
// Chains in which the list of witnesses changes, and votes that depend on it.
#include <algorithm>

#include "network.hpp"
#include "token_vectors.hpp"

namespace vectors {

namespace {

using Keys = std::vector<base::KeyId>;

/// Returns the ids of the keys in the order of the lists in finality/now.
Keys keys(const std::vector<std::string>& names) {
    Keys ids;
    for (const auto& name : names) ids.push_back(key(name).id());
    std::ranges::sort(ids);
    return ids;
}

bool contains(const Keys& sorted, const std::string& name) {
    return std::ranges::binary_search(sorted, key(name).id());
}

void add_coming_and_going(VectorFiles& out) {
    ledger::Params params;
    params.checkpoint_interval = 2;
    Network net{params};
    net.mine({net.tx("founder", {net.admit("alice", {"witness"}), net.admit("bob", {"witness"}),
                                 net.admit("carol", {"miner", "witness"})})});
    net.vote_on({"founder", "alice", "bob"});
    net.vote_on({"founder"});
    net.vote_on({"founder", "carol"});
    net.vote_on({"founder", "alice", "bob"});
    net.vote_on({"founder", "alice", "bob"});
    net.vote_on({"founder", "alice", "bob"});
    net.vote_on({"founder", "alice", "bob"});
    net.vote_on({"founder", "alice", "carol"});  // three of four
    net.mine_to(18);
    // Votes for two checkpoints in one block.  The newer one is justified, but its source is not
    // final.
    net.mine({net.vote("bob", 16), net.vote("alice", 18)}, "carol");
    net.vote_on({"founder", "alice", "carol"});
    net.mine({net.tx("founder", {set_roles("bob", {}, {"witness"})})});
    net.vote_on({"founder", "alice", "carol"});
    net.mine({net.tx("founder", {wallet_action("revoke_wallet", "alice")})});
    for (int i = 0; i < 4; ++i) {
        // Bob has lost the role, but votes as long as his key is among the voters.
        net.mine_to((net.height() / 2 + 1) * 2);
        std::vector<std::string> votes{net.vote("founder", net.height()),
                                       net.vote("carol", net.height())};
        if (contains(chain::voters_of(*net.tip()), "bob"))
            votes.push_back(net.vote("bob", net.height()));
        net.mine(votes);
    }
    std::size_t most = 0;
    for (std::int64_t height = 0; height <= net.height(); ++height)
        most = std::max(most, net.at(height).finality.witnesses.size());
    out.require(most == 4 && net.tip()->finality.witnesses == keys({"founder", "carol"}),
                "the list had four witnesses, and two left");
    out.require(net.tip()->finality.final.value > 24, "final blocks with several witnesses");
    add_valid_chain(out, "witnesses come and go", net);
}

/// Mines up to the next checkpoint, and then a block with the votes of those keys that may vote.
void vote_if_possible(Network& net, const std::vector<std::string>& names) {
    const auto interval = net.tip()->params().checkpoint_interval;
    net.mine_to((net.height() / interval + 1) * interval);
    std::vector<std::string> votes;
    for (const auto& name : names) {
        const auto owner = ledger::find_voting_key(net.tip()->state, key(name).id(), cache());
        if (owner && (owner->has_role || contains(chain::voters_of(*net.tip()), name)))
            votes.push_back(net.vote(name, net.height()));
    }
    net.mine(votes);
}

/// Alice replaces her key with that of carol.
void add_replaced_key(VectorFiles& out) {
    ledger::Params params;
    params.checkpoint_interval = 2;
    Network net{params};
    net.mine({net.tx("founder", {net.admit("alice", {"witness"}), net.admit("bob", {})})});
    while (net.tip()->finality.voters.size() < 2) net.vote_on({"founder", "alice"});
    net.mine({net.tx("alice", {set_key(net, "alice", "carol")})});
    out.require(net.tip()->finality.witnesses == keys({"founder"}) &&
                    net.tip()->finality.voters == keys({"founder", "alice"}),
                "the old key leaves the list, but is among the voters");
    // Votes of the old key count while it is among the voters, and prove equivocation.
    const auto checkpoint = (net.height() / 2 + 1) * 2;
    net.mine_to(checkpoint);
    auto caught = net;
    const auto by_alice = net.vote("alice", checkpoint);
    const auto other = net.vote("alice", net.checkpoint(0), {{checkpoint}, net.at(1).id()});
    caught.mine({by_alice, caught.tx("bob", {evidence(by_alice, other)})});
    out.require(ledger::find_wallet(caught.tip()->state, {key("alice").id().hash})->roles.empty(),
                "evidence against a replaced key that still votes");
    add_valid_chain(out, "evidence against a replaced key that is among the voters", caught);
    for (int i = 0; i < 6; ++i) vote_if_possible(net, {"founder", "alice", "carol"});
    out.require(net.tip()->finality.voters == keys({"founder", "carol"}),
                "the new key takes the place of the old one");
    add_valid_chain(out, "a witness replaces its key", net);
    net.mine_to((net.height() / 2 + 1) * 2);
    add_refused_entry(out, "vote of a replaced key that is no longer among the voters", "6.03", net,
                      net.vote("alice", net.height()));
    const auto late = [&](std::int64_t height) {
        return net.vote("alice", net.checkpoint(0), {{2}, net.at(height).id()});
    };
    add_refused_entry(out, "evidence against a replaced key that can no longer vote", "5.17", net,
                      net.try_tx("bob", {evidence(late(2), late(3))}));
}

void add_only_witness(VectorFiles& out) {
    ledger::Params params;
    params.checkpoint_interval = 1;
    Network net{params};
    net.mine();
    net.mine({net.tx("founder", {set_key(net, "founder", "alice")})});
    out.require(net.tip()->finality.witnesses == keys({"founder"}),
                "the only witness stays in the list");
    std::size_t most = 0;
    for (int i = 0; i < 8; ++i) {
        std::vector<std::string> votes;
        for (const char* name : {"founder", "alice"})
            if (ledger::find_voting_key(net.tip()->state, key(name).id(), cache())->has_role ||
                contains(net.tip()->finality.voters, name))
                votes.push_back(net.vote(name, net.height()));
        net.mine(votes, "alice");
        most = std::max(most, net.tip()->finality.witnesses.size());
    }
    out.require(most == 2 && net.tip()->finality.voters == keys({"alice"}),
                "the new key enters before the old one leaves");
    add_valid_chain(out, "the only witness replaces its key", net);
}

void add_first_witnesses(VectorFiles& out) {
    ledger::Params params;
    params.checkpoint_interval = 1;
    const Network empty{params, kStart, {key("alice").id(), key("bob").id()}};
    auto net = empty;
    net.mine();
    add_refused_entry(out, "vote of a first witness whose wallet is not registered yet", "6.03",
                      net, net.vote("alice", 1));
    const auto admitted = [&](std::vector<std::string> names) {
        auto with = net;
        std::vector<Json> actions;
        for (const auto& name : names) actions.push_back(with.admit(name, {"witness"}));
        with.mine({with.tx("founder", actions)});
        return with;
    };
    auto three = admitted({"alice", "bob"});
    three.mine({three.vote("founder", 2)});
    out.require(three.tip()->finality.justified.value == 0, "one vote of three does not suffice");
    three.mine({three.vote("alice", 2)});
    out.require(three.tip()->finality.justified.value == 2, "two votes of three suffice");
    three.mine({three.vote("alice", 4), three.vote("bob", 4)});
    three.mine({three.vote("founder", 5), three.vote("bob", 5)});
    out.require(three.tip()->finality.final.value == 4, "two of three witnesses make blocks final");
    add_valid_chain(out, "three first witnesses", three);
    // A first witness without the role in block 2 leaves the list, but not the voters.
    auto two = admitted({"alice"});
    out.require(two.tip()->finality.witnesses == keys({"alice", "founder"}) &&
                    two.tip()->finality.voters.size() == 3,
                "a first witness without a wallet leaves the list");
    for (int i = 0; i < 4; ++i)
        two.mine({two.vote("founder", two.height()), two.vote("alice", two.height())});
    out.require(two.tip()->finality.voters.size() == 2, "two voters remain");
    add_valid_chain(out, "a first witness that block 2 does not register", two);

    Keys most;
    for (std::size_t i = 0; i < 63; ++i) most.push_back({base::sha256(std::to_string(i))});
    add_valid_chain(out, "64 first witnesses", Network{{}, kStart, most});
}

/// The timeout of 100 blocks is raised to 102 from block 101 on.  So the list of witnesses becomes
/// the list of voters with block 103.
void add_finality_timeout(VectorFiles& out) {
    ledger::Params params;
    params.checkpoint_interval = 1;
    params.finality_timeout_blocks = 100;
    Network net{params};
    net.mine({net.tx("founder", {net.admit("alice", {"witness"}), net.admit("bob", {"witness"})})});
    net.mine();
    net.mine({net.vote("alice", 2), net.vote("bob", 2)});
    out.require(net.tip()->finality.witnesses.size() == 2 &&
                    net.tip()->finality.candidates.size() == 1,
                "one of two candidates enters the list");
    net.mine({net.tx("founder", {set_params(json(R"({"finality_timeout_blocks":102})"), 97)})});
    net.mine_to(102);
    out.require(net.tip()->finality.restarts == 0, "the new timeout applies to block 101");
    net.mine();
    out.require(net.tip()->finality.restarts == 1 && net.tip()->finality.voters.size() == 3,
                "after 103 blocks, the candidates are voters");
    net.mine({net.vote("founder", 102), net.vote("alice", 103)});
    out.require(net.tip()->finality.justified.value == 102,
                "a checkpoint keeps the voters of its own state");
    add_valid_chain(out, "finality times out", net);
}

}  // namespace

void add_witnesses(VectorFiles& out) {
    add_coming_and_going(out);
    add_replaced_key(out);
    add_only_witness(out);
    add_first_witnesses(out);
    add_finality_timeout(out);
}

}  // namespace vectors
