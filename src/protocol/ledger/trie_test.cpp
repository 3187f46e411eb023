// SPDX-License-Identifier: Apache-2.0
#include "ledger/trie.hpp"

#include <gtest/gtest.h>

#include "ledger/state.hpp"

namespace ledger {

TEST(Trie, adds_many_leaves_as_if_they_were_added_in_turn) {
    using RecordTrie = Trie<Record, RecordHasher>;
    RecordTrie in_turn;
    RecordTrie together;
    for (int count = 0, number = 0; count < 30; ++count) {
        std::vector<RecordTrie::Leaf> leaves;
        for (int i = 0; i < count; ++i, ++number) {
            const auto key = base::sha256(std::to_string(number * number % 101));  // keys repeat
            leaves.emplace_back(key, Record{{}, std::to_string(number)});
            in_turn = in_turn.put(key, leaves.back().second);
        }
        together = together.put_all(leaves);
        ASSERT_EQ(together.root_hash(), in_turn.root_hash()) << count;
    }
}

TEST(Trie, has_the_shape_of_a_new_one_after_many_changes_at_once) {
    using RecordTrie = Trie<Record, RecordHasher>;
    std::map<base::Hash, Record> expected;
    RecordTrie changed;
    for (int count = 0, number = 0; count < 60; ++count) {
        std::vector<RecordTrie::Change> changes;
        for (int i = 0; i < count; ++i, ++number) {
            const auto key = base::sha256(std::to_string(number * number % 41));
            const Record record{{}, std::to_string(number)};
            changes.push_back({key, nullptr});
            expected.erase(key);
            if (number % 3 != 0 || count % 10 == 0) continue;
            changes.back().leaf = std::make_shared<const RecordTrie::Leaf>(key, record);
            expected.emplace(key, record);
        }
        changed = changed.with(changes);
        RecordTrie fresh;
        for (const auto& [key, record] : expected) fresh = fresh.put(key, record);
        ASSERT_EQ(changed.root_hash(), fresh.root_hash()) << count;
    }
}

}  // namespace ledger
