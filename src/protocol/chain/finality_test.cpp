// SPDX-License-Identifier: Apache-2.0
#include "chain/finality.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "ledger/members.hpp"

namespace chain {

using base::Fault;
using base::Height;
using base::Json;

namespace {

base::WalletId id_of(TestNetwork& net, const std::string& who) { return {net.key(who).id().hash}; }

const ValidBlock& at(TestNetwork& net, std::int64_t height) {
    return *net.chain->tip()->ancestor({height});
}

void mine_to(TestNetwork& net, std::int64_t height) {
    while (net.chain->tip()->height().value < height) ASSERT_TRUE(net.mine({}).has_value());
}

/// Mines up to the next checkpoint, and then a block with votes for it.
void vote_on(TestNetwork& net, const std::vector<std::string>& voters) {
    const auto interval = net.chain->tip()->params().checkpoint_interval;
    const auto height = (net.chain->tip()->height().value / interval + 1) * interval;
    mine_to(net, height);
    std::vector<std::string> votes;
    for (const auto& who : voters) votes.push_back(net.vote(who, at(net, height)));
    const auto block = net.mine(votes);
    ASSERT_TRUE(block.has_value());
    ASSERT_EQ((*block)->receipts.size(), voters.size());
}

void set_roles_of(TestNetwork& net, const std::string& who, std::set<std::string> roles) {
    const auto seq = ledger::last_seq(net.chain->tip()->state, id_of(net, "founder")).seq;
    const auto action = net.set_roles(who, std::move(roles));
    ASSERT_EQ((*net.mine({net.tx("founder", seq + 1, {action})}))->receipts.size(), 1U);
}

std::size_t count_witnesses(TestNetwork& net) {
    return net.chain->tip()->finality.witnesses.size();
}

}  // namespace

TEST(Finality, no_votes_are_not_two_thirds_of_no_voters) {
    EXPECT_FALSE(ledger::two_thirds(0, 0));
    EXPECT_TRUE(ledger::two_thirds(1, 1));
    EXPECT_FALSE(ledger::two_thirds(1, 2));
    EXPECT_TRUE(ledger::two_thirds(2, 3));
    EXPECT_FALSE(ledger::two_thirds(2, 4));
    EXPECT_TRUE(ledger::two_thirds(3, 4));
}

TEST(Finality, votes_justify_a_checkpoint_and_those_for_the_next_one_make_it_final) {
    TestNetwork net;
    vote_on(net, {"founder"});
    EXPECT_EQ(net.chain->tip()->finality.justified, Height{4});
    EXPECT_EQ(net.chain->tip()->finality.final, Height{0});
    const auto& receipt = net.chain->tip()->receipts.at(0);
    EXPECT_EQ(ledger::receipt_line(receipt),
              "{\"events\":[],\"gas\":0,\"id\":\"" + receipt.id.hex() + "\",\"status\":0}");
    EXPECT_TRUE(net.chain->tip()->state.get({"finality", "4"}).has_value());
    vote_on(net, {"founder"});
    EXPECT_EQ(net.chain->tip()->finality.justified, Height{8});
    EXPECT_EQ(net.chain->tip()->finality.final, Height{4});
    EXPECT_EQ(net.chain->final()->height(), Height{4});
    EXPECT_FALSE(net.chain->tip()->state.get({"finality", "4"}).has_value());
}

TEST(Finality, a_checkpoint_is_not_final_if_the_next_one_has_no_votes) {
    TestNetwork net;
    vote_on(net, {"founder"});
    mine_to(net, 11);
    vote_on(net, {"founder"});
    EXPECT_EQ(net.chain->tip()->finality.justified, Height{12});
    EXPECT_EQ(net.chain->tip()->finality.final, Height{0});
    vote_on(net, {"founder"});
    EXPECT_EQ(net.chain->tip()->finality.final, Height{12});
}

TEST(Finality, refuses_an_invalid_vote_by_its_rule) {
    TestNetwork net;
    vote_on(net, {"founder"});
    mine_to(net, 9);
    const auto fault = [&](const std::string& token) { return net.entry_fault(token); };
    const auto source = source_of(at(net, 8));
    EXPECT_EQ(source.height, Height{4});
    const auto target = [&](std::int64_t height) {
        return ledger::Checkpoint{{height}, at(net, height).id()};
    };
    EXPECT_EQ(fault(net.vote("founder", source, target(9))), Fault::vote_target);
    EXPECT_EQ(fault(net.vote("founder", source, {{8}, at(net, 7).id()})), Fault::vote_target);
    EXPECT_EQ(fault(net.vote("founder", source, {{12}, at(net, 8).id()})), Fault::vote_target);
    EXPECT_EQ(fault(net.vote("founder", target(0), target(8))), Fault::vote_source);
    EXPECT_EQ(
        fault(testnet::sign_vote(net.signer("founder"), net.network(), source, target(8), {})),
        Fault::vote_finality);
    EXPECT_EQ(fault(net.vote("bob", at(net, 8))), Fault::not_a_witness);
    EXPECT_EQ(fault(net.vote("carol", at(net, 8))), Fault::not_a_witness);
    EXPECT_EQ(fault(net.vote("founder", target(8), target(4))), Fault::payload_value);
    EXPECT_EQ(fault(net.vote("founder", at(net, 4))), Fault::vote_twice);
    const auto other_network = jose::sign_token(net.signer("founder"), jose::Typ::vote,
                                                ledger::vote_payload({}, source, target(8), {}));
    EXPECT_EQ(fault(other_network), Fault::wrong_network);
    auto forged = net.vote("founder", at(net, 8));
    forged[forged.size() - 20] = forged[forged.size() - 20] == 'A' ? 'B' : 'A';
    EXPECT_EQ(fault(forged), Fault::bad_signature);
    mine_to(net, 12);
    ASSERT_TRUE(net.mine({net.vote("founder", at(net, 8))}).has_value());
    EXPECT_EQ(net.chain->tip()->finality.final, Height{4});
    EXPECT_EQ(fault(net.vote("founder", at(net, 4))), Fault::vote_target);
}

TEST(Finality, adds_one_witness_after_its_vote_and_the_next_when_this_is_final) {
    TestNetwork net;
    set_roles_of(net, "alice", {"miner", "witness"});
    set_roles_of(net, "bob", {"witness"});
    vote_on(net, {"founder", "alice", "bob"});
    EXPECT_EQ(count_witnesses(net), 2U);  // the lower id of the two
    EXPECT_EQ(net.chain->tip()->finality.candidates.size(), 1U);
    EXPECT_EQ(net.chain->tip()->finality.voters.size(), 1U);
    vote_on(net, {"founder"});
    EXPECT_EQ(count_witnesses(net), 2U);
    vote_on(net, {"founder"});  // the change of the list is final, so the other one follows
    EXPECT_EQ(count_witnesses(net), 3U);
    vote_on(net, {"founder"});
    EXPECT_EQ(net.chain->tip()->finality.voters.size(), 2U);
    EXPECT_EQ(net.chain->tip()->finality.final, Height{12});
    vote_on(net, {"founder"});  // one vote of two voters does not suffice
    EXPECT_EQ(net.chain->tip()->finality.final, Height{12});
}

TEST(Finality, blocks_become_final_although_a_new_witness_never_votes) {
    TestNetwork net;
    set_roles_of(net, "alice", {"witness"});
    for (int i = 0; i < 6; ++i) vote_on(net, {"founder"});
    EXPECT_EQ(count_witnesses(net), 1U);
    EXPECT_EQ(net.chain->tip()->finality.final, Height{20});
}

TEST(Finality, removes_a_lost_witness_after_finality_timeout_blocks) {
    ledger::Params params;
    params.finality_timeout_blocks = 100;
    TestNetwork net{params};
    set_roles_of(net, "alice", {"witness"});
    for (int i = 0; i < 5; ++i) vote_on(net, {"founder", "alice"});
    EXPECT_EQ(net.chain->tip()->finality.voters.size(), 2U);
    const auto final = net.chain->final()->height().value;
    set_roles_of(net, "alice", {});  // from now on, alice does not vote
    vote_on(net, {"founder"});
    vote_on(net, {"founder"});
    EXPECT_EQ(net.chain->final()->height().value, final);
    mine_to(net, final + 100);
    vote_on(net, {"founder"});
    EXPECT_EQ(count_witnesses(net), 1U);
    EXPECT_EQ(net.chain->tip()->finality.voters.size(), 1U);
    EXPECT_EQ(net.chain->tip()->finality.restarts, 1);
    vote_on(net, {"founder"});
    EXPECT_GT(net.chain->final()->height().value, final + 100);
}

// Threat: equivocation
TEST(Finality, two_conflicting_votes_cost_a_witness_its_role) {
    TestNetwork net;
    set_roles_of(net, "alice", {"miner", "witness"});
    vote_on(net, {"founder"});
    const auto fork = net.chain->tip();
    mine_to(net, 9);  // longer than the other branch
    const auto other = net.add(net.block_on(fork, {}, "alice", 2));
    ASSERT_TRUE(other.has_value());
    auto conflicting = *other;
    while (conflicting->height().value < 8)
        conflicting = *net.add(net.block_on(conflicting, {}, "alice", 3));
    const auto one = net.vote("alice", at(net, 8));
    const auto two = net.vote("alice", *conflicting);
    const auto action = [](const std::string& a, const std::string& b) {
        return Json::object({{"action", "evidence"}, {"votes", Json::Array{a, b}}});
    };
    const auto fault = [&](const std::string& a, const std::string& b) {
        return net.entry_fault(net.tx("bob", 1, {action(a, b)}));
    };
    EXPECT_EQ(fault(one, one), Fault::bad_evidence);
    EXPECT_EQ(fault(one, net.vote("founder", *conflicting)), Fault::bad_evidence);
    EXPECT_EQ(fault(one, net.vote("alice", at(net, 4))), Fault::bad_evidence);
    ASSERT_TRUE(net.chain->add_vote(*ledger::parse_vote(one), net.cache).has_value());
    ASSERT_TRUE(net.chain->add_vote(*ledger::parse_vote(two), net.cache).has_value());
    ASSERT_EQ(net.chain->equivocations().size(), 1U);
    const auto block = net.mine({net.tx("bob", 1, {action(one, two)})});
    ASSERT_EQ((*block)->receipts.size(), 1U);
    EXPECT_FALSE(ledger::find_wallet((*block)->state, id_of(net, "alice"))->has_role("witness"));
    EXPECT_TRUE(ledger::find_wallet((*block)->state, id_of(net, "alice"))->has_role("miner"));
    EXPECT_EQ(net.entry_fault(net.tx("bob", 2, {action(one, two)})), Fault::bad_evidence);
}

TEST(Finality, votes_of_a_replaced_key_still_prove_equivocation) {
    TestNetwork net;
    set_roles_of(net, "alice", {"witness"});
    for (int i = 0; i < 3; ++i) vote_on(net, {"founder", "alice"});
    ASSERT_EQ(count_witnesses(net), 2U);
    const ledger::Checkpoint zero{{0}, net.network()};
    const auto one = net.vote("alice", zero, {{4}, at(net, 4).id()});
    const auto two = net.vote("alice", zero, {{4}, at(net, 3).id()});
    auto set_key = net.set_key("alice", "carol");
    ASSERT_EQ((*net.mine({net.tx("alice", 1, {std::move(set_key)})}))->receipts.size(), 1U);
    const auto block = net.mine({net.tx(
        "bob", 1, {Json::object({{"action", "evidence"}, {"votes", Json::Array{one, two}}})})});
    ASSERT_EQ((*block)->receipts.size(), 1U);
    EXPECT_EQ(ledger::wallets_with_role((*block)->state, "witness").size(), 1U);
}

TEST(Finality, a_stolen_key_that_can_no_longer_vote_cannot_remove_its_witness) {
    TestNetwork net;
    set_roles_of(net, "alice", {"witness"});
    const ledger::Checkpoint zero{{0}, net.network()};
    auto set_key = net.set_key("alice", "carol");
    ASSERT_TRUE(net.mine({net.tx("alice", 1, {std::move(set_key)})}).has_value());
    const auto one = net.vote("alice", zero, {{4}, at(net, 4).id()});
    const auto two = net.vote("alice", zero, {{4}, at(net, 3).id()});
    const auto evidence = Json::object({{"action", "evidence"}, {"votes", Json::Array{one, two}}});
    EXPECT_EQ(net.entry_fault(net.tx("bob", 1, {evidence})), Fault::bad_evidence);
}

namespace {

/// Replaces the key of the wallet `who`.
void replace_key(TestNetwork& net, const std::string& who, const std::string& key) {
    const auto seq = ledger::last_seq(net.chain->tip()->state, id_of(net, who)).seq;
    const auto action = net.set_key(who, key);
    ASSERT_EQ((*net.mine({net.tx(who, seq + 1, {action})}))->receipts.size(), 1U);
}

/// Mines up to the next checkpoint, and a block with the votes that these keys can sign for it.
void vote_if_possible(TestNetwork& net, const std::string& miner,
                      const std::vector<std::string>& keys) {
    const auto checkpoint = net.chain->tip()->height().value / 4 * 4 + 4;
    while (net.chain->tip()->height().value < checkpoint)
        ASSERT_TRUE(net.mine({}, miner).has_value());
    std::vector<std::string> votes;
    for (const auto& key : keys) votes.push_back(net.vote(key, *net.chain->tip()));
    ASSERT_TRUE(net.mine(votes, miner).has_value());  // leaves out invalid votes
}

}  // namespace

TEST(Finality, a_new_key_of_a_witness_replaces_the_old_one_in_two_changes) {
    TestNetwork net;
    set_roles_of(net, "alice", {"witness"});
    for (int i = 0; i < 4; ++i) vote_on(net, {"founder", "alice"});
    ASSERT_EQ(net.chain->tip()->finality.voters.size(), 2U);
    replace_key(net, "alice", "carol");
    const auto changed = net.chain->tip()->finality;
    EXPECT_EQ(changed.witnesses, std::vector{net.key("founder").id()});
    EXPECT_EQ(changed.voters.size(), 2U) << "the old key still votes";
    for (int i = 0; i < 5; ++i) vote_if_possible(net, "founder", {"founder", "alice", "carol"});
    const auto& after = net.chain->tip()->finality;
    EXPECT_EQ(after.witnesses.size(), 2U);
    EXPECT_TRUE(std::ranges::binary_search(after.witnesses, net.key("carol").id()));
}

TEST(Finality, the_only_witness_can_replace_its_key) {
    TestNetwork net;
    replace_key(net, "founder", "carol");
    EXPECT_EQ(net.chain->tip()->finality.witnesses, std::vector{net.key("founder").id()});
    for (int i = 0; i < 6; ++i) vote_if_possible(net, "carol", {"founder", "carol"});
    const auto& after = net.chain->tip()->finality;
    EXPECT_EQ(after.witnesses, std::vector{net.key("carol").id()});
    EXPECT_EQ(after.voters, std::vector{net.key("carol").id()});
    EXPECT_GT(after.final, Height{16});
}

// Threat: rewritten-history
TEST(Chain, prefers_a_justified_checkpoint_to_more_work) {
    TestNetwork net;
    const auto fork = net.chain->tip();
    auto voted = *net.add(net.block_on(fork, {}, "founder", 50));
    while (voted->height().value < 4) voted = *net.add(net.block_on(voted, {}, "founder", 50));
    auto heavy = fork;
    while (heavy->height().value < 9) heavy = *net.add(net.block_on(heavy, {}, "alice"));
    EXPECT_EQ(net.chain->tip(), heavy);
    const auto vote = *ledger::parse_vote(net.vote("founder", *voted));
    EXPECT_EQ(*net.chain->add_vote(vote, net.cache), true);
    EXPECT_EQ(net.chain->tip(), voted);
    EXPECT_EQ(net.chain->justified(), voted);
    EXPECT_EQ(*net.chain->add_vote(vote, net.cache), false);
    EXPECT_EQ(net.chain->votes_for_next_block(*voted), std::vector{vote.token});
    EXPECT_TRUE(net.chain->votes_for_next_block(*heavy).empty());
    // The result is the same if the blocks arrive in another order and the vote is in a block.
    Chain other{net.chain->genesis()};
    std::vector<Block> blocks;
    const auto block_with_vote = net.block_on(voted, {vote.token}, "founder");
    for (const ValidBlock* added = voted.get(); added->height().value > 0;
         added = added->parent.get())
        blocks.insert(blocks.begin(), added->content);
    blocks.push_back(block_with_vote);
    std::vector<Block> rest;
    for (const ValidBlock* added = heavy.get(); added != fork.get(); added = added->parent.get())
        rest.insert(rest.begin(), added->content);
    blocks.insert(blocks.end(), rest.begin(), rest.end());
    for (const auto& block : blocks) ASSERT_TRUE(other.add(block, net.now, net.cache).has_value());
    EXPECT_EQ(other.tip()->id(), block_with_vote.token.id);
    EXPECT_EQ(other.justified()->id(), voted->id());
}

// Threat: rewritten-history
TEST(Chain, refuses_blocks_and_votes_below_the_final_block) {
    TestNetwork net;
    const auto early = net.chain->tip();
    vote_on(net, {"founder"});
    vote_on(net, {"founder"});
    EXPECT_EQ(net.chain->leaves().size(), 1U);
    EXPECT_EQ(net.add(net.block_on(early, {}, "alice", 7)).fault(), Fault::below_final);
    EXPECT_EQ(net.chain->add_vote(*ledger::parse_vote(net.vote("founder", at(net, 4))), net.cache)
                  .fault(),
              Fault::vote_target);
}

TEST(Chain, refuses_another_block_at_the_height_of_the_pinned_one) {
    TestNetwork net;
    const auto parent = net.chain->tip();
    const auto one = net.block_on(parent, {}, "founder");
    const auto two = net.block_on(parent, {}, "alice", 2);
    Chain pinned{net.chain->genesis(), ledger::Checkpoint{{3}, two.token.id}};
    for (std::int64_t height = 1; height <= 2; ++height)
        ASSERT_TRUE(pinned.add(at(net, height).content, net.now, net.cache).has_value());
    EXPECT_EQ(pinned.add(one, net.now, net.cache).fault(), Fault::below_final);
    EXPECT_TRUE(pinned.add(two, net.now, net.cache).has_value());
}

}  // namespace chain
