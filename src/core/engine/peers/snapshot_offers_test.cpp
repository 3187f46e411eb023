// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/snapshot_offers.hpp"

#include <gtest/gtest.h>

#include "chain/snapshot_offer.hpp"
#include "chain/votes_fixture.hpp"

namespace engine {

namespace {

TEST(SnapshotOffers, offers_the_newest_file_that_it_can_prove_and_keeps_the_offer) {
    chain::TestNetwork net;
    SnapshotOffers offers;
    const auto ask_at = [&](std::int64_t height, const wire::GetSnapshot& request = {}) {
        chain::mine_with_votes(net, height);
        return offers.answer(request, *net.chain->tip());
    };
    const auto offered = [](const SnapshotOffers::Answer& answer) {
        return chain::decode_snapshot_offer(answer.part.bytes).value().file.height.value;
    };
    EXPECT_FALSE(ask_at(16).was_computed);
    offers.set_files({{{8}, {}, 1}, {{4}, {}, 1}});
    EXPECT_EQ(ask_at(16).part.bytes, "");
    EXPECT_FALSE(ask_at(16).was_computed);

    const auto older = ask_at(20);
    EXPECT_TRUE(older.was_computed);
    EXPECT_EQ(offered(older), 4);
    EXPECT_EQ(ask_at(24, {{0}, 100}).part.bytes, older.part.bytes.substr(100));
    EXPECT_EQ(offered(ask_at(24)), 8);
    EXPECT_FALSE(ask_at(28).was_computed);

    EXPECT_EQ(ask_at(28, {{0}, INT64_MAX}).part, wire::SnapshotPart{});
    EXPECT_EQ(ask_at(28, {{INT64_MAX}, 0}).part, wire::SnapshotPart{});
}

}  // namespace

}  // namespace engine
