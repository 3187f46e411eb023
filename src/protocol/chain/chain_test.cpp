// SPDX-License-Identifier: Apache-2.0
#include "chain/chain.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "chain/test_network.hpp"
#include "chain/verify.hpp"
#include "ledger/functions.hpp"
#include "ledger/limits.hpp"

namespace chain {

using base::Fault;

namespace {

struct Case {
    Fault fault;
    std::function<void(Header&)> change;
};

}  // namespace

TEST(Chain, refuses_a_block_with_a_wrong_member_by_its_rule) {
    TestNetwork net;
    const auto entries = std::vector{net.tx("bob", 1, {note("x")})};
    const base::Hash other = base::sha256("other");
    const std::vector<Case> cases{
        {Fault::wrong_height, [](Header& h) { h.height = {9}; }},
        {Fault::wrong_difficulty, [](Header& h) { h.difficulty = 255; }},
        {Fault::unknown_parent, [&](Header& h) { h.prev = {other}; }},
        {Fault::time_not_after_parent, [](Header& h) { h.iat = {kStart}; }},
        {Fault::time_in_future, [](Header& h) { h.iat = {kStart + 1'061}; }},
        {Fault::wrong_entries_root, [&](Header& h) { h.entries_root = other; }},
        {Fault::wrong_receipts_root, [&](Header& h) { h.receipts_root = other; }},
        {Fault::wrong_state_root, [&](Header& h) { h.state_root = other; }},
        {Fault::wrong_ledger_root, [&](Header& h) { h.ledger_root = other; }},
        {Fault::wrong_history_root, [&](Header& h) { h.history_root = other; }},
        {Fault::wrong_segment, [&](Header& h) { h.segment = {other}; }},
    };
    const auto tip = net.chain->tip();
    for (const auto& [fault, change] : cases) {
        auto header = net.block_on(tip, entries).token.header;
        change(header);
        const auto block = net.add(net.make_block(header, entries, "founder"));
        ASSERT_FALSE(block.has_value());
        EXPECT_EQ(base::rule(block.fault()).name, base::rule(fault).name);
    }
    auto header = net.block_on(tip, entries).token.header;
    header.network = base::Json::object();
    EXPECT_EQ(parse_block_token(net.make_block_token(header, "founder")).fault(),
              Fault::block_shape);
    EXPECT_TRUE(net.add(net.block_on(tip, entries)).has_value());
}

// Threat: forged-block
TEST(Chain, refuses_a_block_without_work_or_with_another_signer) {
    TestNetwork net;
    const auto tip = net.chain->tip();
    const auto good = net.block_on(tip, {});
    EXPECT_EQ(net.add(net.make_block(good.token.header, {}, "founder", false)).fault(),
              Fault::no_work);
    EXPECT_EQ(net.add(net.make_block(good.token.header, {}, "bob")).fault(), Fault::not_a_miner);
    EXPECT_EQ(net.add(net.make_block(good.token.header, {}, "carol")).fault(), Fault::not_a_miner);
    auto forged = good;
    forged.token.jws.signature.back() = static_cast<char>(forged.token.jws.signature.back() ^ 1);
    EXPECT_EQ(net.add(forged).fault(), Fault::block_signature);
    auto genesis = good;
    genesis.token.header.height = {0};
    EXPECT_EQ(net.add(genesis).fault(), Fault::wrong_chain);
}

TEST(Chain, reports_the_first_broken_rule) {
    TestNetwork net;
    auto header = net.block_on(net.chain->tip(), {}).token.header;
    header.iat = {kStart};                                                              // 3.12
    header.state_root = base::Hash{1};                                                  // 3.17
    EXPECT_EQ(net.add(net.make_block(header, {}, "bob")).fault(), Fault::not_a_miner);  // 3.09
    EXPECT_EQ(net.add(net.make_block(header, {}, "alice")).fault(), Fault::time_not_after_parent);
}

namespace {

/// A network with the miners founder, alice and bob, and `miner_spacing`.
TestNetwork network_with_three_miners(std::int64_t miner_spacing) {
    ledger::Params params;
    params.miner_spacing = miner_spacing;
    TestNetwork net{params};
    EXPECT_TRUE(net.mine({net.tx("founder", 5, {net.set_roles("bob", {"miner"})})}).has_value());
    return net;
}

}  // namespace

TEST(Chain, refuses_two_blocks_in_a_row_from_one_miner_if_miner_spacing_is_2) {
    auto net = network_with_three_miners(2);
    EXPECT_EQ(net.mine({}, "founder").fault(), Fault::miner_spacing);
    ASSERT_TRUE(net.mine({}, "alice").has_value());
    EXPECT_TRUE(net.mine({}, "founder").has_value());
}

TEST(Chain, a_miner_cannot_avoid_miner_spacing_with_another_key) {
    auto net = network_with_three_miners(2);
    const auto set_key = net.set_key("alice", "carol");
    ASSERT_TRUE(net.mine({net.tx("alice", 1, {set_key})}, "alice").has_value());
    EXPECT_EQ(net.mine({}, "carol").fault(), Fault::miner_spacing);
}

TEST(Chain, miner_spacing_does_not_stop_a_network_that_has_lost_miners) {
    auto net = network_with_three_miners(64);  // in force: 2
    ASSERT_TRUE(net.mine({}, "alice").has_value());
    ASSERT_TRUE(net.mine({}, "founder").has_value());
    const auto tip = net.chain->tip();
    net.now.seconds += kSpacingSeconds + 1;
    EXPECT_EQ(net.add(net.block_on(tip, {}, "founder", kSpacingSeconds)).fault(),
              Fault::miner_spacing);
    EXPECT_TRUE(net.add(net.block_on(tip, {}, "founder", kSpacingSeconds + 1)).has_value());
}

TEST(Chain, a_witness_may_mine_after_a_day_without_a_block) {
    TestNetwork net;
    ASSERT_TRUE(net.mine({net.tx("founder", 5, {net.set_roles("bob", {"witness"})})}).has_value());
    const auto tip = net.chain->tip();
    net.now.seconds += kMinersLostSeconds + 1;
    EXPECT_EQ(net.add(net.block_on(tip, {}, "bob", kMinersLostSeconds)).fault(),
              Fault::not_a_miner);
    EXPECT_TRUE(net.add(net.block_on(tip, {}, "bob", kMinersLostSeconds + 1)).has_value());
}

TEST(Chain, refuses_a_block_that_states_another_sum_of_work) {
    TestNetwork net;
    auto header = net.block_on(net.chain->tip(), {}).token.header;
    header.work += 1;
    EXPECT_EQ(net.add(net.make_block(header, {}, "founder")).fault(), Fault::wrong_work);
}

TEST(Chain, refuses_a_block_with_too_many_entries_bytes_or_gas) {
    ledger::Params params;
    params.block_entries_max = 256;
    params.block_bytes_max = 256 * 1024;
    params.block_gas_max = 3'000'000;
    TestNetwork net{params};
    auto header = net.block_on(net.chain->tip(), {}).token.header;
    header.entries_count = 257;
    EXPECT_EQ(net.add(net.make_block(header, {}, "founder")).fault(), Fault::block_too_large);
    header.entries_count = 5;
    const std::vector<std::string> large(5, std::string(65'000, 'a'));
    EXPECT_EQ(net.add(net.make_block(header, large, "founder")).fault(), Fault::block_too_large);
    std::vector<std::string> entries;
    for (std::int64_t seq = 1; seq <= 2; ++seq) entries.push_back(net.tx("bob", seq, {note("x")}));
    EXPECT_TRUE(net.mine(entries).has_value());
    auto tight = net.chain->tip()->params();
    tight.block_gas_max = net.chain->tip()->receipts.at(0).gas * 2 - 1;
    const auto& tip = *net.chain->tip();
    auto block = std::make_shared<ValidBlock>(tip, tip.parent, tip.state);
    block->rules.params = tight;
    const std::vector next{net.tx("bob", 3, {note("x")}), net.tx("bob", 4, {note("x")})};
    EXPECT_EQ(execute(block, net.next_time(), next, chain::OnFault::stop, net.cache).fault(),
              Fault::block_gas);
}

TEST(Chain, prefers_most_work_then_the_lowest_work_hash_in_any_order_of_arrival) {
    TestNetwork net;
    const auto base_tip = net.chain->tip();
    const auto a = net.block_on(base_tip, {}, "founder");
    const auto b = net.block_on(base_tip, {}, "alice", 2);
    const auto lower = a.token.work_hash < b.token.work_hash ? a : b;
    for (const auto& order : {std::vector{a, b}, std::vector{b, a}}) {
        Chain chain{net.chain->genesis()};
        for (const auto* added : {base_tip->ancestor({1}), base_tip->ancestor({2})})
            ASSERT_TRUE(chain.add(added->content, net.now, net.cache).has_value());
        for (const auto& block : order)
            ASSERT_TRUE(chain.add(block, net.now, net.cache).has_value());
        EXPECT_EQ(chain.tip()->id(), lower.token.id);
        const auto higher = a.token.id == lower.token.id ? b : a;
        const auto next = net.block_on(chain.find(higher.token.id), {}, "founder", 3);
        ASSERT_TRUE(chain.add(next, net.now, net.cache).has_value());
        EXPECT_EQ(chain.tip()->id(), next.token.id);  // more work
        EXPECT_EQ(chain.tip()->ancestor({3})->id(), higher.token.id);
        EXPECT_EQ(chain.tip()->ancestor({5}), nullptr);
    }
}

TEST(Chain, a_cache_returns_the_functions_and_wallets_of_the_right_branch) {
    TestNetwork net;
    const auto fork = net.chain->tip();
    const auto grow = [&](std::int64_t gas, std::set<std::string> roles) {
        auto function = TestNetwork::note_payload(2, false);
        function.set("gas_max", gas);
        const auto carol = ledger::register_wallet_action(net.wallet_token("carol", true), roles);
        const auto block = net.add(net.block_on(
            fork, {net.register_function_tx(function, 5), net.tx("founder", 6, {carol})}));
        JOT_ASSERT(block.has_value());
        return *block;
    };
    const auto left = grow(5'000, {"miner"});
    const auto right = grow(6'000, {"witness"});
    for (int again = 0; again < 2; ++again) {
        for (const auto& [block, gas, role] :
             {std::tuple{left, 5'000, "miner"}, std::tuple{right, 6'000, "witness"},
              std::tuple{fork, 10'000, ""}}) {
            EXPECT_EQ(ledger::find_function(block->state, "note", net.cache)->gas_max, gas);
            const auto carol = net.cache.wallets.find_by_key(block->state, net.key("carol").id());
            ASSERT_EQ(carol == nullptr, block == fork);
            if (carol != nullptr) {
                EXPECT_TRUE(carol->has_role(role));
            }
        }
    }
}

TEST(Chain, finds_the_ancestor_at_every_height) {
    TestNetwork net;
    for (int i = 0; i < 40; ++i) ASSERT_TRUE(net.mine({}).has_value());
    const ValidBlock* walk = net.chain->tip().get();
    while (walk != nullptr) {
        EXPECT_EQ(net.chain->tip()->ancestor(walk->height()), walk);
        walk = walk->parent.get();
    }
}

TEST(Chain, finds_the_path_of_every_block_in_the_history_root_of_every_later_one) {
    TestNetwork net;
    for (int i = 0; i < 40; ++i) ASSERT_TRUE(net.mine({}).has_value());
    std::vector<std::string> ids;  // of the blocks before `later`
    const auto& tip = *net.chain->tip();
    for (base::Height later; later <= tip.height(); later = later.next()) {
        for (std::size_t i = 0; i < ids.size(); ++i)
            ASSERT_EQ(history_path(tip, later, {static_cast<std::int64_t>(i)}),
                      merkle_path(ids, i));
        ids.emplace_back(base::view(tip.id_at(later).hash));
    }
}

TEST(Genesis, refuses_a_block_0_with_a_wrong_member) {
    TestNetwork net;
    const auto good = net.chain->genesis()->content;
    const auto fault = [&](const std::function<void(Header&)>& change,
                           const char* who = "founder") {
        auto header = good.token.header;
        change(header);
        const auto block = validate_genesis(net.make_block(header, {}, who), net.cache);
        return block ? Fault::end_ : block.fault();
    };
    EXPECT_EQ(fault([](Header&) {}), Fault::end_);
    EXPECT_EQ(fault([](Header& h) { h.height = {1}, h.network.reset(); }), Fault::bad_genesis);
    EXPECT_EQ(fault([](Header& h) { h.network.reset(); }), Fault::bad_genesis);
    EXPECT_EQ(fault([](Header& h) { h.state_root = base::Hash{1}; }), Fault::bad_genesis);
    EXPECT_EQ(fault([](Header& h) { h.network->set("protocol_version", 1'000); }),
              Fault::bad_genesis);
    EXPECT_EQ(fault([](Header& h) { h.network->set("more", 2); }), Fault::bad_genesis);
    EXPECT_EQ(fault([](Header& h) { h.network->set("params", base::Json::object()); }),
              Fault::bad_genesis);
    EXPECT_EQ(fault([](Header&) {}, "bob"), Fault::bad_genesis);
    EXPECT_EQ(validate_genesis(net.make_block(good.token.header, {}, "founder", false), net.cache)
                  .fault(),
              Fault::no_work);
}

TEST(Verify, executes_calls_with_the_function_version_of_their_block) {
    TestNetwork net;
    std::map<std::int64_t, std::int64_t> gas;  // of a call, by version
    std::int64_t founder_seq = 5, bob_seq = 1;
    const auto call = [&](std::int64_t version) {
        const auto block = net.mine({net.tx("bob", bob_seq++, {note("x")})});
        ASSERT_TRUE(block.has_value());
        gas[version] = (*block)->receipts.at(0).gas;
    };
    const auto register_version = [&](std::int64_t version) {
        auto payload = TestNetwork::note_payload(version, false);
        payload.set("cells", 64 + 80 * version);  // so that the versions use different gas
        return net.register_function_tx(payload, founder_seq++);
    };
    call(1);
    ASSERT_TRUE(net.mine({register_version(2)}).has_value());
    call(2);
    const auto forked = net.chain->tip();
    const auto retire = base::Json::object({{"action", "retire_function"}, {"name", "note"}});
    ASSERT_TRUE(net.mine({net.tx("founder", founder_seq++, {retire})}).has_value());
    EXPECT_EQ(net.entry_fault(net.tx("bob", bob_seq, {note("x")})), Fault::unknown_action);
    // With the same cache, the function is still registered on the branch where it was not retired.
    EXPECT_TRUE(execute(forked, net.next_time(), {net.tx("bob", bob_seq, {note("x")})},
                        chain::OnFault::stop, net.cache)
                    .has_value());
    EXPECT_EQ(net.entry_fault(net.tx("bob", bob_seq, {note("x")})), Fault::unknown_action);
    ASSERT_TRUE(net.mine({register_version(3)}).has_value());
    call(3);
    EXPECT_EQ(gas[2] - gas[1], 20);
    EXPECT_EQ(gas[3] - gas[2], 10);
    std::string file;
    for (std::int64_t h = 0; h <= net.chain->tip()->header().height.value; ++h)
        file += block_text(net.chain->tip()->ancestor({h})->content);
    ledger::ValidationCache cache;
    const auto summary = verify_file(file, net.now, cache);
    ASSERT_TRUE(summary.has_value()) << summary.error().detail;
    EXPECT_EQ(summary->tip->state.state_root(), net.chain->tip()->state.state_root());
    EXPECT_EQ(summary->tip->state.ledger_root(), net.chain->tip()->state.ledger_root());
}

TEST(Verify, reports_the_rule_and_the_height_of_an_invalid_block) {
    TestNetwork net;
    ASSERT_TRUE(net.mine({net.tx("bob", 1, {note("x")})}).has_value());
    std::vector<std::string> blocks;
    std::string file;
    for (std::int64_t h = 0; h <= 3; ++h) {
        blocks.push_back(block_text(net.chain->tip()->ancestor({h})->content));
        file += blocks.back();
    }
    const auto fault = [&](const std::string& text) {
        ledger::ValidationCache cache;
        const auto summary = verify_file(text, net.now, cache);
        return summary ? Fault::end_ : summary.fault();
    };
    EXPECT_EQ(fault(file), Fault::end_);
    EXPECT_EQ(fault(blocks[1] + blocks[0]), Fault::bad_genesis);
    EXPECT_EQ(fault(blocks[0] + blocks[2]), Fault::unknown_parent);
    EXPECT_EQ(fault(""), Fault::block_shape);
    EXPECT_EQ(fault(file.substr(0, file.size() - 1)), Fault::block_shape);
    EXPECT_EQ(fault(blocks[0] + "\n" + blocks[1]), Fault::block_shape);
    ledger::ValidationCache cache;
    const auto summary = verify_file(blocks[0] + blocks[2], net.now, cache);
    EXPECT_NE(summary.error().detail.find("block 2"), std::string::npos);
}

// Threat: forged-block
TEST(Verify, refuses_a_file_with_any_changed_byte) {
    TestNetwork net;
    ASSERT_TRUE(net.mine({net.tx("bob", 1, {note("x")})}).has_value());
    // Only the last block is changed, because this validates 10,000 blocks.
    const auto parent = net.chain->tip()->parent;
    const std::string good = block_text(net.chain->tip()->content);
    const auto is_valid = [&](std::string_view text) {
        auto block = read_next_block(text);
        if (!block || !text.empty()) return false;
        return validate_block(parent, std::move(*block), net.now, net.cache).has_value();
    };
    ASSERT_TRUE(is_valid(good));
    for (std::size_t at = 0; at < good.size(); ++at) {
        for (const int flip : {1, 32}) {
            auto changed = good;
            changed[at] = static_cast<char>(changed[at] ^ flip);
            ASSERT_FALSE(is_valid(changed)) << at;
        }
    }
    const std::string genesis = block_text(net.chain->genesis()->content);
    for (std::size_t at = 0; at < genesis.size(); ++at) {
        auto changed = genesis;
        changed[at] = static_cast<char>(changed[at] ^ 1);
        std::string_view text = changed;
        auto block = read_next_block(text);
        ASSERT_FALSE(block && validate_genesis(*block, net.cache).has_value()) << at;
    }
}

TEST(Drafts, a_block_reuses_only_the_execution_of_its_own_draft) {
    TestNetwork net;
    const auto draft = draft_block(net.chain->tip(), {net.tx("bob", 1, {note("x")})},
                                   net.next_time(), net.key("alice").id(), net.cache);
    auto kept = draft;
    net.chain->keep_draft(kept);
    const auto add = [&](const Header& header, const std::vector<std::string>& entries) {
        return net.add(net.make_block(header, entries, "alice"));
    };
    EXPECT_EQ(add(draft.header, {"other"}).fault(), base::Fault::wrong_entries_root);
    auto header = draft.header;
    header.entries_root = merkle_root({"other"});
    EXPECT_EQ(add(header, {"other"}).fault(), base::Fault::token_parts);
    header = draft.header;
    header.iat.seconds += 700;
    EXPECT_EQ(add(header, draft.entries).fault(), base::Fault::token_expired);
    header = draft.header;
    header.state_root = {};
    EXPECT_EQ(add(header, draft.entries).fault(), base::Fault::wrong_state_root);

    net.cache.transactions.clear();
    const auto signatures = net.cache.verifier.count();
    ASSERT_TRUE(add(draft.header, draft.entries).has_value());
    EXPECT_EQ(net.cache.verifier.count(), signatures + 1);  // only that of the block
}

}  // namespace chain
