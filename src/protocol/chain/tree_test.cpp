// SPDX-License-Identifier: Apache-2.0
// Compares the roots with simple implementations that compute the whole tree each time.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "base/work.hpp"
#include "chain/merkle.hpp"
#include "ledger/state.hpp"

namespace chain {

namespace {

using Leaves = std::map<base::Hash, base::Hash>;  // key hash -> leaf hash

base::Hash join(char prefix, const base::Hash& left, const base::Hash& right) {
    return base::sha256(std::string(1, prefix) + std::string{base::view(left)} +
                        std::string{base::view(right)});
}

base::Hash simple_root(const Leaves& leaves, std::size_t depth) {
    if (leaves.empty()) return {};
    if (leaves.size() == 1) return leaves.begin()->second;
    Leaves sides[2];
    for (const auto& [key, leaf] : leaves)
        sides[(key.at(depth / 8) >> (7 - depth % 8)) & 1U].emplace(key, leaf);
    return join('\x01', simple_root(sides[0], depth + 1), simple_root(sides[1], depth + 1));
}

base::Hash simple_list_root(const std::vector<std::string>& leaves) {
    if (leaves.empty()) return base::sha256("");
    if (leaves.size() == 1) return base::sha256(std::string(1, '\0') + leaves[0]);
    std::size_t half = 1;
    while (half * 2 < leaves.size()) half *= 2;
    const auto middle = leaves.begin() + static_cast<std::ptrdiff_t>(half);
    return join('\x01', simple_list_root({leaves.begin(), middle}),
                simple_list_root({middle, leaves.end()}));
}

}  // namespace

TEST(State, has_the_same_root_as_a_simple_tree_after_any_changes) {
    std::uint64_t seed = 7;
    const auto draw = [&](std::uint64_t below) {
        seed = seed * 6364136223846793005U + 1442695040888963407U;
        return (seed >> 33U) % below;
    };
    ledger::State state;
    std::map<ledger::RecordKey, std::string> records;
    for (int round = 0; round < 400; ++round) {
        ledger::RecordDiff diff;
        for (std::uint64_t i = 0; i <= draw(3); ++i) {
            const ledger::RecordKey key{draw(2) == 0 ? "notes" : "wallets",
                                        std::to_string(draw(60))};
            if (draw(3) == 0)
                diff[key] = std::nullopt;
            else
                diff[key] = std::to_string(draw(1'000));
        }
        for (const auto& [key, text] : diff) {
            records.erase(key);
            if (text) records[key] = *text;
        }
        state = state.with(diff);
        Leaves protocol, contracts;
        for (const auto& [key, text] : records) {
            const auto hash = ledger::key_hash(key);
            (key.collection == "wallets" ? protocol : contracts)[hash] =
                join('\0', hash, base::sha256(text));
            ASSERT_EQ(state.get(key), text);
        }
        ASSERT_EQ(state.ledger_root(), simple_root(protocol, 0));
        ASSERT_EQ(state.state_root(), simple_root(contracts, 0));
    }
    EXPECT_FALSE(state.get({"notes", "none"}).has_value());
}

TEST(State, does_not_change_when_a_new_state_is_made) {
    const ledger::State before = ledger::State{}.with({{{"notes", "a"}, "1"}});
    const ledger::State after = before.with({{{"notes", "a"}, "2"}, {{"notes", "b"}, "3"}});
    EXPECT_EQ(before.get({"notes", "a"}), "1");
    EXPECT_EQ(after.get({"notes", "a"}), "2");
    EXPECT_EQ(after.collection("notes").size(), 2U);
}

TEST(MerkleList, has_the_root_of_rfc_6962_for_every_length) {
    MerkleList list;
    std::vector<std::string> leaves;
    for (int i = 0; i < 70; ++i) {
        EXPECT_EQ(list.root(), simple_list_root(leaves)) << i;
        EXPECT_EQ(merkle_root(leaves), list.root());
        leaves.push_back("leaf " + std::to_string(i));
        list.append(leaves.back());
    }
}

TEST(Work, meets_a_difficulty_if_the_product_is_below_two_to_the_256) {
    base::Hash hash{};
    hash.fill(0xFF);
    EXPECT_TRUE(base::meets_difficulty(hash, 1));
    EXPECT_FALSE(base::meets_difficulty(hash, 2));
    EXPECT_FALSE(base::meets_difficulty(hash, 0));
    hash.fill(0);
    hash[1] = 1;  // 2^240
    EXPECT_TRUE(base::meets_difficulty(hash, 65'535));
    EXPECT_FALSE(base::meets_difficulty(hash, 65'536));
    hash[1] = 0;
    EXPECT_TRUE(base::meets_difficulty(hash, (std::int64_t{1} << 53) - 1));
}

}  // namespace chain
