// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "api/respond.hpp"
#include "chain/test_network.hpp"
#include "ledger/members.hpp"

namespace api {

namespace {

/// The founder, alice and bob are the witnesses, and the founder and alice the miners.  This is the
/// founder's node.  That of alice is connected, and that of bob is off.
struct StopGuardTest : testing::Test {
    using Json = base::Json;

    chain::TestNetwork net{{}, 3};
    engine::View view;
    NodeInfo info;

    StopGuardTest() {
        view.genesis = net.chain->genesis();
        view.tip = net.chain->tip();
        view.witness = engine::WitnessStatus::votes;
        info.wallet = base::text(net.key("founder").id());
        apply(sign("founder", {net.set_roles("alice", {"miner", "witness"}),
                               net.set_roles("bob", {"witness"})}));
        while (view.tip->finality.voters.size() < 3) vote({"founder", "alice", "bob"});
        view.now = {view.tip->header().iat.seconds + 60};
        connect("alice");
    }
    base::WalletId id(const std::string& who) { return {net.key(who).id().hash}; }
    void connect(const std::string& who) { view.members[{view.members.size()}] = {id(who), {}}; }
    void vote(const std::vector<std::string>& witnesses) {
        std::vector<std::string> votes;
        if (view.tip->height().value % view.tip->params().checkpoint_interval == 0)
            for (const auto& who : witnesses) votes.push_back(net.vote(who, *view.tip));
        view.tip = net.mine(votes).value();
    }
    std::string sign(const std::string& who, Json::Array actions, std::int64_t skipped = 0) {
        const auto seq = ledger::last_seq(view.tip->state, id(who)).seq + 1 + skipped;
        return net.tx(who, seq, std::move(actions));
    }
    std::string sign_one(const std::string& who, const Json& action, std::int64_t skipped = 0) {
        return sign(who, Json::Array(1, action), skipped);
    }
    void apply(const std::string& token) {
        view.tip = net.mine({token}).value();
        ASSERT_EQ(view.tip->content.entries.size(), 1U);
    }

    Json revoke(const std::string& who) {
        return Json::object({{"action", "revoke_wallet"}, {"wallet", base::text(id(who))}});
    }
    Json take(const std::string& who, const char* role) {
        return Json::object({{"action", "set_roles"},
                             {"give", Json::Array{}},
                             {"take", Json::Array(1, role)},
                             {"wallet", base::text(id(who))}});
    }
    static Json propose(const Json& action) {
        return Json::object({{"action", "propose_change"}, {"actions", Json::Array(1, action)}});
    }

    Outcome post(const char* path, const char* type, const std::string& body,
                 const std::string& query = "") const {
        Request request{"POST", path, query, body, "127.0.0.1", "127.0.0.1:1", true};
        request.content_type = type;
        return respond(request, view, info);
    }
    /// Returns the refusal, or an empty text if the token goes to the engine.
    std::string submit(const std::string& token, const std::string& query = "") const {
        const auto outcome = post("/v1/tokens", "application/jwt", token, query);
        return std::holds_alternative<Command>(outcome) ? "" : std::get<Response>(outcome).body;
    }
};

constexpr const char* kBobIsOff = "witnesses that seem to be off: bob.";

}  // namespace

TEST_F(StopGuardTest, refuses_each_way_to_lose_a_second_witness_while_one_is_off) {
    for (const auto& action : {take("alice", "witness"), revoke("alice"),
                               net.set_key("alice", "carol"), take("founder", "witness")})
        for (const auto& wrapped : {action, propose(action)}) {
            const auto token = sign_one("founder", wrapped);
            EXPECT_THAT(submit(token), testing::HasSubstr(kBobIsOff)) << base::write_json(wrapped);
            EXPECT_EQ(submit(token, "force=true"), "");
        }
    EXPECT_THAT(submit(sign_one("alice", net.set_key("alice", "carol"))),
                testing::HasSubstr(kBobIsOff));
}

TEST_F(StopGuardTest, allows_these_steps_while_all_witnesses_run) {
    const auto expect_allowed = [this] {
        for (const auto& action :
             {take("alice", "witness"), revoke("alice"), net.set_key("alice", "carol")})
            EXPECT_EQ(submit(sign_one("founder", action)), "") << base::write_json(action);
    };
    view.now = view.tip->header().iat;
    expect_allowed();  // bob has just voted
    view.now.seconds += 60;
    connect("bob");
    expect_allowed();
}

TEST_F(StopGuardTest, does_not_count_the_last_votes_of_a_node_that_has_just_left) {
    view.now = view.departures[id("bob")] = view.tip->header().iat;
    EXPECT_THAT(submit(sign_one("founder", revoke("alice"))), testing::HasSubstr(kBobIsOff));
    connect("bob");
    EXPECT_EQ(submit(sign_one("founder", revoke("alice"))), "");
}

TEST_F(StopGuardTest, allows_the_removal_of_the_witness_that_is_off) {
    for (const auto& action : {take("bob", "witness"), revoke("bob"), net.set_key("bob", "carol")})
        EXPECT_EQ(submit(sign_one("founder", action)), "") << base::write_json(action);
}

TEST_F(StopGuardTest, allows_what_leaves_a_stalled_network_no_worse_off) {
    view.members.clear();
    EXPECT_EQ(submit(sign_one("founder", take("bob", "witness"))), "");
    EXPECT_THAT(submit(sign_one("founder", take("founder", "witness"))),
                testing::HasSubstr("stops_network"));
    EXPECT_THAT(submit(sign("founder", {revoke("alice"), revoke("bob")})),
                testing::HasSubstr("Without the votes of "));
}

TEST_F(StopGuardTest, does_not_count_a_node_that_has_lost_its_votes) {
    connect("bob");
    view.witness = engine::WitnessStatus::no_vote_history;
    EXPECT_THAT(submit(sign_one("founder", take("bob", "witness"))),
                testing::HasSubstr("seem to be off: founder."));
}

TEST_F(StopGuardTest, looks_into_an_approval) {
    apply(sign_one("founder", net.set_roles("bob", {"admin", "witness"})));
    const auto proposal = sign_one("founder", propose(take("alice", "witness")));
    apply(proposal);
    const auto approval =
        Json::object({{"action", "approve_change"}, {"change", base::hex(base::sha256(proposal))}});
    EXPECT_THAT(submit(sign_one("bob", approval)), testing::HasSubstr(kBobIsOff));
}

TEST_F(StopGuardTest, counts_the_transactions_that_come_before) {
    connect("bob");
    const auto first = sign_one("founder", revoke("alice"));
    const auto second = sign_one("founder", revoke("bob"), 1);
    ASSERT_EQ(submit(second), "");
    const auto body = Json::object({{"transactions", Json::Array{first, second}}});
    const auto batch =
        std::get<SubmitBatch>(post("/v1/batches", "application/json", base::write_json(body)));
    EXPECT_EQ(batch.tokens.size(), 1U);
    EXPECT_THAT(batch.refusal.value().body, testing::HasSubstr("stops_network"));

    const base::EntryId pending{base::sha256(first)};
    view.pending = view.pending.put(pending.hash, {first, pending, id("founder"), 1, 0, view.now});
    EXPECT_THAT(submit(second), testing::HasSubstr("stops_network"));
}

TEST_F(StopGuardTest, refuses_to_leave_only_miners_that_are_off) {
    EXPECT_EQ(submit(sign_one("founder", take("founder", "miner"))), "");
    view.members.clear();
    EXPECT_THAT(submit(sign_one("founder", take("founder", "miner"))),
                testing::HasSubstr("Without founder, this node knows of no miner"));
}

TEST_F(StopGuardTest, leaves_a_transaction_that_breaks_a_rule_to_the_engine) {
    EXPECT_EQ(submit(sign_one("bob", revoke("alice"))), "");
    EXPECT_EQ(submit(sign("founder", {revoke("alice"), revoke("dave")})), "");
    const auto leave = Json::object({{"action", "organisation.leave"}});
    EXPECT_EQ(submit(sign_one("founder", propose(leave))), "");
}

}  // namespace api
