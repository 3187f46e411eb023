// SPDX-License-Identifier: Apache-2.0
#include "node/serving/transaction_waits.hpp"

#include <gtest/gtest.h>

#include <future>

#include "base/hash.hpp"
#include "chain/test_network.hpp"

namespace node {

using api::WaitGoal;
using namespace std::chrono_literals;

namespace {

struct Waits : testing::Test {
    chain::TestNetwork net{{}, 2};
    std::string token = net.tx("bob", 1, {chain::note("Zoë")});
    base::EntryId id{base::sha256(token)};
    engine::View view;
    base::Latest<engine::View> latest;
    std::vector<std::string> answers;
    TransactionWaits waits{latest};

    Waits() {
        view.tip = view.final = net.chain->tip();
        view.now = net.next_time();
        view.finality_pending = true;
        latest.set(std::make_shared<const engine::View>(view));
    }
    /// Does what ApiServer::publish does.
    void publish() {
        const bool may_end_waits = api::may_end_waits(*latest.get(), view);
        latest.set(std::make_shared<const engine::View>(view));
        if (may_end_waits) waits.update();
    }
    void make_pending() {
        engine::PendingTransaction pending;
        pending.token = token;
        view.pending = view.pending.put(id.hash, pending);
        publish();
    }
    void mine() {
        view.tip = net.mine({token}).value();
        view.blocks = net.chain->blocks();
        view.pending = {};
        publish();
    }
    void lead() { view.leader = base::WalletId{net.key("founder").id().hash}; }

    /// The answer becomes "final", the status, or "unknown".
    TransactionWaits::Waiter make_waiter(WaitGoal goal, const std::string& client = "a") {
        const auto respond = [this](http::Reply reply) {
            reply.finish();
            const auto json = *base::parse_json(reply->body);
            answers.push_back(*json.find("final")->boolean() ? "final"
                                                             : *json.find("status")->string());
        };
        return {id,     goal,    std::chrono::steady_clock::now() + 1h,
                client, respond, [this] { answers.emplace_back("unknown"); }};
    }
    void wait(WaitGoal goal, const std::string& client = "a") {
        waits.add(make_waiter(goal, client));
    }
    /// Returns the answers since the last call.
    std::string take() {
        std::string text;
        for (const auto& answer : std::exchange(answers, {})) text += answer + ';';
        return text;
    }
};

}  // namespace

TEST_F(Waits, end_with_the_view_in_which_an_unknown_transaction_reaches_their_goal) {
    lead();
    for (const auto goal : {WaitGoal::final, WaitGoal::saved, WaitGoal::block}) wait(goal);
    make_pending();
    EXPECT_EQ(take(), "");
    mine();
    EXPECT_EQ(take(), "in_block;");
    view.final = view.tip;
    publish();
    EXPECT_EQ(take(), "final;final;");
    wait(WaitGoal::final);
    EXPECT_EQ(take(), "final;");
}

TEST_F(Waits, accept_a_block_as_saved_only_if_finality_is_slow_or_late) {
    mine();
    wait(WaitGoal::saved);
    EXPECT_EQ(take(), "in_block;") << "without a leader";
    lead();
    const auto healthy = view;
    const std::vector<std::function<void()>> failures{
        [&] { view.is_leader_late = true; }, [&] { view.finality_pending = false; },
        [&] { view.now.seconds += api::kLateFinalitySeconds + 1; }};
    for (const auto& fail : failures) {
        view = healthy;
        publish();
        wait(WaitGoal::saved);
        EXPECT_EQ(take(), "");
        fail();
        publish();
        EXPECT_EQ(take(), "in_block;");
    }
}

TEST_F(Waits, for_an_own_block_end_when_a_member_has_it) {
    view.miner = net.key("founder").id();
    view.members[{1}] = {{}, view.tip->id()};
    wait(WaitGoal::block);
    mine();
    EXPECT_EQ(take(), "");
    view.members[{1}].head = view.tip->id();
    publish();
    EXPECT_EQ(take(), "in_block;");
}

TEST_F(Waits, outlast_a_reorganisation_and_end_if_the_transaction_is_lost) {
    wait(WaitGoal::final);
    mine();
    view.tip = view.final;
    make_pending();
    EXPECT_EQ(take(), "");
    const engine::LostTransaction lost{token, id, {}, 1, {}, base::Refusal{base::Fault::seq_used},
                                       {},    {}, {}};
    view.pending = {};
    view.lost = std::make_shared<const engine::LostList>(
        1, std::make_shared<const engine::LostTransaction>(lost));
    publish();
    EXPECT_EQ(take(), "lost;");
}

TEST_F(Waits, end_at_their_own_deadline) {
    wait(WaitGoal::final);
    std::promise<void> ended;
    auto waiter = make_waiter(WaitGoal::final);
    waiter.deadline = std::chrono::steady_clock::now() + 10ms;
    waiter.respond_if_unknown = [&] { ended.set_value(); };
    waits.add(waiter);
    ended.get_future().wait();
    EXPECT_EQ(take(), "");
    waits.stop();
    EXPECT_EQ(take(), "unknown;");
}

TEST_F(Waits, get_the_present_state_when_the_node_stops) {
    make_pending();
    wait(WaitGoal::final);
    waits.cancel(waits.add(make_waiter(WaitGoal::final)).value());
    waits.stop();
    EXPECT_EQ(take(), "pending;");
    wait(WaitGoal::final);
    EXPECT_EQ(take(), "pending;");
}

TEST_F(Waits, beyond_the_limits_get_the_present_state_at_once) {
    make_pending();
    for (std::size_t i = 0; i < TransactionWaits::kWaitsPerAddressMax; ++i) wait(WaitGoal::final);
    EXPECT_EQ(take(), "");
    wait(WaitGoal::final);
    EXPECT_EQ(take(), "pending;");
    for (auto i = TransactionWaits::kWaitsPerAddressMax; i < TransactionWaits::kWaitsMax; ++i)
        wait(WaitGoal::final, std::to_string(i));
    EXPECT_EQ(take(), "");
    wait(WaitGoal::final, "b");
    EXPECT_EQ(take(), "pending;");
}

}  // namespace node
