// SPDX-License-Identifier: Apache-2.0
#include "sign_on/decisions.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "ledger/organisations/consortium_fixture.hpp"
#include "sign_on/signing.hpp"

namespace sign_on {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using Kind = Change::Kind;

/// The node has the wallet of bob, who is the manager of alpha.  It holds the key of carol to
/// manage people, and that of dave for a person.
class Decisions : public ledger::Consortium {
  protected:
    Decisions() : Consortium{3} {
        settings.roles_by_group = {{"a", {"clerk"}}, {"b", {"reviewer", "ungranted"}}};
        apply("founder", create("alpha", "bob", {"clerk", "officer", "reviewer"}));
    }

    std::string request(const std::string& who) {
        return sign_staff_request(net.signer(who), who, "alpha", net.network(), now);
    }
    Decider decider() { return {*net.chain->tip(), settings, facts, accounts}; }
    Decision decide() { return decider().decide(dave); }
    Reason reason() { return decide().refusal.value().reason; }
    void make(const std::string& who, const Change& change) {
        ASSERT_EQ(net.mine({transaction(who, change.actions())}).value()->receipts.size(), 1U);
    }
    void accept_node() {
        auto change = decider().find_node_change().value();
        change.token = request("carol");
        make("bob", change);
    }
    void add_dave() {
        accept_node();
        make("carol", decide().change.value());
    }

    const base::Time now{testnet::kStart};
    const base::Time later{now.seconds + (std::int64_t{91} * 24 * 60 * 60)};
    oidc::Settings settings;
    NodeFacts facts{net.key("bob").id(), id("carol"), true};
    Accounts accounts{
        {id("dave"), {id("dave"), now, Subject{}, "dave", {"clerk"}, request("dave")}}};
    Account& dave = accounts.begin()->second;
};

TEST_F(Decisions, the_node_needs_an_organisation_and_protocol_3) {
    facts.key = net.key("alice").id();
    EXPECT_EQ(reason(), Reason::no_organisation);
    const chain::TestNetwork old{{}, 2};
    EXPECT_EQ((Decider{*old.chain->tip(), settings, facts, accounts}.obstacle()->reason),
              Reason::old_protocol);
}

TEST_F(Decisions, a_newcomer_waits_for_a_backup_and_for_a_manager) {
    facts.has_backup = false;
    EXPECT_EQ(reason(), Reason::no_backup);
    facts.has_backup = true;
    EXPECT_TRUE(decide().waits_for_manager());
    accept_node();
    EXPECT_THAT(decider().list_obstacles(), IsEmpty());
    EXPECT_TRUE(decide().must_wait && !decide().waits_for_manager());
    make("carol", decide().change.value());
    EXPECT_TRUE(wallet("dave").is_held());
    facts.has_backup = false;
    EXPECT_FALSE(decide().refusal || decide().change);
}

TEST_F(Decisions, a_used_name_or_a_revoked_link_needs_a_manager) {
    accept_node();
    dave.name = "BOB";
    EXPECT_TRUE(decide().waits_for_manager() && decide().change->has_same_name);
    dave.name = "dave";
    dave.linked = id("alice");
    EXPECT_EQ(reason(), Reason::own_key);
    EXPECT_EQ(decider().refuse_link(dave, id("bob"))->reason, Reason::has_wallet);
    apply("founder", on("revoke_wallet", "alice"));
    EXPECT_TRUE(decide().waits_for_manager());
    EXPECT_FALSE(decider().refuse_link(dave, id("bob")));
    EXPECT_EQ(decider().refuse_link(dave, id("carol"))->reason, Reason::not_allowed);
}

TEST_F(Decisions, only_the_roles_of_the_table_change_and_only_taking_one_makes_a_person_wait) {
    add_dave();
    apply("bob", roles("staff.set_roles", "dave", {"officer"}));
    dave.roles = {"clerk", "reviewer", "ungranted"};
    EXPECT_THAT(decide().change->give, ElementsAre("reviewer"));
    EXPECT_FALSE(decide().must_wait);
    EXPECT_THAT(decider().list_warnings(), ElementsAre(HasSubstr("ungranted")));
    dave.roles = {"reviewer"};
    EXPECT_TRUE(decide().must_wait);
    make("carol", decide().change.value());
    EXPECT_THAT(wallet("dave").roles, ElementsAre("officer", "reviewer"));
    dave.roles = {};
    EXPECT_EQ(reason(), Reason::no_role);
    EXPECT_THAT(decide().change->take, ElementsAre("reviewer"));
}

TEST_F(Decisions, in_the_mode_confirm_each_change_waits_for_a_manager) {
    settings.confirm = true;
    EXPECT_FALSE(decider().find_node_change());
    make("bob", decider().list_waiting(now).at(0));
    dave.roles = {"reviewer"};
    EXPECT_TRUE(decide().waits_for_manager());
    EXPECT_EQ(decider().list_waiting(later).at(0).kind, Kind::revoke);
}

TEST_F(Decisions, the_node_restores_only_what_it_has_revoked_itself) {
    add_dave();
    EXPECT_FALSE(decider().revoke_if_unused(dave, now));
    make("carol", decider().revoke_if_unused(dave, later).value());
    dave.roles = {"reviewer"};
    make("carol", decide().change.value());
    EXPECT_FALSE(wallet("dave").revoked);
    EXPECT_THAT(wallet("dave").roles, ElementsAre("reviewer"));
    // The last revocation of a block counts.
    ASSERT_TRUE(
        net.mine({transaction("carol", {on("staff.revoke", "dave")}),
                  transaction("bob", {on("staff.restore", "dave"), on("staff.revoke", "dave")})}));
    EXPECT_EQ(reason(), Reason::revoked);
    EXPECT_FALSE(decide().change);
}

TEST_F(Decisions, the_node_leaves_a_wallet_with_a_network_role_alone) {
    add_dave();
    apply("founder", roles("set_roles", "dave", {"miner"}));
    EXPECT_EQ(reason(), Reason::privileged);
    EXPECT_FALSE(decider().revoke_if_unused(dave, later));
}

TEST_F(Decisions, a_service_account_is_neither_unused_nor_a_sign_of_a_second_node) {
    settings.confirm = true;
    facts.manager = {};
    const auto token =
        sign_staff_request(net.signer("carol"), "Shop (API)", "alpha", net.network(), now);
    make("bob", {Kind::add, id("carol"), "Shop (API)", true, {"clerk"}, {}, token});
    EXPECT_THAT(decider().list_obstacles(), IsEmpty());
    EXPECT_FALSE(decider().tidy_accounts(now).contains(id("carol")));
    make("bob", decide().change.value());
    EXPECT_FALSE(decider().revoke_if_unused({id("carol"), now}, later));
}

TEST_F(Decisions, a_second_node_admits_nobody) {
    accept_node();
    facts.manager = id("alice");
    EXPECT_EQ(reason(), Reason::second_node);
    EXPECT_FALSE(decider().find_node_change());
}

TEST_F(Decisions, in_the_mode_confirm_the_people_of_another_node_show_it) {
    settings.confirm = true;
    facts.manager = {};
    make("bob", decide().change.value());
    Account newcomer{id("carol"), now, Subject{}, "carol", {"clerk"}, request("carol")};
    dave.subject.reset();  // another node cannot derive this wallet
    EXPECT_EQ(decider().decide(newcomer).refusal.value().reason, Reason::second_node);
    EXPECT_EQ(decider().list_obstacles().at(0).reason, Reason::second_node);
    EXPECT_THAT(decider().list_waiting(later), IsEmpty());
    dave.subject = Subject{};  // a restored node can, when dave signs in
    make("bob", decider().decide(newcomer).change.value());

    // Now this node knows dave, and only the other one knows carol.
    newcomer.wallet = {base::sha256("another key")};
    EXPECT_EQ(decider().decide(newcomer).refusal.value().reason, Reason::second_node);
    apply("bob", on("staff.revoke", "carol"));
    EXPECT_TRUE(decider().decide(newcomer).waits_for_manager());
}

TEST_F(Decisions, the_holders_of_a_role_that_the_settings_have_lost_are_reported) {
    dave.roles = {"clerk", "reviewer"};
    add_dave();
    apply("bob", roles("staff.set_roles", "dave", {"officer"}));
    settings.roles_by_group.erase("b");
    EXPECT_THAT(decider().list_warnings(), ElementsAre(HasSubstr("no longer give: reviewer.")));
    dave.set_roles({"clerk"});
    dave = read_accounts(write_accounts(decider().tidy_accounts(now))).at(dave.wallet);
    make("bob", decider().list_waiting(now).at(0));
    EXPECT_THAT(wallet("dave").roles, ElementsAre("clerk", "officer"));
    dave = decider().tidy_accounts(now).at(dave.wallet);
    apply("bob", roles("staff.set_roles", "dave", {"reviewer"}));
    EXPECT_THAT(decider().list_warnings(), IsEmpty());
}

TEST_F(Decisions, tidying_drops_old_requests_and_finds_wallets_that_the_file_lacks) {
    EXPECT_EQ(decider().tidy_accounts(now), accounts);
    EXPECT_THAT(decider().tidy_accounts(later), IsEmpty());
    add_dave();
    accounts.clear();
    EXPECT_EQ(decider().tidy_accounts(later), (Accounts{{id("dave"), {id("dave"), later}}}));
}

TEST_F(Decisions, the_file_of_accounts_keeps_everything_and_skips_damaged_lines) {
    dave.linked = id("bob");
    dave.new_key = "a.b.c";
    EXPECT_EQ(read_accounts("{\"wallet\":3}\n\xff\n" + write_accounts(accounts) + "{\"wal"),
              accounts);
}

TEST_F(Decisions, a_person_gets_no_signature_but_of_journals_proofs_and_credentials) {
    auto person = wallet("bob");
    const auto own = base::text(person.id);
    const auto allows = [&](const char* typ, const std::string& kid, const Json& payload) {
        const auto header = Json::object({{"alg", "RS256"}, {"kid", kid}, {"typ", typ}});
        return check_signing_input(base::base64url(base::write_json(header)) + '.' +
                                       base::base64url(base::write_json(payload)),
                                   person, net.network())
            .has_value();
    };
    const auto proof = Json::object({{"iss", own}, {"jwk", jose::to_jwk(person.key)}});
    EXPECT_TRUE(allows("proof+jwt", own, proof));
    EXPECT_FALSE(allows("proof+jwt", own, Json::object({{"iss", own}})));
    for (const char* typ : {"login+jwt", "transaction+jwt", "wallet+jwt", "link+jwt", "vote+jwt",
                            "function+jwt", "import-journal+jwt", "JWT"})
        EXPECT_FALSE(allows(typ, own, proof)) << typ;
    const auto url = "https://example.org/key-" + own + ".json";
    const auto credential = Json::object({{"type", names({"OpenBadgeCredential"})}});
    EXPECT_FALSE(allows("JWT", url, credential));
    person.roles = {"registrar"};
    EXPECT_TRUE(allows("JWT", url, credential));
    EXPECT_FALSE(allows("JWT", url, proof));
    EXPECT_FALSE(check_signing_input("", person, net.network()));
}

}  // namespace sign_on
