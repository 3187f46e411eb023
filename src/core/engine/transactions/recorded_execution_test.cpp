// SPDX-License-Identifier: Apache-2.0
// The pool must get the same results as if it executed all its transactions on each tip.
#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "engine/transactions/pool.hpp"

namespace engine {

using base::Json;
using chain::note;
using chain::TestNetwork;
using contract::Port;

namespace {

using PortMoves = std::vector<std::pair<std::int64_t, Port>>;
constexpr std::int64_t from(Port port) { return static_cast<std::int64_t>(port); }
// A source that is not a port is the handle of one of these constants.
constexpr std::int64_t kNotes = 1;
constexpr std::int64_t kKey = 2;
constexpr std::int64_t kText = 3;

/// Returns a function like `note` whose program consists of these moves.
Json function_of(const std::string& name, const PortMoves& moves, const std::string& text = "t") {
    oisc::Image image;
    const auto data = 3 * (std::ssize(moves) + 1);
    for (const auto& [source, port] : moves)
        image.cells.insert(image.cells.end(), {source < 0 ? source : data + source, from(port),
                                               std::ssize(image.cells) + 3});
    image.cells.insert(image.cells.end(), {data, data, -1, 0, kNotes, kKey, kText});
    image.code = data;
    image.constants = {"notes", "k", text};
    auto payload = TestNetwork::note_payload(1, false);
    payload.set("name", name);
    payload.set("image", base::base64url(oisc::encode(image)));
    return payload;
}

/// Returns a function that writes the value of the port to notes/k.
Json function_that_stores(const std::string& name, Port port) {
    return function_of(name, {{from(port), Port::MKINT},
                              {kNotes, Port::X},
                              {kKey, Port::Y},
                              {from(Port::R), Port::PUT}});
}

Json call_of(const char* name) { return Json::object({{"action", name}, {"text", ""}}); }

struct RecordedExecutionTest : testing::Test {
    RecordedExecutionTest() {
        // The gas of `show` depends on the length of notes/k.
        auto show = function_of(
            "show", {{kNotes, Port::X}, {kKey, Port::GET}, {from(Port::R), Port::EMIT}});
        show.set("roles", Json::Array{"miner"});
        mine({net.register_function_tx(show, 5),
              net.register_function_tx(function_that_stores("height", Port::HEIGHT), 6),
              net.register_function_tx(function_that_stores("time", Port::TIME), 7),
              net.tx("founder", 8, {note("first")})});
    }
    std::string next_tx(const std::string& who, Json action, bool follows_pending = true,
                        std::int64_t seconds = 600) {
        const base::WalletId wallet{net.key(who).id().hash};
        const auto* next = follows_pending ? pool.next_seq_by_wallet().find(wallet.hash) : nullptr;
        const auto seq = next ? *next : ledger::last_seq(tip->state, wallet).seq + 1;
        const auto iat = tip->header().iat;
        return net.tx(who, {net.network(), seq, iat, {iat.seconds + seconds}, {std::move(action)}});
    }
    void add(const std::string& token) {
        const auto outcome = pool.add(token, {}, net.cache);
        const auto* added = std::get_if<Pool::Admission>(&outcome);
        if (added != nullptr && added->is_new) pending.push_back(token);
    }
    /// Returns how many transactions the pool has executed for the new block.
    std::int64_t mine(const std::vector<std::string>& entries, bool replaces_tip = false) {
        const auto reverted = replaces_tip ? tip->content.entries : std::vector<std::string>{};
        const auto old_tip = tip;
        std::vector<RevertedTransaction> returning;
        for (std::size_t i = 0; i < reverted.size(); ++i)
            returning.push_back({reverted[i], old_tip->receipts[i]});
        tip = *net.add(net.block_on(replaces_tip ? tip->parent : tip, entries));
        pending.insert(pending.begin(), reverted.begin(), reverted.end());
        const auto before = pool.executions();
        compare_with_new_pool(pool.set_tip(tip, returning, {}, net.cache));
        return pool.executions() - before;
    }
    void compare_with_new_pool(const std::vector<RemovedTransaction>& removed) {
        std::erase_if(pending,
                      [&](const auto& token) { return tip->find_entry({base::sha256(token)}); });
        Pool fresh{tip};
        std::set<base::KeyId> interrupted;
        const auto is_refused = [&](const std::string& token) {
            // A new pool does not know what an earlier transaction had written at first.
            const auto found = std::ranges::find(removed, token, &RemovedTransaction::token);
            const auto key = ledger::parse_tx(token)->jws.kid;
            if ((found != removed.end() && std::holds_alternative<DependsOnChange>(found->why)) ||
                interrupted.contains(key) ||
                !std::holds_alternative<Pool::Admission>(fresh.add(token, {}, net.cache)))
                interrupted.insert(key);
            return interrupted.contains(key);
        };
        EXPECT_EQ(removed.size(), std::erase_if(pending, is_refused));
        EXPECT_EQ(pool.gas(), fresh.gas());
        EXPECT_TRUE(pool.transactions_for_next_block() == fresh.transactions_for_next_block());
    }
    std::size_t draw(std::size_t count) { return base::sha256(std::to_string(++draws))[0] % count; }
    std::string draw_tx(bool follows_pending) {
        const std::array wallets{"founder", "alice", "bob"};
        const std::array actions{note(std::string(draw(100), 'x')),
                                 note("same"),
                                 call_of("show"),
                                 call_of("show"),
                                 call_of("height"),
                                 net.set_roles("bob", {"miner"}),
                                 net.set_roles("bob", {})};
        const auto* wallet = wallets[draw(wallets.size())];
        const auto& action = actions[draw(actions.size())];
        return next_tx(wallet, action, follows_pending, draw(10) == 0 ? 2 : 600);
    }

    TestNetwork net;
    chain::ValidBlockPtr tip = net.chain->tip();
    Pool pool{tip};
    std::vector<std::string> pending;  // in the order of arrival
    int draws = 0;
};

}  // namespace

TEST_F(RecordedExecutionTest, a_block_executes_only_the_transactions_whose_reads_it_changes) {
    add(next_tx("alice", call_of("show")));
    for (int i = 0; i < 20; ++i) add(next_tx("bob", note(std::to_string(i))));
    ASSERT_EQ(pool.size(), 21U);
    EXPECT_EQ(mine({}), 0);
    // The first note reads the text that it replaces.
    EXPECT_EQ(mine({next_tx("founder", note("another text"))}), 2);
    EXPECT_EQ(mine({pending.begin(), pending.begin() + 10}), 0);
    EXPECT_EQ(pool.size(), 11U);
}

TEST_F(RecordedExecutionTest, a_short_token_that_writes_a_long_record_is_executed_only_once) {
    auto fill = function_of("fill", {{kNotes, Port::X}, {kKey, Port::Y}, {kText, Port::PUT}},
                            std::string(3'000, 'x'));
    fill.set("gas_max", 500'000);
    mine({net.register_function_tx(fill, 9)});
    add(next_tx("alice", call_of("fill")));
    ASSERT_EQ(pool.size(), 1U);
    EXPECT_EQ(mine({}), 0);
}

TEST_F(RecordedExecutionTest, each_block_executes_the_transactions_that_depend_on_the_block) {
    for (const auto& action : {call_of("height"), call_of("time"), net.set_roles("bob", {"x"})}) {
        add(next_tx("founder", action));
        EXPECT_EQ(mine({}), 1);
        mine(pending);
    }
}

TEST_F(RecordedExecutionTest, notices_changed_roles_keys_and_functions) {
    add(next_tx("alice", call_of("show")));
    add(next_tx("bob", note("x")));
    mine({next_tx("founder", net.set_roles("alice", {}))});
    EXPECT_EQ(pool.size(), 1U);
    add(next_tx("alice", note("x")));
    mine({next_tx("founder", net.set_key("bob", "carol"))});
    EXPECT_EQ(pool.size(), 1U);
    mine({next_tx("founder", Json::object({{"action", "retire_function"}, {"name", "note"}}))});
    EXPECT_TRUE(pool.empty());
}

TEST_F(RecordedExecutionTest, notices_changed_parameters) {
    add(next_tx("bob", note("x")));
    const auto change = Json::object({{"action", "set_params"},
                                      {"after", ledger::kNoticeBlocks},
                                      {"changes", Json::object({{"interval_seconds", 9}})}});
    auto executions = mine({next_tx("founder", change)});
    for (std::int64_t i = 0; i < ledger::kNoticeBlocks; ++i) executions += mine({});
    EXPECT_EQ(executions, 1);
}

TEST_F(RecordedExecutionTest, agrees_with_a_new_pool_in_a_random_history) {
    for (int round = 0; round < 120 && !HasFailure(); ++round) {
        for (auto count = draw(8); count > 0; --count) add(draw_tx(true));
        auto entries = pool.transactions_for_next_block();
        entries.resize(std::min(entries.size(), draw(3)));
        if (draw(5) == 0) entries.push_back(draw_tx(false));
        mine(entries, round > 0 && draw(5) == 0);
    }
}

}  // namespace engine
