// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <gtest/gtest.h>

#include <map>
#include <random>
#include <string>

#include "ledger/state.hpp"

namespace ledger {

/// Makes keys that often repeat, and that are often prefixes of each other.
class RandomChanges {
  public:
    explicit RandomChanges(std::uint64_t seed) : random_{seed} {}

    std::uint64_t below(std::uint64_t bound) { return random_() % bound; }
    RecordKey key() {
        RecordKey made{std::array{"note", "notes", "seqs", "zoo"}.at(below(4)), ""};
        for (auto n = below(5); n > 0; --n) made.key += "ab\xC3"[below(3)];
        return made;
    }
    RecordDiff diff(std::uint64_t changes_max) {
        RecordDiff made;
        const auto deletions_in_8 = below(10) == 0 ? 8U : 2U;
        for (auto n = below(changes_max + 1); n > 0; --n) {
            auto& text = made[key()];
            const auto size = below(100) == 0 ? below(9'000) : 1 + (below(3) * 60);
            if (below(8) >= deletions_in_8) text = std::string(size, '1');
        }
        return made;
    }

  private:
    std::mt19937_64 random_;
};

/// A simple implementation of a state, with which tests compare the real one.
class NaiveState {
  public:
    [[nodiscard]] NaiveState with(const RecordDiff& diff) const {
        NaiveState after;
        after.tries_ = tries_;
        for (const auto& [key, text] : diff) {
            if (tree_of(key) == 1 && get(key) != text) after.protocol_changes_[key] = text;
            auto& trie = after.tries_.at(tree_of(key));
            trie = text ? trie.put(key_hash(key), {key, *text}) : trie.erase(key_hash(key));
        }
        return after;
    }
    [[nodiscard]] const RecordDiff& protocol_changes() const { return protocol_changes_; }
    [[nodiscard]] RecordDiff records() const {
        RecordDiff all;
        for (const auto& trie : tries_)
            trie.for_each([&](const auto&, const Record& each) { all[each.key] = each.text; });
        return all;
    }

    /// Compares the roots, all records, and some reads, proofs and pages.
    void expect_same(const State& state, RandomChanges& random) const {
        ASSERT_EQ(state.state_root(), tries_[0].root_hash());
        ASSERT_EQ(state.ledger_root(), tries_[1].root_hash());
        const auto all = records();
        expect_page(state, all, {}, all.size() + 1);
        for (int i = 0; i < 10; ++i) {
            auto key = random.key();
            if (i == 0) key.key += '\0';
            if (i == 1) key.collection += '\0';
            ASSERT_EQ(state.get(key), get(key));
            expect_page(state, all, key, 3);
            expect_path(state, key);
        }
    }

  private:
    static std::size_t tree_of(const RecordKey& key) {
        return contract::is_protocol_collection(key.collection) ? 1 : 0;
    }
    [[nodiscard]] std::optional<std::string_view> get(const RecordKey& key) const {
        const Record* record = tries_.at(tree_of(key)).find(key_hash(key));
        if (record == nullptr) return std::nullopt;
        return record->text;
    }
    static void expect_page(const State& state, const RecordDiff& all, const RecordKey& first,
                            std::size_t count) {
        auto next = all.lower_bound(first);
        bool is_same = true;
        state.for_each_from(first, [&](auto collection, auto key, auto text) {
            is_same = next != all.end() && next->first.collection == collection &&
                      next->first.key == key && next->second == text;
            if (is_same) ++next;
            return is_same && --count > 0;
        });
        ASSERT_TRUE(is_same && (count == 0 || next == all.end()));
    }
    void expect_path(const State& state, const RecordKey& key) const {
        const auto expected = tries_.at(tree_of(key)).path_to(key_hash(key));
        const auto path = state.path_to(key);
        ASSERT_EQ(path.siblings, expected.siblings);
        ASSERT_EQ(path.leaf.has_value(), expected.leaf != nullptr);
        if (!path.leaf) return;
        ASSERT_EQ(path.leaf->key_hash, expected.leaf->first);
        ASSERT_EQ(path.leaf->value_hash, base::sha256(expected.leaf->second.text));
    }

    std::array<Trie<Record, RecordHasher>, 2> tries_;
    RecordDiff protocol_changes_;
};

}  // namespace ledger
