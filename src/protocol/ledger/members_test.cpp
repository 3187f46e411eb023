// SPDX-License-Identifier: Apache-2.0
#include "ledger/members.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "ledger/limits.hpp"
#include "ledger/protocol_version.hpp"

namespace ledger {

using namespace chain;  // the test network
using base::Fault;
using base::Json;

namespace {

base::WalletId id_of(TestNetwork& net, const std::string& who) { return {net.key(who).id().hash}; }

Json wallet_action(TestNetwork& net, const char* action, const std::string& who) {
    return Json::object({{"action", action}, {"wallet", base::text(id_of(net, who))}});
}

Json set_roles_of(TestNetwork& net, const std::string& who, std::set<std::string> roles) {
    return net.set_roles(who, std::move(roles));
}

/// Returns the rule that this action breaks if the founder sends it.
Fault founder_fault(TestNetwork& net, Json action) {
    const auto seq = last_seq(net.chain->tip()->state, id_of(net, "founder")).seq;
    return net.entry_fault(net.tx("founder", seq + 1, {std::move(action)}));
}

void mine_founder_action(TestNetwork& net, Json action) {
    const auto seq = last_seq(net.chain->tip()->state, id_of(net, "founder")).seq;
    const auto block = net.mine({net.tx("founder", seq + 1, {std::move(action)})});
    ASSERT_TRUE(block.has_value());
    ASSERT_EQ((*block)->receipts.size(), 1U);
}

}  // namespace

TEST(Members, new_roles_apply_from_the_next_block_on) {
    TestNetwork net;
    const auto bob_mines = [&] { return net.mine({}, "bob").has_value(); };
    EXPECT_FALSE(bob_mines());
    mine_founder_action(net, set_roles_of(net, "bob", {"miner", "registrar"}));
    EXPECT_TRUE(bob_mines());
    mine_founder_action(net, set_roles_of(net, "bob", {}));
    EXPECT_FALSE(bob_mines());
    auto unsorted = set_roles_of(net, "bob", {});
    unsorted.set("give", Json::Array{"miner", "admin"});
    EXPECT_EQ(founder_fault(net, unsorted), Fault::bad_role);
    EXPECT_EQ(founder_fault(net, set_roles_of(net, "carol", {})), Fault::no_such_wallet);
    EXPECT_EQ(net.entry_fault(net.tx("bob", 1, {set_roles_of(net, "bob", {"admin"})})),
              Fault::missing_role);
}

// Threat: revoked-wallet
TEST(Members, a_revoked_wallet_can_neither_send_nor_mine) {
    TestNetwork net;
    ASSERT_TRUE(net.mine({net.tx("bob", 1, {note("by bob")})}, "alice").has_value());
    mine_founder_action(net, wallet_action(net, "revoke_wallet", "alice"));
    mine_founder_action(net, wallet_action(net, "revoke_wallet", "bob"));
    EXPECT_EQ(net.entry_fault(net.tx("bob", 2, {note("x")})), Fault::unknown_wallet);
    const auto tip = net.chain->tip();
    EXPECT_EQ(net.add(net.block_on(tip, {}, "alice")).fault(), Fault::not_a_miner);
    const auto bob = find_wallet(tip->state, id_of(net, "bob"));
    ASSERT_TRUE(bob.has_value());
    EXPECT_EQ(bob->revoked, tip->height().value);
    EXPECT_EQ(last_seq(tip->state, bob->id).seq, 1);
    EXPECT_EQ(founder_fault(net, wallet_action(net, "revoke_wallet", "bob")),
              Fault::no_such_wallet);
    EXPECT_EQ(founder_fault(net, set_roles_of(net, "bob", {})), Fault::no_such_wallet);
    const auto by_bob = jose::sign_token(net.signer("bob"), jose::Typ::function,
                                         base::write_json(TestNetwork::note_payload(9, false)));
    EXPECT_EQ(founder_fault(net, register_function_action(by_bob)), Fault::unknown_key);
}

TEST(Members, refuses_to_remove_the_last_admin_miner_or_witness) {
    TestNetwork net;
    EXPECT_EQ(founder_fault(net, wallet_action(net, "revoke_wallet", "founder")),
              Fault::last_of_role);
    EXPECT_EQ(founder_fault(net, set_roles_of(net, "founder", {"miner", "witness"})),
              Fault::last_of_role);
    EXPECT_EQ(founder_fault(net, set_roles_of(net, "founder", {"admin", "miner"})),
              Fault::last_of_role);
    mine_founder_action(net, wallet_action(net, "revoke_wallet", "alice"));
    EXPECT_EQ(founder_fault(net, set_roles_of(net, "founder", {"admin", "witness"})),
              Fault::last_of_role);
    mine_founder_action(net, set_roles_of(net, "bob", {"miner"}));
    mine_founder_action(net, set_roles_of(net, "founder", {"admin", "witness"}));
    EXPECT_EQ(wallets_with_role(net.chain->tip()->state, "miner"), std::vector{id_of(net, "bob")});
}

TEST(Members, a_restored_wallet_has_its_roles_again) {
    TestNetwork net;
    mine_founder_action(net, wallet_action(net, "revoke_wallet", "alice"));
    EXPECT_FALSE(net.mine({}, "alice").has_value());
    mine_founder_action(net, wallet_action(net, "restore_wallet", "alice"));
    EXPECT_TRUE(net.mine({}, "alice").has_value());
    EXPECT_EQ(founder_fault(net, wallet_action(net, "restore_wallet", "alice")),
              Fault::no_such_wallet);
}

TEST(Members, a_wallet_keeps_its_id_and_seq_when_it_replaces_its_key) {
    TestNetwork net;
    mine_founder_action(net, set_roles_of(net, "bob", {"miner", "witness"}));
    ASSERT_TRUE(net.mine({net.tx("bob", 1, {note("old key")})}).has_value());
    const auto id = id_of(net, "bob");
    // The old key can sign until the end of the block.
    ASSERT_TRUE(net.mine({net.tx("bob", 2, {net.set_key("bob", "carol")}),
                          net.tx("bob", 3, {note("last with the old key")})})
                    .has_value());
    EXPECT_EQ(net.chain->tip()->receipts.size(), 2U);
    EXPECT_EQ(net.entry_fault(net.tx("bob", 4, {note("x")})), Fault::unknown_wallet);
    ASSERT_TRUE(net.mine({net.tx("carol", 4, {note("new key")})}, "carol").has_value());
    const auto& state = net.chain->tip()->state;
    EXPECT_EQ(last_seq(state, id).seq, 4);
    EXPECT_EQ(find_wallet_by_key(state, net.key("carol").id())->id, id);
    EXPECT_EQ(find_wallet_by_key(state, net.key("carol").id())->name, "bob");
    EXPECT_FALSE(find_wallet_by_key(state, net.key("bob").id()).has_value());
    EXPECT_EQ(wallets_with_role(state, "witness").size(), 2U);
    // A key can be registered only once.
    EXPECT_EQ(founder_fault(net, net.set_key("alice", "bob")), Fault::key_used);
    EXPECT_EQ(founder_fault(net, register_wallet_action(net.wallet_token("bob", true), {})),
              Fault::key_used);
    EXPECT_EQ(net.entry_fault(net.tx("carol", 5, {net.set_key("alice", "dave")})),
              Fault::missing_role);
    mine_founder_action(net, net.set_key("alice", "dave"));
    EXPECT_TRUE(net.mine({}, "dave").has_value());
}

TEST(Members, refuses_the_role_witness_for_a_65th_wallet) {
    TestNetwork net;
    Overlay changes{&net.chain->tip()->state};
    Json::Array wallets;
    for (std::size_t i = 0; i < kWitnessesMax; ++i)
        wallets.emplace_back(base::text(base::WalletId{base::sha256(std::to_string(i))}));
    changes.put({"roles", "witness"}, Json::object({{"wallets", std::move(wallets)}}));
    const auto& tip = *net.chain->tip();
    const TxContext context{tip.network, {3}, net.next_time(), tip.params(), tip.state};
    const auto action = set_roles_of(net, "bob", {"witness"});
    EXPECT_EQ(set_roles(action, context, changes, net.cache).fault(), Fault::role_full);
}

namespace {

Json set_params_of(Json changed, std::int64_t after = kNoticeBlocks) {
    return Json::object(
        {{"action", "set_params"}, {"after", after}, {"changes", std::move(changed)}});
}

}  // namespace

TEST(Members, new_parameters_apply_from_the_planned_height_on) {
    TestNetwork net;
    const auto from = net.chain->tip()->height().value + 1 + kNoticeBlocks;
    const auto fault = [&](Json changed, std::int64_t after = kNoticeBlocks) {
        return founder_fault(net, set_params_of(std::move(changed), after));
    };
    const auto lower = Json::object({{"tx_gas_max", 700'000}});
    EXPECT_EQ(fault(lower, kNoticeBlocks - 1), Fault::bad_params);
    EXPECT_EQ(fault(Json::object()), Fault::bad_arguments);
    EXPECT_EQ(fault(Json::object({{"no_such_parameter", 1}})), Fault::bad_params);
    EXPECT_EQ(fault(Json::object({{"checkpoint_interval", 8}})), Fault::bad_params);
    EXPECT_EQ(fault(Json::object({{"cells_max", 1}})), Fault::bad_params);
    EXPECT_EQ(fault(Json::object({{"protocol_version", 0}})), Fault::bad_params);
    EXPECT_EQ(fault(Json::object({{"protocol_version", 3}})), Fault::bad_params);
    mine_founder_action(net, set_params_of(lower));
    while (net.chain->tip()->height().value < from - 1) {
        EXPECT_EQ(net.chain->tip()->params().tx_gas_max,
                  net.chain->tip()->height().value + 1 < from ? 1'000'000 : 700'000);
        ASSERT_TRUE(net.mine({}).has_value());
    }
    EXPECT_EQ(net.chain->tip()->params().tx_gas_max, 700'000);
    ASSERT_TRUE(net.mine({}).has_value());
    EXPECT_FALSE(net.chain->tip()->state.get({"params", "next"}).has_value());
}

TEST(Members, a_second_change_of_parameters_keeps_the_first) {
    TestNetwork net;
    mine_founder_action(net, set_params_of(Json::object({{"tx_gas_max", 700'000}})));
    mine_founder_action(net, set_params_of(Json::object({{"miner_spacing", 2}})));
    const auto from = net.chain->tip()->height().value + kNoticeBlocks;
    while (net.chain->tip()->height().value < from) ASSERT_TRUE(net.mine({}).has_value());
    EXPECT_EQ(net.chain->tip()->params().tx_gas_max, 700'000);
    EXPECT_EQ(net.chain->tip()->params().miner_spacing, 2);
}

TEST(Members, difficulty_min_cannot_be_raised_above_a_sixteenth_of_the_difficulty) {
    Params params;
    params.difficulty_min = 10;
    TestNetwork net{params};
    const auto difficulty = net.chain->tip()->header().difficulty;
    const auto plan = [](std::int64_t value) {
        return set_params_of(Json::object({{"difficulty_min", value}}));
    };
    ASSERT_GT(difficulty / 16, 10);
    EXPECT_EQ(founder_fault(net, plan(difficulty / 16 + 1)), Fault::bad_params);
    mine_founder_action(net, plan(1));
    mine_founder_action(net, plan(difficulty / 16));
}

TEST(Members, refuses_blocks_with_an_unknown_protocol_version) {
    const auto highest = highest_protocol_version();
    TestNetwork net{{}, highest};
    mine_founder_action(net, set_params_of(Json::object({{"protocol_version", highest + 1}})));
    while (net.chain->tip()->rules.version == highest) ASSERT_TRUE(net.mine({}).has_value());
    EXPECT_EQ(net.mine({}).fault(), Fault::unknown_protocol);
    EXPECT_TRUE(may_pass_later(Fault::unknown_protocol));
}

TEST(Members, a_wallet_token_serves_only_the_purpose_for_which_it_was_made) {
    TestNetwork net;
    const base::WalletId bob{net.key("bob").id().hash};
    const auto for_new_wallet = net.wallet_token("carol", true);
    const auto for_alice = *net.set_key("alice", "carol").find("token")->string();
    for (const auto& token : {for_new_wallet, for_alice})
        EXPECT_EQ(net.entry_fault(net.tx("bob", 1, {set_key_action(bob, token)})),
                  Fault::registration_wallet);
    EXPECT_EQ(founder_fault(net, register_wallet_action(for_alice, {})),
              Fault::registration_wallet);
}

}  // namespace ledger
