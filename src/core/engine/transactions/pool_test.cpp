// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/pool.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "ledger/limits.hpp"

namespace engine {

using base::Fault;
using chain::note;
using chain::TestNetwork;

namespace {

bool is_added(const Pool::Outcome& outcome) {
    return std::holds_alternative<Pool::Admission>(outcome);
}

Fault fault_of(const Pool::Outcome& outcome) { return std::get<base::Refusal>(outcome).fault; }

}  // namespace

TEST(Pool, limits_the_transactions_of_one_wallet_and_removes_expired_ones) {
    TestNetwork net;
    Pool pool{net.chain->tip()};
    const auto now = net.next_time();
    const auto add = [&](std::int64_t seq) {
        return pool.add(net.tx("bob", seq, {note("x")}), now, net.cache);
    };
    constexpr auto kMax = static_cast<std::int64_t>(kPoolWalletMax);
    for (std::int64_t seq = 1; seq <= kMax; ++seq) ASSERT_TRUE(is_added(add(seq)));
    EXPECT_EQ(fault_of(add(kMax + 1)), Fault::pool_wallet_full);
    EXPECT_EQ(*pool.next_seq_by_wallet().find(net.key("bob").id().hash), kMax + 1);
    EXPECT_EQ(pool.size(), kPoolWalletMax);
    EXPECT_EQ(pool.transactions_for_next_block().size(), kPoolWalletMax);
    net.cache.transactions.clear();  // its size is limited, so it can lose pending transactions
    EXPECT_EQ(pool.expire({now.seconds + 10'000}, net.cache).size(), kPoolWalletMax);
    EXPECT_TRUE(pool.empty());
}

// Threat: member-flood
TEST(Pool, admins_go_first_in_a_tenth_of_the_block) {
    TestNetwork net{{.block_entries_max = 256}};
    Pool pool{net.chain->tip()};
    std::vector<std::string> of_admin;
    for (std::int64_t i = 0; i < 30; ++i) {
        of_admin.push_back(net.tx("founder", 5 + i, {note("x")}));
        for (const auto& token : {net.tx("bob", 1 + i, {note("x")}), of_admin.back()})
            ASSERT_TRUE(is_added(pool.add(token, net.next_time(), net.cache)));
    }
    const auto tokens = pool.transactions_for_next_block();
    ASSERT_EQ(tokens.size(), 60U);
    EXPECT_TRUE(std::equal(tokens.begin(), tokens.begin() + 25, of_admin.begin()));
    EXPECT_NE(tokens[26], of_admin[26]) << "then wallets take turns";
}

TEST(Pool, does_not_keep_a_transaction_that_a_contract_refuses) {
    TestNetwork net;
    Pool pool{net.chain->tip()};
    const auto deny = base::Json::object({{"action", "deny"}, {"text", "no"}});
    const auto outcome = pool.add(net.tx("alice", 1, {deny}), net.next_time(), net.cache);
    EXPECT_EQ(std::get<ledger::Receipt>(outcome).message, "no");
    EXPECT_TRUE(pool.empty());
}

// Threat: member-flood
TEST(Pool, limits_the_gas_of_failed_transactions_of_a_wallet) {
    TestNetwork net;
    Pool pool{net.chain->tip()};
    auto now = net.next_time();
    const auto deny = base::Json::object({{"action", "deny"}, {"text", "no"}});
    // The padding costs gas, and makes each transaction another one.
    const auto add_failing = [&](int number) {
        const auto payload =
            ledger::tx_payload({net.network(), 1, now, {now.seconds + 600}, {deny}});
        const std::string padding(static_cast<std::size_t>(48'000 - number), ' ');
        return pool.add(
            jose::sign_token(net.signer("alice"), jose::Typ::transaction, payload + padding), now,
            net.cache);
    };
    std::int64_t gas = 0;
    int number = 0;
    for (; number < 100; ++number) {
        const auto outcome = add_failing(number);
        const auto* receipt = std::get_if<ledger::Receipt>(&outcome);
        if (receipt == nullptr) break;
        gas += receipt->gas;
    }
    EXPECT_GE(gas, FailedTransactions::kGasBurst);
    EXPECT_LT(gas, FailedTransactions::kGasBurst + net.chain->tip()->params().tx_gas_max);
    EXPECT_EQ(fault_of(add_failing(number)), Fault::pool_wallet_full);
    EXPECT_TRUE(is_added(pool.add(net.tx("bob", 1, {note("x")}), now, net.cache)));
    now.seconds += 1;
    EXPECT_TRUE(is_added(pool.add(net.tx("alice", 1, {note("x")}), now, net.cache)));
}

TEST(Pool, remembers_for_a_short_time_that_a_transaction_has_failed) {
    TestNetwork net;
    Pool pool{net.chain->tip()};
    const auto now = net.next_time();
    const auto deny = base::Json::object({{"action", "deny"}, {"text", "no"}});
    const auto token = net.tx("alice", 1, {deny});
    const base::EntryId id{base::sha256(token)};
    const auto too_early = net.tx("bob", 2, {note("x")});
    EXPECT_EQ(fault_of(pool.add(too_early, now, net.cache)), Fault::seq_gap);
    EXPECT_FALSE(pool.has_failed({base::sha256(too_early)}, now)) << "it may be valid soon";
    pool.add(token, now, net.cache);
    EXPECT_TRUE(pool.has_failed(id, now));
    EXPECT_FALSE(pool.has_failed(id, {now.seconds + FailedTransactions::kRetrySeconds}));
    ASSERT_TRUE(net.mine({}).has_value());
    EXPECT_TRUE(pool.set_tip(net.chain->tip(), {}, now, net.cache).empty());
    EXPECT_FALSE(pool.has_failed(id, now)) << "the new state may accept it";
}

TEST(Pool, removes_transactions_of_the_largest_wallet_when_it_is_full) {
    TestNetwork net;
    Pool pool{net.chain->tip(), 3};
    const auto now = net.next_time();
    const auto add = [&](const std::string& who, std::int64_t seq) {
        return pool.add(net.tx(who, seq, {note("x")}), now, net.cache);
    };
    for (std::int64_t seq = 1; seq <= 3; ++seq) ASSERT_TRUE(is_added(add("bob", seq)));
    EXPECT_TRUE(is_added(add("alice", 1)));
    EXPECT_EQ(pool.size(), 3U);
    EXPECT_EQ(pool.take_displaced().at(0).token, net.tx("bob", 3, {note("x")}));
    EXPECT_EQ(fault_of(add("bob", 3)), Fault::pool_wallet_full) << "bob must wait for a block";
    EXPECT_EQ(fault_of(add("alice", 2)), Fault::pool_full) << "alice would have as much as bob";
    EXPECT_TRUE(pool.has_failed({base::sha256(net.tx("alice", 2, {note("x")}))}, now))
        << "peers cannot make the node execute it again";
    ASSERT_TRUE(net.mine(pool.transactions_for_next_block()).has_value());
    EXPECT_TRUE(pool.set_tip(net.chain->tip(), {}, now, net.cache).empty());
    EXPECT_TRUE(is_added(add("bob", 3)));
}

TEST(Pool, limits_the_bytes_of_a_wallet_without_roles) {
    TestNetwork net;  // alice has the role `miner`, bob has none
    Pool pool{net.chain->tip()};
    const auto now = net.next_time();
    std::size_t token_bytes = 0;
    const auto count_accepted = [&](const std::string& who) {
        for (std::int64_t seq = 1;; ++seq) {
            const auto payload =
                ledger::tx_payload({net.network(), seq, now, {now.seconds + 600}, {note("x")}});
            const auto token = jose::sign_token(net.signer(who), jose::Typ::transaction,
                                                payload + std::string(48'000, ' '));
            token_bytes = token.size();
            const auto outcome = pool.add(token, now, net.cache);
            if (is_added(outcome)) continue;
            EXPECT_EQ(fault_of(outcome), Fault::pool_wallet_full);
            return static_cast<std::size_t>(seq - 1);
        }
    };
    const auto of_bob = count_accepted("bob");
    const auto stored = static_cast<std::size_t>(pool.gas() / ledger::kTokenByteGas) / of_bob;
    EXPECT_GT(stored, token_bytes) << "records count too";
    EXPECT_EQ(of_bob, ByteAllowance::kBurst / stored);
    EXPECT_EQ(count_accepted("alice"), kPoolWalletMax);
    ASSERT_TRUE(net.mine({}).has_value());
    EXPECT_TRUE(pool.set_tip(net.chain->tip(), {}, now, net.cache).empty());
    EXPECT_EQ(pool.size(), of_bob + kPoolWalletMax) << "a new tip does not charge them again";
}

}  // namespace engine
