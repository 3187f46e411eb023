// SPDX-License-Identifier: Apache-2.0
#include "api/status/steps/survival.hpp"

#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "api/status/backup_status.hpp"
#include "base/loose_json.hpp"
#include "chain/test_network.hpp"
#include "lang/compiler.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/members.hpp"
#include "ledger/witnesses.hpp"

namespace api {

namespace {

/// The founder's node is the only miner and witness, and the founder the only admin.
struct SurvivalTest : testing::Test {
    chain::TestNetwork net{{}, 3};
    engine::View view;
    NodeInfo info;

    SurvivalTest() {
        view.genesis = net.chain->genesis();
        view.tip = net.chain->tip();
        info.wallet = base::text(net.key("founder").id());
        set_roles("alice", {});
    }
    base::WalletId id(const std::string& who) { return {net.key(who).id().hash}; }
    void connect(const std::string& who) { view.members[{view.members.size()}] = {id(who), {}}; }
    void set_roles(const std::string& who, const std::set<std::string>& roles) {
        const auto seq = ledger::last_seq(view.tip->state, id("founder")).seq + 1;
        view.tip = net.mine({net.tx("founder", seq, {net.set_roles(who, roles)})}).value();
        ASSERT_EQ(view.tip->content.entries.size(), 1U);
    }
    /// Mines blocks with the votes of these witnesses, until all of them count.
    void vote(const std::vector<std::string>& witnesses) {
        while (view.tip->finality.voters.size() < witnesses.size()) {
            ASSERT_LT(view.tip->height().value, 100);
            std::vector<std::string> votes;
            if (view.tip->height().value % view.tip->params().checkpoint_interval == 0)
                for (const auto& who : witnesses) votes.push_back(net.vote(who, *view.tip));
            view.tip = net.mine(votes).value();
        }
    }
    void promote_both() {
        for (const char* who : {"alice", "bob"}) {
            connect(who);
            set_roles(who, {"miner", "witness"});
        }
        vote({"founder", "alice", "bob"});
    }

    [[nodiscard]] base::Json find_next() const {
        return base::loose::member_or_null(describe_survival(view, info).value(), "next");
    }
    /// Returns "GAP GAP: STEP WALLETS ROLE ROLE", with the number of wallets.
    [[nodiscard]] std::string summarise() const {
        namespace loose = base::loose;
        const auto survival = describe_survival(view, info).value();
        const auto& next = loose::member_or_null(survival, "next");
        std::string text;
        for (const auto& gap : loose::list_texts(survival, "gaps"))
            text += (text.empty() ? "" : " ") + gap;
        text += ": " + loose::text_or_empty(next, "step") + ' ' +
                std::to_string(loose::list_texts(next, "wallets").size());
        for (const auto& role : loose::list_texts(next, "roles")) text += ' ' + role;
        return text;
    }
};

}  // namespace

TEST_F(SurvivalTest, no_node_gets_a_role_until_three_run) {
    EXPECT_EQ(summarise(), "mining finality admins: invite 0");
    connect("alice");
    connect("alice");
    EXPECT_EQ(summarise(), "mining finality admins: invite 0");
    connect("bob");
    EXPECT_EQ(summarise(), "mining finality admins: promote 2 miner witness");
}

TEST_F(SurvivalTest, one_server_with_working_backups_needs_no_step) {
    info.backups = std::make_shared<BackupInfo>(
        BackupInfo{.last = view.now, .has_key = true, .has_place = true, .sent = SentChanges{}});
    EXPECT_EQ(summarise(), "mining finality admins:  0");
    connect("alice");
    EXPECT_EQ(summarise(), "mining finality admins: invite 0");
}

TEST_F(SurvivalTest, two_witnesses_need_a_third) {
    connect("alice");
    set_roles("alice", {"miner", "witness"});
    EXPECT_EQ(summarise(), "mining finality admins: start 1");
    vote({"founder", "alice"});
    EXPECT_EQ(summarise(), "mining finality admins: invite 0");
    connect("bob");
    EXPECT_EQ(summarise(), "finality admins: promote 1 miner witness");
}

TEST_F(SurvivalTest, a_witness_counts_only_while_it_is_connected) {
    promote_both();
    EXPECT_EQ(summarise(), "admins: admins 0");
    view.members.erase(view.members.begin());
    EXPECT_EQ(summarise(), "mining finality admins: start 1");
}

TEST_F(SurvivalTest, two_nodes_that_cannot_connect_need_an_open_port) {
    promote_both();
    const auto describe = [](std::map<base::WalletId, std::int64_t> connections) {
        return engine::Site{
            engine::SiteFacts{"1.8.0", 4, true, engine::SiteVoting::yes, std::move(connections)},
            true, 1};
    };
    engine::SiteReports reports{.voters = 3};
    reports.sites = {{id("founder"), describe({{id("alice"), 4}, {id("bob"), 4}})},
                     {id("alice"), describe({{id("founder"), 4}})},
                     {id("bob"), describe({{id("founder"), 4}})}};
    for (const char* own : {"founder", "alice"}) {
        info.wallet = base::text(net.key(own).id());
        reports.own = id(own);
        reports.connections = reports.sites.at(id(own)).facts.value().connections;
        view.members.clear();
        view.sites = std::make_shared<engine::SiteTable>(reports, *view.sites, view.now);
        EXPECT_EQ(summarise(), "admins: admins 0") << "they may still be connecting";
        view.now.seconds += 30;
        EXPECT_EQ(summarise(), "finality admins: connect 1");
    }
}

TEST_F(SurvivalTest, private_values_and_files_need_a_second_node) {
    promote_both();
    set_roles("founder", {"admin", "miner", "reads_notes", "witness"});
    info.attachments.lacks_copies = true;
    EXPECT_EQ(summarise(), "values files admins: read 1 reads_notes");
    set_roles("bob", {"miner", "reads_notes", "witness"});
    EXPECT_EQ(summarise(), "files admins: files 0");
}

TEST_F(SurvivalTest, the_second_copy_goes_to_the_node_that_reads_most_already) {
    promote_both();
    set_roles("founder", {"admin", "miner", "reads_grades", "reads_transcripts", "witness"});
    for (const auto& [institute, other] : {std::pair{"alice", "bob"}, {"bob", "alice"}}) {
        set_roles(institute, {"miner", "reads_grades", "witness"});
        set_roles(other, {"miner", "witness"});
        EXPECT_EQ(summarise(), "values admins: read 1 reads_transcripts");
        EXPECT_EQ(base::loose::list_texts(find_next(), "wallets").at(0), base::text(id(institute)));
    }
}

TEST_F(SurvivalTest, no_further_node_reads_because_a_reader_is_offline) {
    promote_both();
    set_roles("founder", {"admin", "miner", "reads_notes", "witness"});
    const auto seq = ledger::last_seq(view.tip->state, id("founder")).seq + 1;
    const auto carol = ledger::register_wallet_action(net.wallet_token("carol", true), {});
    view.tip = net.mine({net.tx("founder", seq, {carol})}).value();
    set_roles("carol", {"miner", "reads_notes"});
    EXPECT_EQ(summarise(), "values admins: start 1");
}

TEST_F(SurvivalTest, the_step_says_what_a_role_opens_to_whom) {
    promote_both();
    set_roles("founder", {"admin", "miner", "reads_students", "witness"});
    const std::string source = R"(contract school version 1;
        collection students { key id: int; name: private string(1..9); room: int;
                              born?: private date; create by clerk; })";
    ledger::Overlay records{&view.tip->state};
    records.put(ledger::contract_key("school"),
                lang::contract_payload(lang::compile(source).value(), source, {}));
    ledger::put_collection_owner(records, "students", {"school", false, false});
    view.tip = std::make_shared<chain::ValidBlock>(*view.tip, view.tip->parent,
                                                   view.tip->state.with(records.diff()));
    EXPECT_EQ(base::write_json(base::loose::member_or_null(find_next(), "opens")),
              R"({"students":["name","born"]})");
    EXPECT_TRUE(base::loose::text_or_empty(find_next(), "text")
                    .contains("That opens students (name, born) to everyone who runs that node."));
}

TEST_F(SurvivalTest, the_last_step_is_to_drop_alone) {
    promote_both();
    const auto seq = ledger::last_seq(view.tip->state, id("founder")).seq + 1;
    const std::set<std::string> roles{"admin", "miner", "witness"};
    const base::Json::Array actions{net.set_roles("alice", roles), net.set_roles("bob", roles)};
    const auto change = base::Json::object({{"action", "propose_change"}, {"actions", actions}});
    view.tip = net.mine({net.tx("founder", seq, {change})}).value();
    EXPECT_EQ(summarise(), ":  0");
    info.alone = view.may_mine = true;
    EXPECT_EQ(summarise(), ": alone 0");
}

}  // namespace api
