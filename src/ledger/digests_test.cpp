// SPDX-License-Identifier: Apache-2.0
#include "ledger/digests.hpp"

#include <gtest/gtest.h>

#include <random>
#include <tuple>

#include "contract/disclosure.hpp"
#include "ledger/apply.hpp"

namespace ledger {

namespace {

/// Writes, moves and removes one digest in three records.
struct DigestHistory : testing::Test {
    Receipt make_transaction() {
        Receipt receipt;
        receipt.id.hash = receipt.sender.hash = base::sha256(std::to_string(random()));
        RecordDiff diff{{records[random() % 3], std::nullopt}};
        if (random() % 4 > 0) diff[records[random() % 3]] = base::write_json(sealed);
        find_digest_changes(random() % 2 == 0 ? sealed : base::Json{}, state, diff,
                            receipt.digests);
        state = state.with(diff);
        return receipt;
    }
    static ValueId or_zero(const ValueId* id) { return id ? *id : ValueId{}; }
    static auto members_of(const PrivateValue& value) {
        return std::tie(value.transaction, value.sender, value.collections, value.removed);
    }

    std::mt19937 random{1};
    std::vector<RecordKey> records{{"people", "a"}, {"people", "b"}, {"alumni", "a"}};
    std::string digest = std::string(contract::kDigestLength, 'A');
    base::Json sealed = contract::sealed_value(digest);
    State state;
};

TEST_F(DigestHistory, the_newest_and_the_restored_index_answer_like_each_earlier_one) {
    std::vector<DigestIndex> earlier;
    DigestIndex index;
    DigestIndex restored;
    for (std::int64_t height = 0; height < 300; ++height) {
        std::vector<Receipt> receipts;
        for (auto left = random() % 5; left > 0; --left) receipts.push_back(make_transaction());
        index.add_block({height}, {height * 10}, receipts, state);
        restored.restore(index.encode_last_block(receipts));
        earlier.push_back(index);
    }
    for (base::Height height; const auto& then : earlier) {
        for (const auto& record : records)
            for (const auto* now : {&index, &restored})
                ASSERT_EQ(or_zero(now->find_id(record, digest, height)),
                          or_zero(then.find_id(record, digest)));
        height = height.next();
    }
    int count = 0;
    index.values().for_each([&](const base::Hash& id, const PrivateValue& value) {
        ASSERT_NE(restored.find({id}), nullptr);
        EXPECT_TRUE(members_of(*restored.find({id})) == members_of(value));
        ++count;
    });
    EXPECT_GT(count, 50);
    EXPECT_THROW(restored.restore("\1\1"), DamagedFile);
}

}  // namespace

}  // namespace ledger
