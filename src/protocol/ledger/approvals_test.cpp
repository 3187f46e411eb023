// SPDX-License-Identifier: Apache-2.0
#include "ledger/approvals.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "ledger/members.hpp"

namespace ledger {

using namespace chain;  // the test network
using base::Fault;
using base::Json;

namespace {

constexpr std::int64_t kDay = 24 * 60 * 60;

/// A network with the admins founder, alice and bob.
class Admins : public testing::Test {
  protected:
    Admins() {
        // One change, because the founder alone can no longer appoint a third admin.
        apply("founder", propose({net.set_roles("alice", {"admin", "miner"}),
                                  net.set_roles("bob", {"admin"})}));
    }

    static Json propose(Json::Array actions) {
        return Json::object({{"action", "propose_change"}, {"actions", std::move(actions)}});
    }
    static Json about(const char* action, const std::string& change) {
        return Json::object({{"action", action}, {"change", change}});
    }
    Json on_wallet(const char* action, const std::string& who) {
        return Json::object({{"action", action}, {"wallet", base::text(id(who))}});
    }
    base::WalletId id(const std::string& who) { return {net.key(who).id().hash}; }

    /// The transaction is for a block `after` seconds after the last one.
    std::string transaction(const std::string& who, std::vector<Json> actions,
                            std::int64_t after = 1) {
        const auto seq = last_seq(net.chain->tip()->state, id(who)).seq + 1;
        const auto now = net.chain->tip()->header().iat.seconds + after;
        return net.tx(who, {net.network(), seq, {now}, {now + kDay}, std::move(actions)});
    }
    Fault fault(const std::string& who, Json action) {
        return net.entry_fault(transaction(who, {std::move(action)}));
    }
    /// Returns why a block is invalid in which alice approves the change, and `who` then acts.
    std::optional<Fault> fault_after_approval(const std::string& change, const std::string& who,
                                              Json action) {
        const auto& tip = net.chain->tip();
        const base::Time now{tip->header().iat.seconds + 1};
        const auto seq = last_seq(tip->state, id(who)).seq + (who == "alice" ? 2 : 1);
        const auto done = execute(
            tip, now,
            {transaction("alice", {about("approve_change", change)}),
             net.tx(who, {net.network(), seq, now, {now.seconds + kDay}, {std::move(action)}})},
            OnFault::stop, net.cache);
        return done ? std::nullopt : std::optional{done.fault()};
    }
    /// Mines the action `after` seconds after the last block.  Returns the id of its transaction,
    /// which is the id of a change.
    std::string apply(const std::string& who, Json action, std::int64_t after = 1) {
        const auto token = transaction(who, {std::move(action)}, after);
        net.now.seconds += after;
        const auto block = net.add(net.block_on(net.chain->tip(), {token}, "founder", after));
        EXPECT_TRUE(block.has_value());
        EXPECT_EQ((*block)->receipts.size(), 1U);
        return base::hex(base::sha256(token));
    }
    bool has_role(const std::string& who, const char* role) {
        return find_wallet(net.chain->tip()->state, id(who))->has_role(role);
    }
    bool is_open(const std::string& change) {
        return net.chain->tip()->state.get({"changes", change}).has_value();
    }

    TestNetwork net;
};

Json raise_interval() {
    return Json::object({{"action", "set_params"},
                         {"after", 64},
                         {"changes", Json::object({{"interval_seconds", 9}})}});
}

}  // namespace

// Threat: malicious-admin
TEST_F(Admins, one_admin_alone_can_neither_stop_the_network_nor_act_for_others) {
    const auto new_key = net.set_key("alice", "carol");
    const auto register_miner = register_wallet_action(net.wallet_token("carol", true), {"miner"});
    const auto register_reader =
        register_wallet_action(net.wallet_token("carol", true), {"reads_grades"});
    const auto function =
        testnet::register_function(net.signer("founder"), TestNetwork::note_payload(2, false));
    const auto retire = Json::object({{"action", "retire_function"}, {"name", "note"}});
    for (const auto& action :
         {raise_interval(), new_key, register_miner, register_reader, function, retire,
          on_wallet("revoke_wallet", "alice"), on_wallet("restore_wallet", "alice"),
          net.set_roles("bob", {"admin", "miner"}), net.set_roles("alice", {"admin"}),
          net.set_roles("bob", {"admin", "reads_grades"})})
        EXPECT_EQ(fault("founder", action), Fault::needs_approval) << base::write_json(action);
}

TEST_F(Admins, one_admin_alone_can_register_and_revoke_a_clerk) {
    apply("founder", register_wallet_action(net.wallet_token("carol", true), {"registrar"}));
    apply("bob", net.set_roles("carol", {"archivist"}));
    apply("alice", on_wallet("revoke_wallet", "carol"));
    EXPECT_EQ(fault("founder", on_wallet("restore_wallet", "carol")), Fault::needs_approval);
}

TEST_F(Admins, a_wallet_replaces_its_own_key_without_approval) {
    apply("alice", net.set_key("alice", "carol"));
}

// Threat: late-authority
TEST_F(Admins, an_admin_who_was_removed_earlier_in_the_block_does_not_count_as_the_only_one) {
    apply("alice", about("approve_change", apply("founder", propose({net.set_roles("bob", {})}))));
    const auto removal = apply("founder", propose({net.set_roles("alice", {"miner"})}));
    EXPECT_EQ(fault_after_approval(removal, "alice", net.set_key("founder", "carol")),
              Fault::missing_role);
    EXPECT_EQ(fault_after_approval(removal, "founder", raise_interval()), std::nullopt);
}

// Threat: late-authority
TEST_F(Admins, a_key_that_was_replaced_earlier_in_the_block_cannot_take_the_wallet_back) {
    const auto recovery = apply("founder", propose({net.set_key("bob", "carol")}));
    EXPECT_EQ(fault_after_approval(recovery, "bob", net.set_key("bob", "dave")),
              Fault::missing_role);
    EXPECT_EQ(fault_after_approval(recovery, "bob", propose({raise_interval()})),
              Fault::missing_role);
}

// Threat: late-authority
TEST_F(Admins, an_admin_who_was_revoked_earlier_in_the_block_cannot_register_a_wallet) {
    const auto revocation = apply("founder", propose({on_wallet("revoke_wallet", "bob")}));
    const auto admission = register_wallet_action(net.wallet_token("carol", true), {"registrar"});
    EXPECT_EQ(fault_after_approval(revocation, "bob", admission), Fault::missing_role);
}

TEST_F(Admins, a_change_runs_when_more_than_half_of_the_admins_have_approved) {
    const auto change = apply("founder", propose({net.set_roles("bob", {"admin", "witness"})}));
    EXPECT_FALSE(has_role("bob", "witness"));
    EXPECT_EQ(fault("founder", about("approve_change", change)), Fault::approved_before);
    apply("alice", about("approve_change", change));
    EXPECT_TRUE(has_role("bob", "witness"));
    EXPECT_FALSE(is_open(change));
    EXPECT_EQ(fault("bob", about("approve_change", change)), Fault::no_such_change);
}

TEST_F(Admins, refuses_an_approval_if_an_action_is_no_longer_valid) {
    const auto change = apply("founder", propose({net.set_roles("alice", {"admin", "witness"}),
                                                  on_wallet("revoke_wallet", "alice")}));
    const auto other = apply("founder", propose({on_wallet("revoke_wallet", "alice")}));
    apply("bob", about("approve_change", other));
    EXPECT_EQ(fault("bob", about("approve_change", change)), Fault::no_such_wallet);
    EXPECT_TRUE(is_open(change)) << "nothing happened";
}

// Threat: malicious-admin
TEST_F(Admins, the_approval_of_a_removed_admin_does_not_count) {
    const auto change = apply("alice", propose({raise_interval()}));
    const auto removal = apply("founder", propose({net.set_roles("alice", {"miner"})}));
    apply("bob", about("approve_change", removal));
    apply("founder", about("approve_change", change));
    EXPECT_TRUE(is_open(change)) << "one of two current admins has approved";
    apply("bob", about("approve_change", change));
    EXPECT_TRUE(net.chain->tip()->state.get({"params", "next"}).has_value());
}

TEST_F(Admins, an_admin_who_never_returns_does_not_block_the_others) {
    const auto removal = apply("founder", propose({net.set_roles("alice", {"miner"})}));
    const auto approve = about("approve_change", removal);
    apply("founder", note("later"), kAbsenceSeconds - 1 - 1);
    EXPECT_EQ(fault("founder", approve), Fault::approved_before);
    apply("founder", approve, 2);
    EXPECT_FALSE(has_role("alice", "admin"));
}

TEST_F(Admins, an_admin_who_is_active_keeps_its_say) {
    const auto removal = apply("founder", propose({net.set_roles("alice", {"miner"})}));
    apply("alice", note("here"));
    apply("founder", note("later"), kAbsenceSeconds);
    EXPECT_EQ(fault("founder", about("approve_change", removal)), Fault::approved_before);
}

TEST_F(Admins, a_change_ends_after_120_days_or_when_its_proposer_withdraws_it) {
    const auto withdrawn = apply("founder", propose({raise_interval()}));
    EXPECT_EQ(fault("bob", about("withdraw_change", withdrawn)), Fault::missing_role);
    apply("founder", about("withdraw_change", withdrawn));
    EXPECT_EQ(fault("bob", about("approve_change", withdrawn)), Fault::no_such_change);
    const auto old = apply("founder", propose({raise_interval()}));
    apply("founder", note("later"), kChangeSeconds);
    EXPECT_EQ(fault("bob", about("approve_change", old)), Fault::no_such_change);
    apply("founder", propose({raise_interval()}));
    EXPECT_FALSE(is_open(old)) << "the next proposal of the admin removes it";
}

TEST_F(Admins, an_admin_has_at_most_eight_open_changes) {
    for (std::size_t i = 0; i < kOpenChangesMax; ++i) apply("founder", propose({raise_interval()}));
    EXPECT_EQ(fault("founder", propose({raise_interval()})), Fault::too_many_changes);
    apply("bob", propose({raise_interval()}));
}

TEST_F(Admins, a_change_contains_valid_actions_of_the_protocol_and_is_alone_in_its_transaction) {
    for (const auto& action : {propose({}), propose({note("x")}), propose({propose({})}),
                               propose({Json{1}}), propose({Json::object({{"action", 1}})})})
        EXPECT_EQ(fault("founder", action), Fault::bad_arguments) << base::write_json(action);
    EXPECT_EQ(fault("founder", propose({on_wallet("revoke_wallet", "carol")})),
              Fault::no_such_wallet);
    const auto two = transaction("founder", {propose({raise_interval()}), note("x")});
    EXPECT_EQ(net.entry_fault(two), Fault::bad_arguments);
    EXPECT_EQ(fault("alice", about("approve_change", "x")), Fault::bad_arguments);
}

TEST(Approvals, the_only_admin_applies_important_changes_at_once) {
    TestNetwork net;
    const auto change =
        Json::object({{"action", "propose_change"}, {"actions", Json::Array{raise_interval()}}});
    ASSERT_TRUE(net.mine({net.tx("founder", 5, {change})}).has_value());
    EXPECT_TRUE(net.chain->tip()->state.get({"params", "next"}).has_value());
    ASSERT_TRUE(net.mine({net.tx("founder", 6, {raise_interval()})}).has_value());
}

}  // namespace ledger
