// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/gossip_batch.hpp"

#include <gtest/gtest.h>

namespace engine {

namespace {

base::EntryId entry(std::size_t number) { return {base::sha256(std::to_string(number))}; }
bool is_pending(const base::EntryId&) { return true; }

constexpr wire::PeerId kSender{1};
constexpr wire::PeerId kOther{2};

}  // namespace

TEST(GossipBatch, announces_only_what_a_peer_has_neither_sent_nor_been_pushed) {
    GossipBatch batch;
    EXPECT_TRUE(batch.empty());
    batch.push(entry(1), 100);
    batch.announce(entry(2), kSender);
    EXPECT_EQ(batch.pushed(), std::vector{entry(1)});
    EXPECT_TRUE(batch.announcements(kSender, true, is_pending).empty());
    EXPECT_EQ(batch.announcements(kOther, true, is_pending).at(0).ids, std::vector{entry(2)});
    EXPECT_EQ(batch.announcements(kOther, false, is_pending).at(0).ids,
              (std::vector{entry(1), entry(2)}));
}

TEST(GossipBatch, announces_the_tokens_that_exceed_the_limit_for_pushed_bytes) {
    GossipBatch batch;
    batch.push(entry(1), GossipBatch::kPushBytesMax);
    batch.push(entry(2), 1);
    EXPECT_EQ(batch.pushed(), std::vector{entry(1)});
    EXPECT_EQ(batch.announcements(kOther, true, is_pending).at(0).ids, std::vector{entry(2)});
}

TEST(GossipBatch, announces_each_pending_id_once_in_messages_within_the_limit) {
    GossipBatch batch;
    for (int round = 0; round < 2; ++round)
        for (std::size_t i = 0; i < wire::kIdsMax + 2; ++i) batch.announce(entry(i), std::nullopt);
    const auto messages =
        batch.announcements(kOther, false, [](const auto& id) { return id != entry(0); });
    ASSERT_EQ(messages.size(), 2u);
    EXPECT_EQ(messages[0].ids.size(), wire::kIdsMax);
    EXPECT_EQ(messages[1].ids, std::vector{entry(wire::kIdsMax + 1)});
}

}  // namespace engine
