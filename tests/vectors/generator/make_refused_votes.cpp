// SPDX-License-Identifier: Apache-2.0
#include "network.hpp"
#include "token_vectors.hpp"

namespace vectors {

namespace {

void add_alone(VectorFiles& out) {
    ledger::Params params;
    params.checkpoint_interval = 2;
    Network net{params};
    net.mine({net.tx("founder", {net.admit("alice", {"miner"}), net.admit("bob", {"witness"})})});
    net.mine({net.tx("founder",
                     {net.admit("carol", {"witness"}), wallet_action("revoke_wallet", "bob")})});
    net.mine();
    const auto zero = net.checkpoint(0);
    const auto two = net.checkpoint(2);
    const Network other{params, kStart + 1};
    const auto other_block = base::BlockId{base::sha256("x")};
    const auto valid = net.vote("founder", zero, two);
    const auto other_hash = [&](const char* who, const ledger::Checkpoint& source) {
        return testnet::sign_vote(signer(who), net.id(), source, two, base::sha256("x"));
    };
    struct Case {
        const char* name;
        Rule rule;
        std::string vote;
    };
    for (const auto& [name, rule, vote] : std::vector<Case>{
             {"vote for a block that is no checkpoint", "6.01",
              net.vote("founder", zero, net.checkpoint(3))},
             {"vote for an unknown block", "6.01", net.vote("founder", zero, {{2}, other_block})},
             {"vote for a height above the chain", "6.01",
              net.vote("founder", zero, {{4}, two.id})},
             {"vote with a wrong height of the target", "6.01",
              net.vote("founder", zero, {{1}, two.id})},
             {"vote for another network", "4.02", other.vote("founder", zero, two)},
             {"vote from another block of the source's height", "6.02",
              net.vote("founder", {{0}, other_block}, two)},
             {"vote from another source", "6.02", net.vote("founder", net.checkpoint(1), two)},
             {"vote with another hash of finality/now", "6.06", other_hash("founder", zero)},
             {"vote of an unknown key", "6.03", net.vote("dave", zero, two)},
             {"vote of a wallet without the role", "6.03", net.vote("alice", zero, two)},
             {"vote of a revoked witness", "6.03", net.vote("bob", zero, two)},
             {"vote with a changed signature", "2.09", with_wrong_signature(valid)},
             {"vote with its source above its target", "2.06", net.vote("founder", two, zero)},
             {"order: target before network", "6.01",
              other.vote("founder", zero, {{2}, other_block})},
             {"order: source before the hash of finality/now", "6.02",
              other_hash("founder", {{0}, other_block})},
             {"order: the hash of finality/now before witness", "6.06", other_hash("alice", zero)},
             {"order: witness before signature", "6.03",
              with_wrong_signature(net.vote("alice", zero, two))}})
        add_refused_entry(out, name, rule, net, vote);
    add_refused_block(out, "vote twice in a block", "6.04", net, net.block({valid, valid}), {4, 1});
    const auto payload = chain::vote_payload(net.at(2));
    add_refused_entry(out, "vote with a space in its payload", "2.06", net,
                      sign(jose::Typ::vote, payload + ' '));
    net.mine({valid});
    add_refused_entry(out, "vote that is already in the chain", "6.04", net, valid);
    net.mine({net.vote("founder", 4)});
    add_refused_entry(out, "vote for a final block", "6.01", net, net.vote("carol", zero, two));
    add_refused_block(
        out, "vote for a block that an earlier entry makes final", "6.01", net.back_to(4),
        net.back_to(4).block({net.vote("founder", 4), net.vote("carol", zero, two)}), {5, 1});
}

}  // namespace

void add_refused_votes(VectorFiles& out) { add_alone(out); }

}  // namespace vectors
