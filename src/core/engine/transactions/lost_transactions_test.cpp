// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/lost_transactions.hpp"

#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

namespace {

LostTransaction lost(const std::string& name, const std::string& wallet, std::int64_t since = 0) {
    return {name,
            {base::sha256(name)},
            {base::sha256(wallet)},
            1,
            base::sha256("actions"),
            base::Refusal{Fault::token_expired},
            {},
            {since},
            {}};
}

}  // namespace

TEST(LostTransactions, keeps_transactions_for_a_week) {
    TestNetwork net;
    LostTransactions list;
    list.add(lost("a", "w", 1'000));
    list.clean_up(*net.chain->tip(), {1'000 + kLostSeconds});
    EXPECT_EQ(list.all()->size(), 1U);
    list.clean_up(*net.chain->tip(), {1'001 + kLostSeconds});
    EXPECT_TRUE(list.empty());
}

TEST(LostTransactions, removes_the_oldest_ones_of_the_wallet_with_the_most_when_it_is_full) {
    LostTransactions list;
    list.add(lost("other", "victim"));
    for (std::size_t i = 0; i < kLostMax + 5; ++i) list.add(lost(std::to_string(i), "attacker"));
    ASSERT_EQ(list.all()->size(), kLostMax);
    EXPECT_EQ(list.all()->front()->token, "other");
    EXPECT_EQ(list.all()->at(1)->token, "6");
    const std::string large(kLostBytesMax / 2, 'x');
    list.add(lost(large + 'a', "attacker"));
    list.add(lost(large + 'b', "attacker"));
    EXPECT_EQ(list.all()->size(), 2U);
    EXPECT_EQ(list.all()->front()->token, "other");
}

namespace {

constexpr std::int64_t kExpiredAfter = 600;  // seconds from the genesis

std::string transaction_of_bob(TestNetwork& net, std::int64_t seq, base::Time iat, base::Time exp) {
    return net.tx("bob",
                  {net.network(), seq, iat, exp, {chain::note("text " + std::to_string(seq))}});
}

/// Two branches after block 2.  The first has a block with two transactions of bob.  The second is
/// better, and all its blocks are empty.
struct Branches {
    Branches() {
        const auto fork = net.chain->tip();
        const base::Time start{chain::kStart};
        expired = transaction_of_bob(net, 1, start, {start.seconds + kExpiredAfter});
        dependent = transaction_of_bob(net, 2, start, {start.seconds + 5'000});
        first = net.block_on(fork, {expired, dependent});
        auto tip = fork;
        for (int i = 0; i < 2; ++i) {
            second.push_back(net.block_on(tip, {}, "alice", 2));
            tip = *net.add(second.back());
        }
    }

    TestNetwork net;
    std::string expired;
    std::string dependent;  // valid only after `expired`, because of its `seq`
    chain::Block first;
    std::vector<chain::Block> second;
};

/// Returns null if the transaction is not lost.
const LostTransaction* find(const View& view, const std::string& token) {
    const base::EntryId id{base::sha256(token)};
    const auto found = std::ranges::find(*view.lost, id, &LostTransaction::id);
    return found == view.lost->end() ? nullptr : found->get();
}

std::ptrdiff_t count_log_lines(const Effects& effects, std::string_view text) {
    return std::ranges::count_if(effects, [&](const Effect& effect) {
        const auto* line = std::get_if<LogLine>(&effect);
        return line != nullptr && line->text.find(text) != std::string::npos;
    });
}

}  // namespace

TEST(LostTransactions, keep_the_message_of_a_contract_out_of_the_log) {
    chain::TestNetwork net;
    ledger::Receipt receipt;
    receipt.message = "Zoë has failed";
    ledger::ValidationCache cache;
    const auto& tip = *net.chain->tip();
    const auto lines = LostTransactions{}.add_removed(
        {{net.tx("bob", 1, {chain::note("one")}), receipt}}, tip, tip, cache);
    EXPECT_TRUE(lines.at(0).contains("refused by the contract"));
    EXPECT_FALSE(lines.at(0).contains("Zoë"));
}

TEST(Engine, shows_transactions_that_a_reorganisation_has_made_invalid) {
    Branches branches;
    auto& net = branches.net;
    EngineNetwork nodes{net};
    nodes.now = {chain::kStart + 1'000};
    const auto node = nodes.add_node();
    nodes.handle(node, BlockRestored{branches.first});
    EXPECT_TRUE(nodes.view(node).lost->empty());
    nodes.connect_peer(node, {1}, weak_hello(net));
    std::ptrdiff_t lost_lines = 0;
    for (const auto& block : branches.second)
        lost_lines +=
            count_log_lines(nodes.receive(node, {1}, wire::Head{block.token.jws.token, {}}),
                            "was dropped; it was in block 3");
    EXPECT_EQ(nodes.view(node).tip->id(), branches.second[1].token.id);
    const auto* expired = find(nodes.view(node), branches.expired);
    const auto* dependent = find(nodes.view(node), branches.dependent);
    ASSERT_TRUE(expired != nullptr && dependent != nullptr);
    EXPECT_EQ(std::get<base::Refusal>(expired->why).fault, Fault::token_expired);
    EXPECT_EQ(std::get<base::Refusal>(dependent->why).fault, Fault::seq_gap);
    EXPECT_EQ(expired->height->value, 3);
    EXPECT_EQ(lost_lines, 2);

    // Bob signs the first actions again.  This makes the second transaction valid again.
    const base::Time now = nodes.now;
    const auto again = transaction_of_bob(net, 1, now, {now.seconds + 600});
    nodes.handle(node, TokenSubmitted{1, again});
    EXPECT_TRUE(find(nodes.view(node), branches.expired)->sent_again.has_value());
    EXPECT_FALSE(find(nodes.view(node), branches.dependent)->sent_again.has_value());
    nodes.handle(node, TokenSubmitted{2, branches.dependent});
    EXPECT_EQ(find(nodes.view(node), branches.dependent), nullptr);
    EXPECT_EQ(nodes.view(node).pending_count, 2U);
}

TEST(Engine, finds_lost_transactions_again_after_a_restart) {
    Branches branches;
    EngineNetwork nodes{branches.net};
    nodes.now = {chain::kStart + 100'000};
    const auto node = nodes.add_node();
    nodes.handle(node, BlockRestored{branches.first});
    for (const auto& block : branches.second)
        EXPECT_EQ(count_log_lines(nodes.handle(node, BlockRestored{block}), "dropped"), 0)
            << "the log has these lines since the first time";
    const auto* found = find(nodes.view(node), branches.expired);
    ASSERT_NE(found, nullptr);
    EXPECT_EQ(found->since.seconds, chain::kStart + kExpiredAfter) << "not the time of the restart";
}

}  // namespace engine
