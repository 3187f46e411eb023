// SPDX-License-Identifier: Apache-2.0
// Tests what the node tells admins about a change of the protocol, and about its approvals.
#include "api/status/protocol_switch.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/status/attention.hpp"
#include "base/hash.hpp"
#include "chain/test_network.hpp"
#include "ledger/members.hpp"

namespace api {

using base::Json;
using testing::ElementsAre;
using testing::IsEmpty;

namespace {

/// The founder mines and votes, and alice mines.
struct SwitchingNetwork {
    chain::TestNetwork net;
    engine::View view;
    NodeInfo info;

    explicit SwitchingNetwork(std::int64_t version, ledger::Params params = {})
        : net{params, version} {
        view.tip = net.chain->tip();
    }
    base::WalletId id(const std::string& who) { return {net.key(who).id().hash}; }
    void connect(const std::string& who, std::int64_t version) {
        view.members[{info.peers.size()}] = {id(who), {}};
        info.peers.push_back({"", "", false, info.peers.size(), version});
    }
    /// Returns the id of the transaction.
    std::string apply(const std::string& who, const Json& action) {
        const auto seq = ledger::last_seq(view.tip->state, id(who)).seq + 1;
        const auto token = net.tx(who, seq, {action});
        view.tip = net.mine({token}).value();
        EXPECT_THAT(view.tip->content.entries, ElementsAre(token));
        return base::hex(base::sha256(token));
    }
    std::string propose(const Json::Array& actions, const std::string& who = "founder") {
        return apply(who, Json::object({{"action", "propose_change"}, {"actions", actions}}));
    }

    /// Each code, with the names of the wallets that it concerns.
    [[nodiscard]] std::vector<std::string> list_codes(const Json::Array& warnings) const {
        std::vector<std::string> codes;
        for (const Json& warning : warnings) {
            auto& code = codes.emplace_back(*warning.find("code")->string());
            if (warning.find("wallets") == nullptr) continue;
            for (const Json& wallet : *warning.find("wallets")->array()) {
                const auto named = *base::id_from_text<base::WalletId>(*wallet.string());
                code += ' ' + ledger::find_wallet(view.tip->state, named)->name;
            }
        }
        return codes;
    }
    static Json::Array set_params(const char* changes) {
        return Json::Array(1, Json::object({{"action", "set_params"},
                                            {"after", 64},
                                            {"changes", *base::parse_json(changes)}}));
    }
    [[nodiscard]] std::vector<std::string> warn(const char* changes) const {
        return list_codes(warn_of_switch(set_params(changes), view, info));
    }
    [[nodiscard]] Json read_open_change() const {
        ledger::ValidationCache cache;
        RefusalSearch refusals;
        KeyReplacements replacements;
        ContractReviews contracts;
        const auto answer = answer_attention("", view, net.next_time(), {}, cache, refusals,
                                             replacements, contracts, info);
        return base::parse_json(answer.body)->find("changes")->array()->at(0);
    }
    [[nodiscard]] std::vector<std::string> warn_of_open_change() const {
        return list_codes(*read_open_change().find("warnings")->array());
    }
};

constexpr const char* kSwitch = R"({"protocol_version":2})";

ledger::Params params_with_interval(std::int64_t checkpoint_interval) {
    ledger::Params params;
    params.checkpoint_interval = checkpoint_interval;
    return params;
}

}  // namespace

TEST(ProtocolSwitch, names_the_nodes_that_are_older_or_not_connected) {
    SwitchingNetwork node{1, params_with_interval(1)};
    node.connect("alice", 2);
    EXPECT_THAT(node.warn(kSwitch), ElementsAre("unseen_programs founder", "too_few_programs"));
    node.info.wallet = base::text(node.net.key("founder").id());
    EXPECT_THAT(node.warn(kSwitch), IsEmpty());
    node.connect("alice", 1);  // a second node of the same wallet
    EXPECT_THAT(node.warn(kSwitch), ElementsAre("older_programs alice"));
    EXPECT_THAT(node.warn(R"({"protocol_version":1,"miner_spacing":2})"), IsEmpty());
    EXPECT_THAT(node.warn(R"({"protocol_version":"2"})"), IsEmpty());

    node.propose({node.net.set_roles("bob", {"admin"})});
    node.propose(SwitchingNetwork::set_params(kSwitch));
    EXPECT_THAT(node.warn_of_open_change(),
                ElementsAre("protocol_version", "proposer_alone", "older_programs alice"));
}

TEST(ProtocolSwitch, names_a_node_without_a_role_that_is_older_or_unknown) {
    SwitchingNetwork node{1, params_with_interval(1)};
    node.connect("founder", 2);
    node.connect("alice", 2);
    engine::SiteReports reports{.sites = {{node.id("bob"), {}}}};
    node.view.sites = std::make_shared<engine::SiteTable>(reports, *node.view.sites, node.view.now);
    EXPECT_THAT(node.warn(kSwitch), ElementsAre("unseen_programs bob"));
    reports.sites.at(node.id("bob")).facts = engine::SiteFacts{.protocol_version = 2};
    node.view.sites = std::make_shared<engine::SiteTable>(reports, *node.view.sites, node.view.now);
    EXPECT_THAT(node.warn(kSwitch), IsEmpty());
    node.connect("bob", 1);
    EXPECT_THAT(node.warn(kSwitch), ElementsAre("older_programs bob"));
}

TEST(ProtocolSwitch, names_the_parameters_that_keep_version_2_slow) {
    auto params = params_with_interval(4);
    params.miner_spacing = 2;
    SwitchingNetwork old{1, params};
    old.connect("founder", 2);
    old.connect("alice", 2);
    EXPECT_THAT(old.warn(kSwitch), ElementsAre("miner_spacing", "checkpoint_interval"));
    EXPECT_THAT(old.warn(R"({"miner_spacing":1,"protocol_version":2})"),
                ElementsAre("checkpoint_interval"));
    const SwitchingNetwork current{2, params};
    EXPECT_THAT(current.warn(R"({"miner_spacing":3})"), ElementsAre("miner_spacing"));
    EXPECT_THAT(current.warn(R"({"interval_seconds":3})"), IsEmpty());
}

TEST(ProtocolSwitch, says_when_trails_begin_and_who_lacks_version_3) {
    SwitchingNetwork node{2, params_with_interval(4)};
    node.connect("founder", 3);
    node.connect("alice", 2);
    EXPECT_THAT(node.warn(R"({"protocol_version":3})"),
                ElementsAre("older_programs alice", "trails"));
    EXPECT_THAT(SwitchingNetwork{3}.warn(R"({"protocol_version":3})"), IsEmpty());
}

TEST(ProtocolSwitch, a_plan_names_its_time_if_it_has_one) {
    EXPECT_EQ(describe_start({70}, std::nullopt), "from block 70 on");
    EXPECT_EQ(describe_start({70}, base::Time{86'400}),
              "from 1970-01-02T00:00:00Z on, but not before block 70");
}

TEST(OpenChange, loses_an_approval_with_its_key_only_in_version_2) {
    for (const std::int64_t version : {1, 2}) {
        SwitchingNetwork node{version};
        node.propose({node.net.set_roles("bob", {"admin"})});
        const auto change =
            node.propose(SwitchingNetwork::set_params(R"({"interval_seconds":3})"), "bob");
        node.apply("bob", node.net.set_key("bob", "carol"));
        const auto listed = node.read_open_change();
        EXPECT_EQ(*listed.find("id"), Json{change});
        EXPECT_EQ(*listed.find("missing"), Json{version});
        EXPECT_EQ(std::ssize(*listed.find("waiting_for")->array()), version);
        EXPECT_THAT(
            node.warn_of_open_change(),
            ElementsAre(version == 1 ? "replaced_key" : "ended_approval", "proposer_alone"));
    }
}

TEST(OpenChange, cannot_be_applied_alone_in_version_2_after_an_admin_has_objected_and_left) {
    for (const std::int64_t version : {1, 2}) {
        SwitchingNetwork node{version};
        node.propose({node.net.set_roles("bob", {"admin"})});
        node.propose(SwitchingNetwork::set_params(R"({"interval_seconds":3})"));
        EXPECT_THAT(node.warn_of_open_change(), ElementsAre("proposer_alone"));
        const auto leaving = node.propose({node.net.set_roles("bob", {})}, "bob");
        node.apply("founder", Json::object({{"action", "approve_change"}, {"change", leaving}}));
        EXPECT_EQ(node.warn_of_open_change().empty(), version == 2);
    }
}

TEST(ProtocolSwitch, status_names_older_programs_from_the_plan_on) {
    SwitchingNetwork before{1};
    before.connect("alice", 1);
    before.connect("bob", 1);  // neither mines nor votes
    EXPECT_EQ(older_programs_advice(before.view, before.info), "");
    before.apply("founder", SwitchingNetwork::set_params(R"({"protocol_version":2})").front());
    EXPECT_THAT(older_programs_advice(before.view, before.info),
                testing::ContainsRegex("version 2 from block 67 on, .* program: alice\\. Upgrade"));

    SwitchingNetwork after{2};
    after.connect("alice", 2);
    EXPECT_EQ(older_programs_advice(after.view, after.info), "");
    after.connect("founder", 1);
    EXPECT_THAT(older_programs_advice(after.view, after.info),
                testing::ContainsRegex("version 2, .* program: founder\\. Upgrade"));
}

}  // namespace api
