// SPDX-License-Identifier: Apache-2.0
#include "ledger/organisations/organisation.hpp"

#include "contract/disclosure.hpp"
#include "ledger/actions.hpp"
#include "ledger/organisations/consortium_fixture.hpp"

namespace ledger {

namespace {

using Names = std::vector<std::string>;

/// The founder is the only admin, so each of his actions counts as approved.  Carol manages alpha,
/// and dave manages beta.  Bob is a clerk of alpha.
class Organisations : public Consortium {
  protected:
    explicit Organisations(std::int64_t version = 2) : Consortium{version} {
        apply("founder", create("alpha", "carol"));
        apply("founder", create("beta", "dave"));
        apply("carol", add("bob", "alpha", {"clerk"}));
    }

    static Json about(const char* action, const std::string& organisation) {
        return act(action, Json::object({{"organisation", organisation}}));
    }
    static Json grant(const Names& give, const Names& take = {}) {
        auto action = about("organisation.grant", "alpha");
        action.set("give", names(give));
        action.set("take", names(take));
        return action;
    }
    Json appoint(const std::string& who) {
        auto action = about("organisation.appoint", "alpha");
        action.set("token", consent(who, "alpha", Post::manager));
        return action;
    }
    Json make_manager(const std::string& who, bool is_manager = true) {
        return on("staff.set_manager", who, Json::object({{"manager", is_manager}}));
    }
    static Json confirm(int number) {
        return act("organisation.confirm", Json::object({{"appointment", number}}));
    }
};

/// The contract `vault` stores one restricted value in the collection `secrets`.
class RestrictedValues : public Organisations {
  protected:
    RestrictedValues() {
        auto function = writer("keep", 1, "secrets");
        auto params = *function.find("params");
        const auto text = Json::object({{"type", "string"}});
        params.set("properties",
                   Json::object({{"@readers", Json::object({{"items", text}, {"type", "array"}})},
                                 {"text", contract::private_schema(text)}}));
        function.set("params", params);
        apply("founder", upload("vault", 1, R"({"secrets":{"owned":true}})", {function}));
        apply("carol", roles("staff.set_roles", "carol", {"reads_secrets"}));
        apply("dave", roles("staff.set_roles", "dave", {"reads_secrets"}));
    }

    PrivateValue keep(const std::string& who, const Names& readers = {}) {
        const auto digest = contract::digest_of(std::to_string(net.chain->tip()->height().value));
        const auto receipt =
            apply(who, act("keep", Json::object({{"@readers", names(readers)},
                                                 {"text", contract::sealed_value(digest)}})));
        return *net.chain->tip()->digests.find(value_id(receipt.id, digest));
    }
};

class Safeguards : public Organisations {
  protected:
    Safeguards() : Organisations{3} {}

    static Json accept() { return about("organisation.accept", "alpha"); }
    static Json cancel() { return act("organisation.cancel", Json::object({{"appointment", 1}})); }
    Json resume(const std::string& who, std::int64_t left_at) {
        auto action = about("organisation.resume", "alpha");
        action.set("token",
                   testnet::sign_consent(net.signer(who), who, resume_subject("alpha", left_at),
                                         net.network(), {testnet::kStart}));
        return action;
    }
};

class OrganisationsInVersion1 : public Consortium {
  protected:
    OrganisationsInVersion1() : Consortium{1} {}
};

}  // namespace

TEST_F(Organisations, a_manager_adds_new_and_existing_wallets_without_an_admin) {
    EXPECT_TRUE(wallet("carol").staff.value().is_manager);
    EXPECT_EQ(wallet("bob").organisation(), "alpha");
    EXPECT_EQ(wallet("bob").roles, Names{"clerk"});
    EXPECT_EQ(find_organisation(state(), "alpha").value().staff, 2);
    EXPECT_EQ(organisation_ids(state()), (Names{"alpha", "beta"}));
    EXPECT_EQ(fault("bob", add("alice", "alpha")), Fault::missing_role);
    EXPECT_EQ(fault("founder", add("alice", "alpha")), Fault::missing_role);
    EXPECT_EQ(fault("founder", create("alpha", "alice")), Fault::organisation_exists);
}

TEST_F(Organisations, a_wallet_must_agree_to_this_organisation_and_never_changes_it) {
    EXPECT_EQ(fault("dave", add("alice", "alpha")), Fault::registration_wallet);
    EXPECT_EQ(fault("dave", add("bob", "beta")), Fault::not_own_staff);
    EXPECT_EQ(fault("carol", add("bob", "alpha")), Fault::key_used);
}

// Threat: majority-against-organisation
TEST_F(Organisations, the_token_of_a_first_manager_cannot_be_used_in_an_existing_organisation) {
    for (auto [who, action] :
         {std::pair{"carol", add("alice", "alpha")}, std::pair{"founder", appoint("alice")}}) {
        action.set("token", consent("alice", "alpha", Post::first_manager));
        EXPECT_EQ(fault(who, action), Fault::registration_wallet);
    }
}

TEST_F(Organisations, a_wallet_that_joins_keeps_only_its_network_roles) {
    apply("founder", roles("set_roles", "alice", {"clerk", "reads_secrets"}));
    apply("carol", add("alice", "alpha"));
    EXPECT_EQ(wallet("alice").listed_roles(), Names{"miner"});
}

// Threat: manager-oversteps
TEST_F(Organisations, a_manager_reaches_only_his_own_staff_and_the_granted_roles) {
    for (const auto& action :
         {roles("staff.set_roles", "bob", {"clerk"}), on("staff.revoke", "bob"),
          on("staff.revoke", "alice"), make_manager("bob")})
        EXPECT_EQ(fault("dave", action), Fault::not_own_staff);
    for (const char* role : {"admin", "auditor", "reads_notes", "witness"})
        EXPECT_EQ(fault("dave", roles("staff.set_roles", "dave", {role})), Fault::role_not_granted);
    apply("dave", add("alice", "beta"));
    EXPECT_EQ(fault("dave", roles("staff.set_roles", "alice", {}, {"miner"})),
              Fault::role_not_granted);
    EXPECT_EQ(fault("dave", on("staff.revoke", "alice")), Fault::has_network_role);
    EXPECT_EQ(fault("dave", act("organisation.leave")), Fault::has_network_role);
}

// Threat: majority-against-organisation
TEST_F(Organisations, the_admins_decide_only_the_network_roles_of_staff) {
    for (const auto& action :
         {roles("set_roles", "bob", {"reads_secrets"}), roles("set_roles", "bob", {}, {"clerk"}),
          on("revoke_wallet", "bob"), net.set_key("bob", "alice")})
        EXPECT_EQ(fault("founder", action), Fault::not_own_staff);
    apply("founder", roles("set_roles", "bob", {"miner"}));
    EXPECT_EQ(wallet("bob").roles, (Names{"clerk", "miner"}));
    apply("founder", roles("set_roles", "bob", {}, {"miner"}));
    apply("carol", on("staff.revoke", "bob"));
    EXPECT_EQ(fault("founder", on("restore_wallet", "bob")), Fault::not_own_staff);
    EXPECT_EQ(fault("bob", chain::note("x")), Fault::unknown_wallet);
    apply("carol", on("staff.restore", "bob"));
    EXPECT_FALSE(wallet("bob").revoked.has_value());
}

TEST_F(Organisations, one_of_several_admins_cannot_give_the_role_of_an_organisation) {
    apply("founder", roles("set_roles", "alice", {"admin"}));
    EXPECT_EQ(fault("alice", roles("set_roles", "alice", {"clerk"})), Fault::needs_approval);
    EXPECT_EQ(fault("alice", about("organisation.suspend", "alpha")), Fault::needs_approval);
    apply("alice", roles("set_roles", "alice", {"auditor"}));
    EXPECT_TRUE(wallet("alice").has_role("auditor"));
}

TEST_F(Organisations, a_role_counts_only_while_it_is_granted) {
    apply("founder", grant({}, {"clerk"}));
    EXPECT_FALSE(wallet("bob").has_role("clerk"));
    apply("founder", roles("set_roles", "bob", {"witness"}));
    apply("founder", grant({"clerk"}));
    EXPECT_TRUE(wallet("bob").has_role("clerk"));
    EXPECT_EQ(fault("founder", grant({"admin"})), Fault::bad_role);
}

TEST_F(Organisations, staff_count_as_revoked_after_a_suspension_or_after_leaving) {
    for (const auto& [who, action] : {std::pair{"founder", about("organisation.suspend", "alpha")},
                                      std::pair{"carol", act("organisation.leave")}}) {
        apply(who, action);
        EXPECT_EQ(fault("bob", chain::note("x")), Fault::unknown_wallet);
        EXPECT_EQ(fault("founder", appoint("alice")), Fault::no_such_organisation);
        EXPECT_FALSE(wallet("dave").revoked.has_value());
        apply("founder", about("organisation.resume", "alpha"));
        EXPECT_EQ(apply("bob", chain::note("x")).status, contract::Status::applied);
    }
}

TEST_F(Organisations, the_last_manager_stays) {
    EXPECT_EQ(fault("carol", on("staff.revoke", "carol")), Fault::last_of_role);
    EXPECT_EQ(fault("carol", make_manager("carol", false)), Fault::last_of_role);
    apply("carol", make_manager("bob"));
    apply("bob", on("staff.revoke", "carol"));
    EXPECT_EQ(find_organisation(state(), "alpha").value().managers, std::vector{id("bob")});
}

TEST_F(Organisations, a_manager_who_is_removed_cannot_act_later_in_the_block_or_transaction) {
    apply("carol", make_manager("bob"));
    const auto removal = transaction("carol", {make_manager("bob", false)});
    const auto revenge = transaction("bob", {on("staff.revoke", "carol")});
    const auto block = chain::execute(net.chain->tip(), net.next_time(), {removal, revenge},
                                      chain::OnFault::stop, net.cache);
    ASSERT_FALSE(block.has_value());
    EXPECT_EQ(block.fault(), Fault::missing_role);
    EXPECT_EQ(
        net.entry_fault(transaction("bob", {make_manager("bob", false), make_manager("bob")})),
        Fault::missing_role);
}

TEST_F(RestrictedValues, are_for_the_organisation_of_the_sender_and_those_that_it_names) {
    apply("founder", roles("set_roles", "founder", {"reads_secrets"}));
    const auto own = keep("bob");
    EXPECT_TRUE(may_read(wallet("carol"), own));
    for (const char* who : {"bob", "dave", "founder"}) EXPECT_FALSE(may_read(wallet(who), own));
    const auto shared = keep("bob", {"beta", "gamma"});
    EXPECT_EQ(shared.organisations, (std::set<std::string>{"alpha", "beta"}));
    EXPECT_TRUE(may_read(wallet("dave"), shared));
}

TEST_F(RestrictedValues, the_role_of_a_manager_opens_no_other_values) {
    const auto common = keep("founder");
    EXPECT_TRUE(common.organisations.empty());
    EXPECT_FALSE(may_read(wallet("carol"), common));
    apply("founder", grant({"reads_secrets"}));
    EXPECT_TRUE(may_read(wallet("carol"), common));
}

TEST_F(RestrictedValues, get_no_reader_when_a_contract_moves_them) {
    const auto value = keep("bob");
    apply("founder", grant({"reads_canteen"}));
    apply("carol", roles("staff.set_roles", "bob", {"reads_canteen"}));
    auto index = net.chain->tip()->digests;
    const RecordKey from{"secrets", "k"};
    const std::vector<DigestChange> move{
        {DigestChange::Kind::moved, {"canteen", "k"}, value.digest, from},
        {DigestChange::Kind::removed, from, value.digest}};
    index.apply({}, move, net.next_time());
    const auto moved = *index.find(value_id(value.transaction, value.digest));
    EXPECT_TRUE(moved.collections.contains("canteen"));
    EXPECT_FALSE(may_read(wallet("bob"), moved));
    EXPECT_TRUE(may_read(wallet("carol"), moved));
}

// Threat: majority-against-organisation
TEST_F(RestrictedValues, are_not_given_to_an_appointed_manager_or_to_those_he_has_helped) {
    const auto value = keep("bob");
    const auto node = id("carol");
    apply("founder", appoint("alice"));
    apply("alice", roles("staff.set_roles", "alice", {"reads_secrets"}));
    apply("alice", roles("staff.set_roles", "bob", {"reads_secrets"}));
    apply("alice", make_manager("bob"));
    for (const char* who : {"alice", "bob"}) {
        apply(who, confirm(1));
        EXPECT_TRUE(may_read(wallet(who), value));
        EXPECT_FALSE(may_give(node, wallet(who), value));
    }
    apply("carol", confirm(1));
    EXPECT_TRUE(may_give(node, wallet("alice"), value));
    EXPECT_TRUE(may_give(id("dave"), wallet("bob"), value));
    EXPECT_EQ(fault("carol", confirm(1)), Fault::approved_before);
    EXPECT_EQ(fault("carol", confirm(2)), Fault::bad_arguments);
}

TEST_F(RestrictedValues, the_operator_of_a_node_confirms_an_appointment_only_for_this_node) {
    const auto value = keep("bob");
    apply("founder", appoint("alice"));
    apply("alice", roles("staff.set_roles", "alice", {"reads_secrets"}));
    apply("bob", confirm(1));
    EXPECT_TRUE(may_give(id("bob"), wallet("alice"), value));
    EXPECT_FALSE(may_give(id("carol"), wallet("alice"), value));
    EXPECT_EQ(fault("dave", confirm(1)), Fault::bad_arguments);
}

// Threat: majority-takes-organisation
TEST_F(Safeguards, an_appointee_has_no_rights_before_he_takes_office) {
    apply("founder", appoint("alice"));
    EXPECT_FALSE(wallet("alice").staff.has_value());
    apply("bob", confirm(1));  // only for his node
    EXPECT_EQ(fault("alice", accept()), Fault::missing_role);
    apply("carol", confirm(1));
    EXPECT_EQ(fault("alice", make_manager("carol", false)), Fault::missing_role);
    apply("alice", accept());
    EXPECT_TRUE(wallet("alice").staff.value().is_manager);
    EXPECT_EQ(fault("carol", cancel()), Fault::bad_arguments);
}

// Threat: majority-takes-organisation
TEST_F(Safeguards, a_manager_cancels_an_appointment_and_so_does_a_suspension) {
    apply("founder", appoint("alice"));
    apply("carol", confirm(1));
    EXPECT_EQ(fault("bob", cancel()), Fault::missing_role);
    apply("carol", cancel());
    EXPECT_EQ(fault("alice", accept()), Fault::missing_role);
    apply("founder", appoint("alice"));
    apply("carol", confirm(2));
    apply("founder", about("organisation.suspend", "alpha"));
    apply("founder", about("organisation.resume", "alpha"));
    EXPECT_EQ(fault("alice", accept()), Fault::missing_role);
}

// Threat: majority-takes-organisation
TEST_F(Safeguards, the_admins_can_neither_keep_an_organisation_nor_bring_it_back) {
    apply("founder", roles("set_roles", "bob", {"miner"}));
    apply("carol", act("organisation.leave"));
    EXPECT_EQ(wallet("bob").listed_roles(), Names{"clerk"});
    const auto left_at = net.chain->tip()->height().value;
    EXPECT_EQ(fault("founder", about("organisation.resume", "alpha")), Fault::bad_arguments);
    EXPECT_EQ(fault("founder", resume("bob", left_at)), Fault::not_own_staff);
    apply("founder", resume("carol", left_at));
    apply("carol", act("organisation.leave"));
    EXPECT_EQ(fault("founder", resume("carol", left_at)), Fault::registration_wallet);
}

TEST_F(OrganisationsInVersion1, do_not_exist) {
    const auto action = create("alpha", "carol");
    const auto proposal =
        act("propose_change", Json::object({{"actions", Json::Array(1, action)}}));
    EXPECT_EQ(fault("founder", action), Fault::unknown_action);
    EXPECT_EQ(fault("founder", proposal), Fault::bad_arguments);
    EXPECT_EQ(gas_of(*find_protocol_action("propose_change"), proposal, 1), 4'000);
}

}  // namespace ledger
