// SPDX-License-Identifier: Apache-2.0
// The advice, the readiness and the metrics of a node whose network has protocol version 2.
#include "api/status/advice/leader_advice.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string_view>

#include "api/status/advice.hpp"
#include "api/status/health.hpp"
#include "api/status/metrics.hpp"
#include "chain/test_network.hpp"

namespace api {

namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

/// The node of the miner alice.  The founder leads, and is the only witness.
struct LeaderStatus : testing::Test {
    LeaderStatus() {
        mine_to(3);
        view.genesis = view.final = view.justified = net.chain->genesis();
        view.ready_peers = view.voters = 1;
        view.leader = wallet("founder");
        view.miner = net.key("alice").id();
        view.may_mine = true;
        view.members[{1}].wallet = wallet("founder");
        info.wallet = base::text(*view.miner);
        info.task = NodeInfo::Task::mine;
        info.disk_free = std::int64_t{1} << 40;
    }
    base::WalletId wallet(const char* name) { return {net.key(name).id().hash}; }
    void vote_for_tip() {
        EXPECT_TRUE(net.mine({net.vote("founder", *net.chain->tip())}).has_value());
    }
    void mine_to(std::int64_t height) {
        while (net.chain->tip()->height().value < height) ASSERT_TRUE(net.mine({}).has_value());
        view.checkpoint = view.tip = net.chain->tip();
        view.now = view.pending_since = view.tip->header().iat;
        view.best_peer_height = view.tip->height();
    }
    [[nodiscard]] std::vector<std::string> sentences() const { return advice(view, info); }
    [[nodiscard]] bool is_ready() const { return readiness_response(view, info).status == 200; }
    [[nodiscard]] double metric(std::string_view name) const {
        for (const auto& section : metric_sections())
            for (const auto& row : section.metrics)
                if (row.name == name) return row.read({view, info}).at(0).value;
        return -1;
    }

    chain::TestNetwork net{{.checkpoint_interval = 1}, 2};
    engine::View view;
    NodeInfo info;
};

}  // namespace

TEST_F(LeaderStatus, a_miner_that_rests_is_healthy) {
    view.pending_count = 1;
    view.finality_pending = true;
    view.now.seconds += 2;
    EXPECT_THAT(sentences(), IsEmpty());
    EXPECT_TRUE(is_ready());
    EXPECT_EQ(metric("jotchain_protocol_version"), 2);
    EXPECT_EQ(metric("jotchain_leading"), 0);
    view.miner = net.key("founder").id();
    EXPECT_EQ(metric("jotchain_leading"), 1);
}

TEST_F(LeaderStatus, a_late_leader_is_named_if_nobody_takes_over) {
    view.is_leader_late = true;
    EXPECT_EQ(metric("jotchain_leader_late"), 1);
    view.now.seconds += 630;  // an idle network needs a block after 600 s
    EXPECT_THAT(sentences(), IsEmpty());
    view.finality_pending = true;
    EXPECT_THAT(sentences(),
                ElementsAre(HasSubstr("founder is late: a block has been due for 10")));
    view.finality_pending = false;
    view.pending_count = 1;
    view.pending_since = {view.now.seconds - 30};
    EXPECT_THAT(sentences(), IsEmpty());
    ++view.now.seconds;
    EXPECT_THAT(sentences(),
                ElementsAre(HasSubstr("founder is late: a block has been due for 31")));
}

TEST_F(LeaderStatus, a_node_without_peers_does_not_blame_the_leader) {
    view.is_leader_late = view.finality_pending = true;
    view.now.seconds += 60;
    view.ready_peers = 0;
    EXPECT_THAT(sentences(), ElementsAre(HasSubstr("No peer is connected")));
}

TEST_F(LeaderStatus, a_distrusted_miner_is_named_while_it_has_the_role) {
    view.failed_leaders = {{wallet("founder"), 2, true, false}};
    EXPECT_THAT(sentences(), IsEmpty());
    EXPECT_EQ(metric("jotchain_distrusted_leaders"), 0);
    view.failed_leaders = {{wallet("founder"), 3, false, true}, {wallet("bob"), 4, false, true}};
    const auto command = "jotchain roles " + base::text(wallet("founder")) + " --take miner";
    EXPECT_THAT(sentences(), ElementsAre(AllOf(HasSubstr("founder has failed 3 times"),
                                               HasSubstr("was late"), HasSubstr(command))));
    EXPECT_EQ(metric("jotchain_leader_failures"), 7);
    EXPECT_EQ(metric("jotchain_distrusted_leaders"), 2);
    view.failed_leaders.front().has_equivocated = true;
    EXPECT_THAT(sentences(), ElementsAre(HasSubstr("two blocks with the same parent")));
    EXPECT_TRUE(is_ready());
}

TEST_F(LeaderStatus, blocks_of_a_few_seconds_may_be_underway) {
    const auto announce = [&](std::int64_t blocks) {
        view.best_peer_height = view.members[{1}].height = {view.tip->height().value + blocks};
    };
    view.now.seconds += 4;
    announce(64);
    EXPECT_TRUE(is_ready());
    EXPECT_THAT(sentences(), IsEmpty());
    announce(65);
    EXPECT_FALSE(is_ready());
    EXPECT_THAT(sentences(), ElementsAre(HasSubstr("is catching up")));
    ++view.now.seconds;
    announce(5);
    EXPECT_FALSE(is_ready());
    EXPECT_THAT(sentences(), ElementsAre(HasSubstr("is catching up")));
}

TEST_F(LeaderStatus, a_witness_that_misses_some_checkpoints_is_not_called_absent) {
    for (const std::int64_t height : {6, 12, 16}) {
        vote_for_tip();
        mine_to(height);
    }
    EXPECT_THAT(sentences(), IsEmpty());
    EXPECT_EQ(metric("jotchain_finality_late"), 0);
    mine_to(19);
    EXPECT_EQ(metric("jotchain_finality_late"), 1);
    EXPECT_THAT(sentences(),
                ElementsAre(AllOf(HasSubstr("No block after"), Not(HasSubstr("do not vote:")))));
    mine_to(20);
    EXPECT_THAT(sentences(), ElementsAre(HasSubstr("do not vote: founder (since block 13 at ")));
}

}  // namespace api
