// SPDX-License-Identifier: Apache-2.0
// The pool of a node that leaves the next block to a leader.
#include <gtest/gtest.h>

#include <string>
#include <variant>
#include <vector>

#include "chain/test_network.hpp"
#include "engine/transactions/pool.hpp"

namespace engine {

namespace {

/// The founder has enough pending transactions for the pool to defer further ones.
class DeferringPool : public testing::Test {
  protected:
    static constexpr auto kFirstExecutions = static_cast<std::int64_t>(kDeferFromSize);

    DeferringPool() {
        for (std::int64_t i = 0; i < kFirstExecutions; ++i)
            EXPECT_TRUE(defer(net.tx("founder", founders_seq++, {chain::note("x")})));
        EXPECT_FALSE(pool.has_deferred());
    }
    static base::EntryId id_of(const std::string& token) { return {base::sha256(token)}; }
    Pool::Outcome outcome_of(const std::string& token) {
        return pool.add_deferred(token, id_of(token), now, net.cache);
    }
    bool defer(const std::string& token) {
        return std::holds_alternative<Pool::Admission>(outcome_of(token));
    }
    bool submit(const std::string& token) {
        return std::holds_alternative<Pool::Admission>(pool.add(token, now, net.cache));
    }
    std::string note_of_alice(std::int64_t seq) { return net.tx("alice", seq, {chain::note("x")}); }
    /// The contract refuses this transaction.
    std::string failing(const std::string& who, std::int64_t seq, std::size_t padding = 0) {
        const auto deny = base::Json::object({{"action", "deny"}, {"text", "no"}});
        const auto payload =
            ledger::tx_payload({net.network(), seq, now, {now.seconds + 600}, {deny}});
        return jose::sign_token(net.signer(who), jose::Typ::transaction,
                                payload + std::string(padding, ' '));
    }
    std::vector<RemovedTransaction> mine(const std::vector<std::string>& entries) {
        return pool.set_tip(net.mine(entries).value(), {}, now, net.cache);
    }
    std::int64_t next_seq_of_alice() {
        return *pool.next_seq_by_wallet().find(net.key("alice").id().hash);
    }
    [[nodiscard]] std::int64_t executions() const { return pool.executions() - kFirstExecutions; }

    chain::TestNetwork net;
    Pool pool{net.chain->tip()};
    base::Time now = net.next_time();
    std::int64_t founders_seq = 5;
};

}  // namespace

TEST_F(DeferringPool, a_transaction_passes_through_without_an_execution) {
    for (std::int64_t seq = 1; seq <= 3; ++seq) ASSERT_TRUE(defer(note_of_alice(seq)));
    EXPECT_EQ(executions(), 0);
    EXPECT_EQ(std::get<base::Refusal>(outcome_of(note_of_alice(5))).fault, base::Fault::seq_gap);
    const auto* last = pool.find(id_of(note_of_alice(3)));
    EXPECT_TRUE(mine({note_of_alice(1), note_of_alice(2)}).empty());
    EXPECT_EQ(pool.size(), kDeferFromSize + 1);
    EXPECT_EQ(pool.find(last->id), last) << "the pool was not rebuilt";
    EXPECT_EQ(next_seq_of_alice(), 4);
    EXPECT_TRUE(mine({last->token}).empty());
    EXPECT_FALSE(pool.has_deferred());
    EXPECT_LE(executions(), 1) << "only the founder's first note reads what alice has written";
}

TEST_F(DeferringPool, a_client_causes_only_the_executions_of_its_wallet) {
    ASSERT_TRUE(defer(net.tx("founder", founders_seq, {chain::note("x")})));
    ASSERT_TRUE(defer(note_of_alice(1)));
    EXPECT_TRUE(submit(note_of_alice(2)));
    EXPECT_EQ(executions(), 2);
    EXPECT_TRUE(pool.has_deferred());
}

TEST_F(DeferringPool, a_failing_transaction_keeps_its_number_and_ends_what_the_wallet_has_here) {
    const auto invalid = failing("alice", 1);
    ASSERT_TRUE(defer(invalid) && defer(note_of_alice(2)));
    EXPECT_FALSE(submit(note_of_alice(1)));
    const auto removed = pool.take_invalid();
    ASSERT_EQ(removed.size(), 1U);
    EXPECT_EQ(removed[0].token, note_of_alice(2));
    EXPECT_NE(pool.find(id_of(invalid)), nullptr);
    EXPECT_EQ(next_seq_of_alice(), 2);
    EXPECT_FALSE(defer(note_of_alice(2)));
}

TEST_F(DeferringPool, executes_all_before_it_refuses_and_then_defers_none_until_the_next_tip) {
    ASSERT_TRUE(defer(note_of_alice(1)));
    EXPECT_FALSE(submit(failing("bob", 1)));
    EXPECT_FALSE(pool.has_deferred());
    EXPECT_TRUE(defer(note_of_alice(2)));
    EXPECT_FALSE(pool.has_deferred());
    EXPECT_TRUE(mine({}).empty());
    EXPECT_TRUE(defer(note_of_alice(3)));
    EXPECT_TRUE(pool.has_deferred());
}

TEST_F(DeferringPool, reports_a_transaction_whose_number_a_block_has_used) {
    const auto token = note_of_alice(1);
    ASSERT_TRUE(defer(token));
    const auto removed = mine({net.tx("alice", 1, {chain::note("another")})});
    ASSERT_EQ(removed.size(), 1U);
    EXPECT_EQ(removed[0].token, token);
    EXPECT_EQ(std::get<base::Refusal>(removed[0].why).fault, base::Fault::seq_used);
}

TEST_F(DeferringPool, executes_all_when_the_load_has_ended) {
    const auto of_founder = pool.transactions_for_next_block();
    ASSERT_TRUE(defer(failing("alice", 1)));
    EXPECT_TRUE(mine(of_founder).empty());
    EXPECT_TRUE(pool.has_failure({net.key("alice").id().hash}));
}

TEST_F(DeferringPool, is_like_an_ordinary_pool_after_it_has_executed_all) {
    Pool ordinary{net.chain->tip()};
    auto tokens = pool.transactions_for_next_block();
    for (const auto& token : {note_of_alice(1), note_of_alice(2), failing("alice", 3)}) {
        ASSERT_TRUE(defer(token));
        tokens.push_back(token);
    }
    for (const auto& token : tokens) ordinary.add_from_peer(token, id_of(token), now, net.cache);
    pool.execute_deferred(id_of(note_of_alice(1)), now, net.cache);
    EXPECT_FALSE(pool.has_deferred());
    EXPECT_EQ(pool.gas(), ordinary.gas());
    EXPECT_TRUE(pool.transactions_for_next_block() == ordinary.transactions_for_next_block());
}

// Threat: member-flood
TEST_F(DeferringPool, limits_the_deferred_bytes_and_the_failures_of_a_wallet) {
    EXPECT_TRUE(defer(failing("bob", 1)));
    EXPECT_FALSE(pool.has_deferred()) << "a wallet without roles is never deferred";
    constexpr std::size_t kPadding = 24'000;
    std::int64_t used = 0;
    const auto count_accepted = [&] {
        std::vector<std::string> accepted;
        for (auto seq = used + 1; defer(failing("alice", seq, kPadding)); ++seq)
            accepted.push_back(failing("alice", seq, kPadding));
        EXPECT_FALSE(pool.has_deferred());
        EXPECT_TRUE(pool.take_invalid().empty());
        mine(accepted);
        used += std::ssize(accepted);
        return accepted.size();
    };
    const auto bytes = failing("alice", 1, kPadding).size();
    ASSERT_EQ(count_accepted(), kDeferredBytesMax / bytes);
    const auto gas = ledger::kTokenByteGas * used * static_cast<std::int64_t>(bytes);
    for (auto left = FailedTransactions::kGasBurst; left > 0; left -= gas) count_accepted();
    EXPECT_EQ(count_accepted(), 0U) << "the wallet has used up its allowance for failures";
}

}  // namespace engine
