// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/early_votes.hpp"

#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

namespace {

constexpr base::KeyId kAlice{base::Hash{1}};
constexpr base::KeyId kBob{base::Hash{2}};

ledger::Vote vote_for(std::int64_t height, const base::KeyId& witness = kAlice) {
    const auto name = std::to_string(height);
    ledger::Vote vote;
    vote.token = name;
    vote.jws.kid = witness;
    vote.id = {base::sha256(name)};
    vote.target = {{height}, {base::sha256("block " + name)}};
    return vote;
}

}  // namespace

TEST(EarlyVotes, keeps_the_vote_of_a_witness_when_another_sends_too_many) {
    EarlyVotes votes;
    votes.add(vote_for(4, kBob));
    for (std::int64_t height = 1'000; height < 2'000; ++height) votes.add(vote_for(height));
    EXPECT_EQ(votes.take(vote_for(4).target.id), std::vector<std::string>{"4"});
    std::size_t kept = 0;
    for (std::int64_t height = 1'000; height < 2'000; ++height)
        kept += votes.take(vote_for(height).target.id).size();
    EXPECT_EQ(kept, kEarlyVotesMax);
}

TEST(EarlyVotes, removes_votes_for_the_lowest_checkpoints_first) {
    EarlyVotes votes;
    for (std::int64_t height = 9; height > 0; --height) votes.add(vote_for(height));
    EXPECT_FALSE(votes.contains(vote_for(1)));
    EXPECT_TRUE(votes.contains(vote_for(9)));
    EXPECT_FALSE(votes.contains(vote_for(9, kBob)));
    votes.remove_up_to({8});
    EXPECT_FALSE(votes.contains(vote_for(8)));
    EXPECT_TRUE(votes.contains(vote_for(9)));
}

namespace {

/// A node with blocks 0 to 2 and a peer.  Block 4 is a checkpoint that the node does not have yet.
struct NodeBelowCheckpoint {
    NodeBelowCheckpoint() {
        for (int i = 0; i < 2; ++i) EXPECT_TRUE(net.mine({}).has_value());
        nodes.connect_peer(node, peer, weak_hello(net));
    }
    void receive_votes(const std::vector<std::string>& votes) {
        nodes.receive(node, peer, wire::Entries{votes});
    }
    /// A vote for a block that does not exist, without a valid signature.
    std::string forged_vote(const base::KeyId& signer, std::int64_t number) {
        const auto payload =
            ledger::vote_payload(net.network(), {{0}, net.network()},
                                 {{1'000'000}, {base::sha256(std::to_string(number))}}, {});
        return jose::signing_input(jose::Typ::vote, signer, payload) + '.' +
               base::base64url(std::string(256, 'x'));
    }

    TestNetwork net;
    EngineNetwork nodes{net};
    std::size_t node = nodes.add_node();
    wire::PeerId peer{99};
};

}  // namespace

TEST(Engine, counts_a_vote_that_arrived_before_its_block) {
    NodeBelowCheckpoint test;
    test.receive_votes({test.net.vote("founder", *test.net.chain->tip())});
    EXPECT_EQ(test.nodes.view(test.node).justified->height(), base::Height{0});
    test.nodes.restore_blocks(test.node, 3);
    EXPECT_EQ(test.nodes.view(test.node).justified->height(), base::Height{4});
}

// Threat: vote-flood
TEST(Engine, keeps_the_early_vote_of_a_witness_among_thousands_of_forged_ones) {
    NodeBelowCheckpoint test;
    std::vector<std::string> votes;
    for (std::int64_t i = 0; i < 2'000; ++i)
        votes.push_back(test.forged_vote({base::sha256(std::to_string(i))}, i));
    const auto bob = test.net.key("bob").id();  // his wallet is registered, but is not a witness
    for (std::int64_t i = 0; i < 1'100; ++i) votes.push_back(test.forged_vote(bob, i));
    test.receive_votes(votes);
    EXPECT_EQ(test.nodes.node(test.node).last_work().signatures, 0);
    test.receive_votes({test.net.vote("founder", *test.net.chain->tip())});
    test.nodes.restore_blocks(test.node, 3);
    EXPECT_EQ(test.nodes.view(test.node).justified->height(), base::Height{4});
    EXPECT_TRUE(test.nodes.observed.disconnect_reasons.empty())
        << "a later block could make the signers witnesses";
}

TEST(Engine, disconnects_a_peer_that_forges_an_early_vote_of_a_witness) {
    NodeBelowCheckpoint test;
    test.receive_votes({test.forged_vote(test.net.key("founder").id(), 1)});
    EXPECT_EQ(test.nodes.observed.disconnect_reasons, std::vector{Fault::bad_signature});
}

}  // namespace engine
