// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <functional>

#include "api/status/advice.hpp"
#include "api/status/disk_forecast.hpp"
#include "api/status/health.hpp"
#include "api/status/status.hpp"
#include "base/time_text.hpp"
#include "chain/test_network.hpp"
#include "tests/keys/test_keys.hpp"

namespace api {

namespace {

/// A node without problems.
struct StatusSources {
    chain::TestNetwork net;
    engine::View view;
    NodeInfo info;

    StatusSources() {
        EXPECT_TRUE(net.mine({net.tx("bob", 1, {chain::note("one")})}).has_value());
        view.genesis = net.chain->genesis();
        view.tip = net.chain->tip();
        view.final = view.justified = view.checkpoint = net.chain->genesis();
        view.now = view.pending_since = view.tip->header().iat;
        view.best_peer_height = view.tip->height();
        view.ready_peers = 2;
        info.disk_free = std::int64_t{1} << 40;
        info.storage.resume_bytes = 5 << 20;
        info.swarm_port = 6'881;
    }
    /// Mines blocks up to this height.  No witness votes.
    void mine_to(std::int64_t height) {
        while (net.chain->tip()->height().value < height) {
            ASSERT_TRUE(net.mine({}).has_value());
            view.tip = net.chain->tip();
            if (view.tip->height().value % view.tip->params().checkpoint_interval == 0)
                view.checkpoint = view.tip;
        }
        view.now = view.pending_since = view.tip->header().iat;
        view.best_peer_height = view.tip->height();
        view.voters = 1;
    }
    std::string wallet(const char* name) { return base::text(net.key(name).id()); }
    /// Replaces the key of the only witness with that of `name`.
    void replace_key_of_founder(const char* name) {
        const auto action = net.set_key("founder", name);
        const auto seq = ledger::last_seq(net.chain->tip()->state, {net.key("founder").id().hash});
        ASSERT_TRUE(net.mine({net.tx("founder", seq.seq + 1, {action})}, "alice").has_value());
        view.tip = net.chain->tip();
    }
    void refuse(base::Fault fault, std::int64_t age) {
        view.last_refusal =
            engine::LastRefusal{base::Refusal{fault}, "block 7", {view.now.seconds - age}};
    }
};

struct Problem {
    const char* name;
    std::function<void(StatusSources&)> cause;
    const char* advice;  // a part of it
};

}  // namespace

TEST(Advice, is_empty_if_all_is_well) {
    StatusSources node;
    EXPECT_TRUE(advice(node.view, node.info).empty());
    node.view.ready_peers = 0;
    node.info.started = node.view.now;
    node.info.disk_free = 34 << 20;
    EXPECT_TRUE(advice(node.view, node.info).empty());
    node.info.alone = true;
    node.refuse(base::Fault::time_in_future, 3'600);
    node.info.wallet = "someone";
    node.view.may_mine = true;
    node.view.now.seconds += 86'400;  // an idle network makes no blocks
    node.view.pending_since = node.view.now;
    EXPECT_TRUE(advice(node.view, node.info).empty());
}

TEST(Advice, a_node_that_needs_no_peers_ignores_the_height_that_a_stranger_claims) {
    StatusSources node;
    node.info.alone = true;
    node.view.best_peer_height.value += 5;
    EXPECT_TRUE(advice(node.view, node.info).empty());
}

TEST(Advice, names_each_problem) {
    const std::vector<Problem> problems{
        {"disk", [](StatusSources& n) { n.info.disk_free = 3 << 20; },
         "nearly full: 3 MiB are free"},
        {"slow clock", [](StatusSources& n) { n.view.clock_error = -90; }, "is 90 s behind"},
        {"fast clock", [](StatusSources& n) { n.view.clock_error = 3'600; }, "is 3600 s ahead"},
        {"no peer", [](StatusSources& n) { n.view.ready_peers = 0; }, "TCP port 6881"},
        {"behind", [](StatusSources& n) { n.view.best_peer_height.value += 5; }, "is catching up"},
        {"block of the future",
         [](StatusSources& n) {
             n.view.best_peer_height.value += 5;
             n.refuse(base::Fault::time_in_future, 5);
         },
         "Check the clock of this machine"},
        {"member with another final chain",
         [](StatusSources& n) {
             n.view.members[{1}] = {};
             n.view.best_peer_height.value += 5;
             n.view.conflicts[{1}] = {{0}, {base::sha256("another block")}};
         },
         "may have two final chains"},
        {"replication", [](StatusSources& n) { n.info.replication = {std::nullopt, true}; },
         "PostgreSQL is interrupted"},
        {"unregistered wallet", [](StatusSources& n) { n.info.wallet = n.wallet("dave"); },
         "an admin must admit it"},
        {"wallet that is no miner", [](StatusSources& n) { n.info.wallet = n.wallet("bob"); },
         " miner`."},
        {"conflict", [](StatusSources& n) { n.view.has_conflict = true; },
         "jotchain chain pin HEIGHT.ID"},
        {"equivocation", [](StatusSources& n) { n.view.equivocations.push_back({"a", "b"}); },
         "finality.evidence"},
        {"witnesses offline", [](StatusSources& n) { n.mine_to(13); },
         "0 of 1 witnesses have voted for block 12, and at least 1 more must vote"},
        {"old program",
         [](StatusSources& n) {
             auto other = std::make_shared<chain::ValidBlock>(*n.view.tip, n.view.tip->parent,
                                                              n.view.tip->state);
             other->rules.version = 5;
             n.view.tip = other;
         },
         "the network uses protocol version 5"},
        {"no miner",
         [](StatusSources& n) {
             n.view.pending_count = 1;
             n.view.now.seconds += 301;
         },
         "have waited 5 min for a block. The miner "},
        {"hanging loop", [](StatusSources& n) { n.info.stalled_seconds = 12; }, "a step for 12 s"},
        {"filling disk", [](StatusSources& n) { n.info.disk_use_per_day = n.info.disk_free / 10; },
         "full in about 9 days"}};
    for (const auto& [name, cause, expected] : problems) {
        StatusSources node;
        cause(node);
        const auto sentences = advice(node.view, node.info);
        ASSERT_EQ(sentences.size(), 1U) << name;
        EXPECT_NE(sentences[0].find(expected), std::string::npos) << sentences[0];
    }
}

TEST(Advice, is_empty_if_votes_are_missing_only_for_the_newest_checkpoint) {
    StatusSources node;
    node.mine_to(12);
    EXPECT_TRUE(advice(node.view, node.info).empty());
    node.mine_to(13);
    node.view.votes = 1;  // the witness is back
    EXPECT_TRUE(advice(node.view, node.info).empty());
}

TEST(Advice, names_the_witnesses_that_do_not_vote) {
    StatusSources node;
    node.mine_to(4);
    const auto vote = node.net.vote("founder", *node.net.chain->tip());
    ASSERT_TRUE(node.net.mine({vote}).has_value());
    node.mine_to(17);
    const auto sentences = advice(node.view, node.info);
    ASSERT_EQ(sentences.size(), 1U);
    EXPECT_NE(sentences[0].find("do not vote: founder (since block 8 at " +
                                base::utc_text(node.view.tip->ancestor({8})->header().iat) + ", "),
              std::string::npos)
        << sentences[0];
    EXPECT_NE(sentences[0].find("jotchain finality recover"), std::string::npos);
    node.view.witness = engine::WitnessStatus::no_vote_history;
    EXPECT_TRUE(advice(node.view, node.info).at(0).contains("--vote-without-history"));
}

TEST(Advice, says_when_a_node_votes_with_neither_the_old_nor_the_new_key_of_its_wallet) {
    StatusSources node;
    node.replace_key_of_founder("carol");
    node.info.wallet = node.wallet("carol");
    node.view.may_mine = true;
    while (node.net.chain->tip()->height().value < 16)
        ASSERT_TRUE(node.net.mine({}, "alice").has_value());
    node.view.tip = node.view.checkpoint = node.net.chain->tip();
    node.mine_to(16);  // mines nothing more
    const auto sentences = advice(node.view, node.info);
    ASSERT_EQ(sentences.size(), 1U);
    EXPECT_NE(sentences[0].find("neither the old nor the new key"), std::string::npos)
        << sentences[0];
}

TEST(Advice, says_when_the_wallet_of_a_node_has_replaced_its_key) {
    StatusSources node;
    node.replace_key_of_founder("carol");
    node.info.wallet = node.wallet("founder");
    const auto sentences = advice(node.view, node.info);
    ASSERT_EQ(sentences.size(), 1U);
    EXPECT_NE(sentences[0].find("has replaced the key that the node uses"), std::string::npos)
        << sentences[0];
}

TEST(Advice, is_empty_for_a_miner_that_must_wait_for_its_turn) {
    StatusSources node;
    node.info.wallet = node.wallet("alice");
    node.view.may_mine = false;  // because of miner_spacing
    EXPECT_TRUE(advice(node.view, node.info).empty());
}

TEST(Advice, begins_with_the_most_urgent_problem) {
    StatusSources node;
    node.view.ready_peers = 0;
    node.view.pending_count = 1;
    node.view.now.seconds += 301;
    node.info.disk_free = 0;
    const auto document = status_document(node.view, node.info);
    const auto& shown = *document.find("advice")->array();
    ASSERT_EQ(shown.size(), 3U);
    EXPECT_NE(shown[0].string()->find("disk"), std::string::npos);
    EXPECT_NE(shown[1].string()->find("No peer"), std::string::npos);
}

TEST(Advice, waits_longer_for_a_block_if_a_miner_is_connected) {
    StatusSources node;
    node.view.pending_count = 1;
    node.view.now.seconds += 300;
    EXPECT_TRUE(advice(node.view, node.info).at(0).contains("alice is not connected"));
    node.view.members[{1}] = {{node.net.key("alice").id().hash}, node.view.tip->id()};
    EXPECT_TRUE(advice(node.view, node.info).empty());
    ++node.view.now.seconds;
    EXPECT_TRUE(advice(node.view, node.info).at(0).contains("alice is connected but sends no"));
}

TEST(Readiness, fails_for_each_reason) {
    const std::vector<Problem> problems{
        {"low disk", [](StatusSources& n) { n.view.pauses.set(engine::Pause::low_disk, true); },
         "nearly full"},
        {"saving", [](StatusSources& n) { n.view.pauses.set(engine::Pause::saving_behind, true); },
         "has saved"},
        {"history",
         [](StatusSources& n) { n.view.pauses.set(engine::Pause::unvalidated_history, true); },
         "not validated"},
        {"conflict", [](StatusSources& n) { n.view.has_conflict = true; }, "last final block"},
        {"clock", [](StatusSources& n) { n.view.clock_error = 90; }, "90 s ahead"},
        {"no peer", [](StatusSources& n) { n.view.ready_peers = 0; }, "No peer"},
        {"behind", [](StatusSources& n) { n.view.best_peer_height.value += 5; }, "block 3 of 8"}};
    for (const auto& [name, cause, expected] : problems) {
        StatusSources node;
        EXPECT_EQ(readiness_response(node.view, node.info).status, 200);
        cause(node);
        const auto response = readiness_response(node.view, node.info);
        EXPECT_EQ(response.status, 503) << name;
        EXPECT_TRUE(response.body.contains(expected)) << response.body;
        EXPECT_EQ(health_response(node.info).status, 200) << name;
    }
}

TEST(Readiness, does_not_depend_on_the_claim_of_one_of_several_members) {
    StatusSources node;
    const auto status = [&] { return readiness_response(node.view, node.info).status; };
    node.view.best_peer_height = {100};
    node.view.members[{1}].height = {100};
    EXPECT_EQ(status(), 503);
    node.view.members[{2}].height = {7};
    EXPECT_EQ(status(), 200);
    node.view.is_catching_up = true;
    EXPECT_EQ(status(), 503);
}

TEST(DiskForecast, follows_steady_use_but_not_a_single_large_file) {
    constexpr std::int64_t kHour = 3'600;
    DiskForecast steady;
    DiskForecast once;
    for (std::int64_t hour = 0; hour < 200; ++hour) {
        steady.add({hour * kHour}, 1'000'000'000 - (hour * 60'000));
        EXPECT_EQ(steady.bytes_per_day(), hour < 6 ? 0 : 24 * 60'000) << hour;
        once.add({hour * kHour}, hour < 100 ? 1'000'000'000 : 1'000'000);
        EXPECT_EQ(once.bytes_per_day(), 0) << hour;
    }
    steady.add({0}, 0);
    EXPECT_EQ(steady.bytes_per_day(), 0) << "the clock was set back";
}

TEST(TimeText, agrees_with_the_calendar) {
    EXPECT_EQ(base::utc_text({0}), "1970-01-01T00:00:00Z");
    EXPECT_EQ(base::utc_text({951'868'799}), "2000-02-29T23:59:59Z");
    EXPECT_EQ(base::utc_text({1'798'761'599}), "2026-12-31T23:59:59Z");
    EXPECT_EQ(base::utc_text({4'107'542'400}), "2100-03-01T00:00:00Z");
}

TEST(Status, shows_lost_transactions_until_they_are_sent_again) {
    StatusSources node;
    engine::LostList list;
    for (int i = 0; i < 7; ++i) {
        const auto token = "token " + std::to_string(i);
        engine::LostTransaction lost{token,  {base::sha256(token)},
                                     {},     i + 1,
                                     {},     base::Refusal{base::Fault::token_expired},
                                     {{29}}, {},
                                     {}};
        if (i == 6) lost.sent_again = lost.id;
        list.push_back(std::make_shared<const engine::LostTransaction>(lost));
    }
    node.view.lost = std::make_shared<const engine::LostList>(list);
    const auto document = status_document(node.view, node.info);
    const auto& lost = *document.find("lost");
    EXPECT_EQ(*lost.find("count")->integer(), 6);
    const auto& newest = *lost.find("newest")->array();
    ASSERT_EQ(newest.size(), 5U);
    EXPECT_EQ(*newest[0].find("seq")->integer(), 6);
    EXPECT_EQ(*newest[0].find("was_in_block")->integer(), 29);
    EXPECT_EQ(*newest[0].find("reason")->string(), "Token has expired");
}

TEST(Status, shows_how_many_votes_the_newest_checkpoint_needs) {
    StatusSources node;
    const auto missing = [&] {
        return *status_document(node.view, node.info).find("finality")->find("missing")->integer();
    };
    EXPECT_EQ(missing(), 0) << "there is no checkpoint yet";
    node.mine_to(4);
    EXPECT_EQ(missing(), 1);
    node.view.voters = 4;
    EXPECT_EQ(missing(), 3);
    node.view.votes = 2;
    EXPECT_EQ(missing(), 1);
    node.view.votes = 4;
    EXPECT_EQ(missing(), 0);
}

TEST(Status, counts_a_node_with_two_connections_once) {
    StatusSources node;
    node.info.peers = {{"127.0.0.1:6883", "aa", true},
                       {"127.0.0.1:6883", "aa", false},
                       {"127.0.0.1:6881", "bb", true}};
    const auto document = status_document(node.view, node.info);
    EXPECT_EQ(*document.find("connected_nodes")->integer(), 2);
    EXPECT_EQ(document.find("peers")->array()->size(), 3U);
}

TEST(Status, warns_of_a_faulty_libtorrent_only_if_other_machines_can_reach_it) {
    StatusSources node;
    EXPECT_EQ(status_document(node.view, node.info).find("warnings"), nullptr);
    node.info.has_faulty_libtorrent = true;
    const auto document = status_document(node.view, node.info);
    ASSERT_NE(document.find("warnings"), nullptr);
    EXPECT_TRUE(base::write_json(*document.find("warnings")).contains("TCP port 6881"));
    EXPECT_TRUE(advice(node.view, node.info).empty());
    node.info.listens_locally = true;
    EXPECT_EQ(status_document(node.view, node.info).find("warnings"), nullptr);
}

TEST(Status, shows_the_clock_the_difficulty_of_the_next_block_and_the_lowest) {
    StatusSources node;
    node.view.clock_error = 90;
    const auto document = status_document(node.view, node.info);
    EXPECT_EQ(*document.find("clock_error")->integer(), 90);
    EXPECT_EQ(*document.find("difficulty_min")->integer(), node.view.tip->params().difficulty_min);
    EXPECT_EQ(
        *document.find("difficulty")->integer(),
        chain::next_difficulty(chain::header_parent(*node.view.tip), node.view.tip->params()));
}

TEST(Status, warns_while_the_chain_grows_without_transactions) {
    StatusSources node;
    node.mine_to(200);
    EXPECT_TRUE(list_warnings(node.view, node.info).empty());
    node.mine_to(210);
    ASSERT_EQ(list_warnings(node.view, node.info).size(), 1U);
    EXPECT_TRUE(list_warnings(node.view, node.info).front().contains("is from founder."));
    node.view.now.seconds += 600;
    EXPECT_TRUE(list_warnings(node.view, node.info).empty());
}

TEST(Status, warns_of_a_witness_after_two_minutes_and_gives_no_advice) {
    StatusSources node;
    const base::WalletId own{node.net.key("founder").id().hash};
    const engine::SiteReports reports{
        .own = own,
        .sites = {{own, {.facts = engine::SiteFacts{}}},
                  {{node.net.key("alice").id().hash}, {.voters = 1}},
                  {{node.net.key("bob").id().hash}, {.is_miner = true}}}};
    node.view.sites = std::make_shared<engine::SiteTable>(reports, *node.view.sites, node.view.now);
    node.view.now.seconds += 119;
    EXPECT_TRUE(list_warnings(node.view, node.info).empty());
    node.view.now.seconds += 1;
    ASSERT_EQ(list_warnings(node.view, node.info).size(), 1U);
    EXPECT_TRUE(list_warnings(node.view, node.info).front().contains("two minutes: alice. Ask"));
    EXPECT_TRUE(advice(node.view, node.info).empty());
}

TEST(Status, counts_a_witness_that_cannot_vote_as_absent_also_after_a_restart) {
    StatusSources node;
    const base::WalletId own{node.net.key("alice").id().hash};
    const base::WalletId witness{node.net.key("founder").id().hash};
    engine::SiteReports reports{
        .own = own,
        .connections = {{witness, 4}},
        .sites = {
            {own, {.facts = engine::SiteFacts{}}},
            {witness,
             {.facts = engine::SiteFacts{.voting = engine::SiteVoting::waits}, .voters = 1}}}};
    const auto start = [&] {
        node.view.sites =
            std::make_shared<engine::SiteTable>(reports, engine::SiteTable{}, node.view.now);
    };
    start();
    EXPECT_EQ(*status_document(node.view, node.info).find("finality")->find("stalled"),
              base::Json{true})
        << "the banner comes with the table";
    EXPECT_TRUE(list_warnings(node.view, node.info).empty());
    reports.absences[witness] = node.view.now;
    node.view.now.seconds += 120;
    start();
    EXPECT_TRUE(list_warnings(node.view, node.info)
                    .at(0)
                    .contains("unable to vote for more than two minutes: founder."));
}

}  // namespace api
