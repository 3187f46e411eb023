// SPDX-License-Identifier: Apache-2.0
// What becomes of the transactions of the weaker side when a split ends.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "base/loose_json.hpp"
#include "engine/engine_fixture.hpp"
#include "lang/compiler.hpp"
#include "testnet/tickets_contract.hpp"

namespace engine {

namespace {

using testnet::add_ticket;
using testnet::claim_ticket;
using testnet::remark_on;

/// Bob and alice write at the node kWeak, and the founder at kStrong, whose chain wins.
class SplitRepair : public testing::Test {
  protected:
    static constexpr std::size_t kStrong = 0;
    static constexpr std::size_t kWeak = 1;

    SplitRepair() {
        std::vector<base::Json> functions;
        const auto contract = lang::compile(testnet::kTicketsSource).value();
        for (const auto& action : contract.actions) {
            auto payload = lang::payload(action, "");
            payload.set("iat", 0);
            functions.push_back(testnet::register_function(net.signer("founder"), payload));
        }
        EXPECT_TRUE(net.mine({net.tx("founder", ++seqs["founder"], functions)}).has_value());
        nodes.alone = true;
        nodes.restore_blocks(nodes.add_node("founder", VoteMemory{}, true), 3);
        nodes.restore_blocks(nodes.add_node("alice"), 3);
    }

    std::string sign(const std::string& who, const base::Json& action) {
        return net.tx(who, ++seqs[who], base::Json::Array(1, action));
    }
    std::string submit(std::size_t node, const std::string& who, const base::Json& action) {
        auto token = sign(who, action);
        const auto effects = nodes.handle(node, TokenSubmitted{1, token});
        EXPECT_TRUE(std::holds_alternative<Acceptance>(find_effect<Reply>(effects)->answer));
        return token;
    }
    /// The weak side mines one block, and the strong one enough for finality.
    void mine_both_sides() {
        nodes.now.seconds += 2;
        nodes.handle(kWeak, Tick{});
        nodes.mine_block(kWeak);
        mine_strong_side();
    }
    void mine_strong_side() {
        nodes.mines_empty_blocks = true;
        for (int block = 0; block < 12; ++block) {
            ++nodes.now.seconds;
            nodes.handle(kStrong, Tick{});
            nodes.mine_block(kStrong);
        }
    }
    /// The weak node only follows from now on, so the strong one must take its transactions.
    void repair() {
        nodes.connect(kStrong, kWeak);
        for (int round = 0; round < 4; ++round) {
            nodes.run_until_idle(false);
            nodes.handle(kWeak, Tick{});
            nodes.run_until_idle(false);
            mine_strong_side();
        }
        ASSERT_EQ(nodes.view(kWeak).tip->id(), nodes.view(kStrong).tip->id());
    }

    static base::EntryId id_of(const std::string& token) { return {base::sha256(token)}; }
    bool is_in_chain(const std::string& token) {
        return nodes.view(kStrong).tip->find_entry(id_of(token)) != nullptr;
    }
    const LostTransaction* find_dropped(const std::string& token) {
        const auto& list = *nodes.view(kWeak).lost;
        const auto found = std::ranges::find(list, id_of(token), &LostTransaction::id);
        return found == list.end() ? nullptr : found->get();
    }
    std::string read_ticket(const std::string& key, const char* column) {
        const auto text = nodes.view(kStrong).tip->state.get({"tickets", key});
        return base::loose::text_or_empty(base::parse_json(text.value_or("{}")).value(), column);
    }

    TestNetwork net;
    EngineNetwork nodes{net};
    std::map<std::string, std::int64_t> seqs{{"founder", 4}};
};

}  // namespace

TEST_F(SplitRepair, a_conflict_stands_in_a_block_and_the_later_work_applies) {
    submit(kStrong, "founder", claim_ticket("A", "founder"));
    submit(kStrong, "founder", claim_ticket("B", "founder"));
    const auto refused = submit(kWeak, "bob", claim_ticket("A", "bob"));
    submit(kWeak, "bob", claim_ticket("C", "bob"));
    submit(kWeak, "bob", claim_ticket("B", "bob"));
    submit(kWeak, "bob", add_ticket("bob"));
    mine_both_sides();
    repair();
    EXPECT_TRUE(is_in_chain(refused));
    EXPECT_EQ(read_ticket("A", "author"), "founder");
    EXPECT_EQ(read_ticket("C", "author"), "bob");
    EXPECT_EQ(read_ticket("T1", "author"), "bob");
    EXPECT_TRUE(nodes.view(kWeak).lost->empty());
    EXPECT_TRUE(nodes.view(kWeak).changed->empty()) << "only the time of the tickets differs";
}

TEST_F(SplitRepair, the_same_holds_for_transactions_that_were_in_no_block) {
    submit(kStrong, "founder", claim_ticket("A", "founder"));
    submit(kWeak, "bob", claim_ticket("A", "bob"));
    submit(kWeak, "bob", add_ticket("bob"));
    const auto dependent = submit(kWeak, "bob", remark_on("A", "of bob"));
    mine_strong_side();
    repair();
    EXPECT_EQ(read_ticket("T1", "author"), "bob");
    EXPECT_EQ(read_ticket("A", "remark"), "");
    EXPECT_NE(find_dropped(dependent), nullptr);
}

TEST_F(SplitRepair, a_correction_does_not_hit_the_record_that_has_got_its_running_number) {
    submit(kStrong, "founder", add_ticket("founder"));
    submit(kWeak, "bob", add_ticket("bob"));
    nodes.now.seconds += 2;
    nodes.handle(kWeak, Tick{});
    nodes.mine_block(kWeak);
    const auto of_colleague = submit(kWeak, "alice", remark_on("T1", "of bob"));
    mine_both_sides();
    repair();
    EXPECT_EQ(read_ticket("T2", "author"), "bob");
    EXPECT_EQ(read_ticket("T1", "remark"), "");
    EXPECT_NE(find_dropped(of_colleague), nullptr);
    const auto& changed = *nodes.view(kWeak).changed;
    ASSERT_EQ(changed.size(), 1U);
    EXPECT_EQ(base::write_json(changed[0].differences),
              R"([{"collection":"tickets","earlier_key":"T1","key":"T2"}])");
    EXPECT_EQ(ChangedResult::from_json(changed[0].to_json()).value().to_json(),
              changed[0].to_json());
}

TEST_F(SplitRepair, a_transaction_is_lost_only_when_a_final_block_excludes_it) {
    const auto token = sign("bob", add_ticket("bob"));
    nodes.handle(kWeak, TransactionRestored{token, true});
    auto dropped = *find_dropped(token);
    EXPECT_FALSE(dropped.is_lost(*nodes.view(kStrong).tip));
    seqs["bob"] = 0;
    submit(kStrong, "bob", add_ticket("another"));
    const auto before = nodes.view(kStrong).tip;
    mine_strong_side();
    EXPECT_TRUE(dropped.is_lost(*nodes.view(kStrong).tip));
    dropped.exp = before->header().iat;
    EXPECT_FALSE(dropped.is_lost(*before));
    --dropped.exp.seconds;
    EXPECT_TRUE(dropped.is_lost(*before));
}

TEST_F(SplitRepair, the_successors_of_a_replaced_transaction_do_not_apply_by_themselves) {
    submit(kWeak, "bob", claim_ticket("A", "bob"));
    const auto original = submit(kWeak, "bob", add_ticket("bob"));
    seqs["bob"] = 0;
    submit(kStrong, "bob", add_ticket("bob"));  // bob has given up the first, and signed the second
    mine_both_sides();
    repair();
    EXPECT_FALSE(is_in_chain(original));
    EXPECT_EQ(read_ticket("T2", "author"), "");
}

TEST_F(SplitRepair, a_correction_needs_a_check_although_its_number_is_used) {
    submit(kStrong, "bob", add_ticket("elsewhere"));
    submit(kStrong, "bob", add_ticket("elsewhere"));
    seqs["bob"] = 0;
    submit(kWeak, "bob", add_ticket("bob"));
    const auto correction = submit(kWeak, "bob", remark_on("T1", "of bob"));
    mine_both_sides();
    repair();
    ASSERT_NE(find_dropped(correction), nullptr);
    EXPECT_TRUE(find_dropped(correction)->needs_check());
}

TEST_F(SplitRepair, a_restart_does_not_revive_a_dropped_transaction) {
    const auto token = sign("bob", add_ticket("bob"));
    nodes.handle(kWeak, TransactionRestored{token, true});
    EXPECT_EQ(nodes.view(kWeak).pending_count, 0U);
    EXPECT_NE(find_dropped(token), nullptr);
}

TEST_F(SplitRepair, a_peer_takes_nothing_behind_a_failure_that_its_sender_may_not_know) {
    submit(kStrong, "founder", claim_ticket("A", "founder"));
    mine_strong_side();
    const auto failing = sign("bob", claim_ticket("A", "bob"));
    const auto next = sign("bob", remark_on("A", "of bob"));
    const auto last = sign("bob", remark_on("A", "again"));
    nodes.connect_peer(kStrong, {7}, weak_hello(net));
    nodes.receive(kStrong, {7}, wire::Entries{{last, failing, next}});
    mine_strong_side();
    EXPECT_TRUE(is_in_chain(failing));
    EXPECT_FALSE(is_in_chain(next));
    nodes.receive(kStrong, {7}, wire::Entries{{next}});
    mine_strong_side();
    EXPECT_TRUE(is_in_chain(next));
    EXPECT_FALSE(is_in_chain(last));
}

}  // namespace engine
