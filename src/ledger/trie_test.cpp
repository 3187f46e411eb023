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

}  // namespace ledger
