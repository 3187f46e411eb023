// SPDX-License-Identifier: Apache-2.0
#include "chain/proof.hpp"

#include <gtest/gtest.h>

#include <map>
#include <random>
#include <set>
#include <span>

namespace chain {

using base::Fault;
using base::Hash;

namespace {

/// The texts of all records by key hash.
using RecordTexts = std::map<Hash, std::string>;

bool bit(const Hash& key, std::size_t depth) {
    return ((key.at(depth / 8) >> (7 - depth % 8)) & 1U) != 0;
}

/// A simple implementation of SPEC section 3, State roots.  The keys of all leaves begin with the
/// same `depth` bits.
Hash simple_state_root(const RecordTexts& leaves, std::size_t depth = 0) {
    if (leaves.empty()) return {};
    if (leaves.size() == 1) {
        const auto& [key, text] = *leaves.begin();
        return base::sha256_of(
            {std::string_view{"\0", 1}, base::view(key), base::view(base::sha256(text))});
    }
    RecordTexts left;
    RecordTexts right;
    for (const auto& leaf : leaves) (bit(leaf.first, depth) ? right : left).insert(leaf);
    return base::sha256_of({"\x01", base::view(simple_state_root(left, depth + 1)),
                            base::view(simple_state_root(right, depth + 1))});
}

/// A simple implementation of RFC 6962 section 2.1.
Hash simple_lines_root(std::span<const std::string> lines) {
    if (lines.empty()) return base::sha256("");
    if (lines.size() == 1) return base::sha256(std::string(1, '\0') + lines[0]);
    std::size_t k = 1;
    while (k * 2 < lines.size()) k *= 2;
    return base::sha256_of({"\x01", base::view(simple_lines_root(lines.first(k))),
                            base::view(simple_lines_root(lines.subspan(k)))});
}

ledger::RecordKey key_number(std::size_t n) { return {"things", "K" + std::to_string(n)}; }

Fault fault_under(const RecordProof& proof, const Hash& root) {
    const auto held = check(proof, root);
    EXPECT_FALSE(held.has_value());
    return held ? Fault::end_ : held.fault();
}

Hash flipped(Hash hash, std::size_t at) {
    hash.at(at / 8 % 32) ^= static_cast<std::uint8_t>(1U << (at % 8));
    return hash;
}

}  // namespace

TEST(RecordProof, an_empty_tree_proves_the_absence_of_any_record) {
    const ledger::State state;
    const auto proof = prove_record(state, key_number(1));
    EXPECT_FALSE(proof.text || proof.other_leaf);
    EXPECT_TRUE(proof.path.empty());
    EXPECT_TRUE(check(proof, state.state_root()).has_value());
    EXPECT_EQ(fault_under(proof, base::sha256("another")), Fault::bad_proof);
    auto claimed = proof;
    claimed.text = "1";
    EXPECT_EQ(fault_under(claimed, state.state_root()), Fault::bad_proof);
}

TEST(RecordProof, a_single_leaf_proves_its_record_and_the_absence_of_others) {
    const auto state = ledger::State{}.with({{key_number(1), "1"}});
    const auto own = prove_record(state, key_number(1));
    EXPECT_EQ(own.text, "1");
    EXPECT_TRUE(own.path.empty());
    EXPECT_TRUE(check(own, state.state_root()).has_value());
    for (std::size_t n = 2; n < 50; ++n) {
        const auto absent = prove_record(state, key_number(n));
        ASSERT_TRUE(absent.other_leaf.has_value());
        EXPECT_EQ(absent.other_leaf->key_hash, ledger::key_hash(key_number(1)));
        EXPECT_TRUE(check(absent, state.state_root()).has_value());
    }
    // The record's own leaf does not prove its absence.
    const RecordProof denial{key_number(1),
                             std::nullopt,
                             OtherLeaf{ledger::key_hash(key_number(1)), base::sha256("1")},
                             {}};
    EXPECT_EQ(fault_under(denial, state.state_root()), Fault::bad_proof);
}

TEST(RecordProof, proofs_for_random_records_lead_to_the_root_of_a_simple_tree) {
    for (const unsigned seed : {1U, 2U, 3U}) {
        std::mt19937 random{seed};
        ledger::State state;
        RecordTexts leaves;
        std::set<std::string> kinds;  // of results
        for (int step = 0; step < 3'000; ++step) {
            const auto key = key_number(random() % 80);
            if (random() % 2 == 0) {
                const auto text = std::to_string(random());
                state = state.with({{key, text}});
                leaves[ledger::key_hash(key)] = text;
            } else {
                state = state.with({{key, std::nullopt}});
                leaves.erase(ledger::key_hash(key));
            }
            const auto asked = key_number(random() % 100);
            const auto proof = prove_record(state, asked);
            const auto there = leaves.find(ledger::key_hash(asked));
            ASSERT_EQ(proof.text.has_value(), there != leaves.end()) << seed << ' ' << step;
            ASSERT_EQ(proof.text.value_or(""), there == leaves.end() ? "" : there->second);
            ASSERT_TRUE(check(proof, simple_state_root(leaves)).has_value()) << seed << ' ' << step;
            kinds.insert(proof.text ? "record" : proof.other_leaf ? "other leaf" : "empty subtree");
        }
        EXPECT_EQ(kinds.size(), 3U);
    }
}

TEST(RecordProof, refuses_a_proof_with_any_changed_bit) {
    ledger::State state;
    for (std::size_t n = 0; n < 40; ++n) state = state.with({{key_number(n), std::to_string(n)}});
    const auto root = state.state_root();
    for (std::size_t n = 30; n < 50; ++n) {  // ten present records and ten absent ones
        const auto good = prove_record(state, key_number(n));
        ASSERT_TRUE(check(good, root).has_value());
        ASSERT_FALSE(good.path.empty());
        const auto refused = [&](const char* name, const auto& change) {
            auto changed = good;
            change(changed);
            EXPECT_EQ(fault_under(changed, root), Fault::bad_proof) << name << ' ' << n;
        };
        for (std::size_t at = 0; at < good.path.size() * 256; ++at) {
            auto changed = good;
            changed.path[at / 256] = flipped(changed.path[at / 256], at % 256);
            ASSERT_FALSE(check(changed, root).has_value()) << n << " bit " << at;
        }
        refused("a hash is missing", [](auto& p) { p.path.pop_back(); });
        refused("an additional hash", [](auto& p) { p.path.emplace_back(); });
        refused("257 hashes", [](auto& p) { p.path.resize(257); });
        // This is the key of a present record, because two absent ones can have the same proof.
        refused("another key", [&](auto& p) { p.key = key_number(n % 30); });
        refused("another text", [](auto& p) { p.text = p.text.value_or("") + "0"; });
        refused("the path of another record", [&](auto& p) {
            p.path = prove_record(state, key_number(n == 49 ? 48 : n + 1)).path;
        });
        if (good.text) {
            refused("another collection", [](auto& p) { p.key.collection += 'x'; });
            refused("no value", [](auto& p) { p.text.reset(); });
            refused("a value and a leaf", [](auto& p) { p.other_leaf = OtherLeaf{}; });
        }
        if (!good.other_leaf) continue;
        refused("no leaf", [](auto& p) { p.other_leaf.reset(); });
        for (std::size_t at = 0; at < 256; ++at) {
            refused("another key hash",
                    [&](auto& p) { p.other_leaf->key_hash = flipped(p.other_leaf->key_hash, at); });
            refused("another value hash", [&](auto& p) {
                p.other_leaf->value_hash = flipped(p.other_leaf->value_hash, at);
            });
        }
    }
    for (std::size_t at = 0; at < 256; ++at)
        EXPECT_EQ(fault_under(prove_record(state, key_number(1)), flipped(root, at)),
                  Fault::bad_proof);
}

TEST(RecordProof, refuses_a_leaf_at_a_position_where_it_cannot_be) {
    // The root belongs to an invalid tree that has the leaf on the path of the absent key.  The
    // path leads to this root, so only the comparison of the first bits can refuse the proof.
    const auto sibling = base::sha256("sibling");
    std::size_t refused = 0;
    for (std::size_t n = 1; n < 60; ++n) {
        const auto other = ledger::key_hash(key_number(n));
        const auto absent = ledger::key_hash(key_number(0));
        const auto leaf = ledger::RecordHasher::leaf(other, {key_number(n), "1"});
        const auto root = bit(absent, 0) ? ledger::RecordHasher::node(sibling, leaf)
                                         : ledger::RecordHasher::node(leaf, sibling);
        const RecordProof proof{
            key_number(0), std::nullopt, OtherLeaf{other, base::sha256("1")}, {sibling}};
        const bool is_valid = bit(absent, 0) == bit(other, 0);
        EXPECT_EQ(check(proof, root).has_value(), is_valid) << n;
        refused += is_valid ? 0 : 1;
    }
    EXPECT_GT(refused, 10U);
    EXPECT_LT(refused, 50U);
}

TEST(RecordProof, proofs_for_records_of_the_protocol_lead_to_the_ledger_root) {
    const auto state = ledger::State{}.with({{key_number(1), "1"}, {{"wallets", "W"}, "{}"}});
    const auto proof = prove_record(state, {"wallets", "W"});
    EXPECT_TRUE(check(proof, state.ledger_root()).has_value());
    EXPECT_EQ(fault_under(proof, state.state_root()), Fault::bad_proof);
}

TEST(LineProof, proves_every_line_of_lists_up_to_70) {
    std::vector<std::string> lines;
    for (std::int64_t size = 1; size <= 70; ++size) {
        lines.push_back("line " + std::to_string(size));
        const auto root = simple_lines_root(lines);
        for (std::int64_t i = 0; i < size; ++i) {
            const auto& line = lines[static_cast<std::size_t>(i)];
            const auto proof = prove_line(lines, i);
            ASSERT_TRUE(check(proof, line, size, root).has_value()) << i << " of " << size;
            const auto refused = [&](LineProof changed, std::int64_t of, const Hash& under) {
                const auto held = check(changed, line, of, under);
                ASSERT_FALSE(held.has_value()) << i << " of " << size << " with size " << of;
                EXPECT_EQ(held.fault(), Fault::bad_proof);
            };
            EXPECT_FALSE(check(proof, line + "x", size, root).has_value());
            refused(proof, i, root);  // the index is not in the list
            refused(proof, -1, root);
            refused({-1, proof.path}, size, root);
            for (std::int64_t other = 0; other < size; ++other)
                if (other != i) refused({other, proof.path}, size, root);
            auto longer = proof;
            longer.path.emplace_back();
            refused(longer, size, root);
            if (!proof.path.empty()) {
                auto shorter = proof;
                shorter.path.pop_back();
                refused(shorter, size, root);
            }
            for (std::size_t at = 0; at < proof.path.size() * 256; at += 37) {
                auto changed = proof;
                changed.path[at / 256] = flipped(changed.path[at / 256], at % 256);
                refused(changed, size, root);
            }
        }
    }
}

TEST(LineProof, paths_lead_to_the_root_of_a_list_that_grew_line_by_line) {
    MerkleList list;
    std::vector<std::string> lines;
    for (std::size_t n = 0; n < 200; ++n) {
        lines.push_back(std::to_string(n * n));
        list.append(lines.back());
        ASSERT_EQ(list.root(), simple_lines_root(lines));
        const auto asked = static_cast<std::int64_t>(n * 7 % (n + 1));
        EXPECT_TRUE(check(prove_line(lines, asked), lines[static_cast<std::size_t>(asked)],
                          static_cast<std::int64_t>(lines.size()), list.root())
                        .has_value());
    }
}

}  // namespace chain
