// SPDX-License-Identifier: Apache-2.0
#include "node/snapshot/snapshot_peers.hpp"

#include <gtest/gtest.h>

namespace node {

namespace {

constexpr SnapshotPeers::Time kBegin{};
constexpr auto kLater = kBegin + SnapshotPeers::kWaitForOthers;
constexpr auto kDeadline = kBegin + std::chrono::seconds{10};

wire::PeerUp peer_at(std::uint64_t number, bool has_snapshot, bool outgoing = true) {
    return {{number}, std::to_string(number), {}, outgoing, {}, {}, true, has_snapshot};
}

TEST(SnapshotPeers, waits_only_for_known_addresses_and_until_the_deadline) {
    EXPECT_FALSE(SnapshotPeers(0, kDeadline).should_wait(kBegin));
    EXPECT_TRUE(SnapshotPeers(1, kDeadline).should_wait(kLater));
    EXPECT_FALSE(SnapshotPeers(1, kDeadline).should_wait(kDeadline));
}

TEST(SnapshotPeers, goes_on_if_the_peers_have_no_snapshot) {
    SnapshotPeers peers{2, kDeadline};
    EXPECT_FALSE(peers.take_next({peer_at(1, false)}, kBegin));
    EXPECT_TRUE(peers.should_wait(kBegin));
    EXPECT_FALSE(peers.should_wait(kLater));
    EXPECT_FALSE(peers.take_next({peer_at(1, false), peer_at(2, false)}, kBegin));
    EXPECT_FALSE(peers.should_wait(kBegin));
}

// Threat: stalled-snapshot
TEST(SnapshotPeers, asks_dialled_peers_first_and_few_in_total) {
    SnapshotPeers peers{2, kDeadline};
    std::vector<wire::PeerUp> connected;
    for (std::uint64_t number = 1; number <= 20; ++number)
        connected.push_back(peer_at(number, true, number == 20));
    EXPECT_EQ(peers.take_next(connected, kBegin).value().address, "20");
    EXPECT_TRUE(peers.should_wait(kLater));
    for (std::uint64_t number = 1; number < SnapshotPeers::kAttemptsMax; ++number)
        EXPECT_EQ(peers.take_next(connected, kBegin).value().peer.value, number);
    EXPECT_FALSE(peers.take_next(connected, kBegin));
    EXPECT_FALSE(peers.should_wait(kBegin));
}

}  // namespace

}  // namespace node
