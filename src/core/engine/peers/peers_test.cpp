// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/peers.hpp"

#include <gtest/gtest.h>

namespace engine {

TEST(Peers, a_peer_is_silent_until_it_sends_hello) {
    Peers peers;
    const wire::PeerId peer{1};
    peers.add(peer, {100});
    EXPECT_FALSE(peers.is_silent(peer, {100 + kHelloSeconds}));
    EXPECT_TRUE(peers.is_silent(peer, {101 + kHelloSeconds}));
    EXPECT_TRUE(peers.ready().empty());
    EXPECT_EQ(peers.hello(peer), nullptr);
    peers.set_hello(peer, {});
    EXPECT_FALSE(peers.is_silent(peer, {101 + kHelloSeconds}));
    EXPECT_EQ(peers.ready(), std::vector{peer});
}

TEST(Peers, no_wait_is_prolonged_when_the_clock_is_set_back) {
    const base::Time ahead{100'000};
    const base::Time corrected{ahead.seconds - 7'200};
    Peers peers;
    peers.add({1}, ahead);
    ASSERT_TRUE(peers.take_list_turn({1}, ahead));
    EXPECT_TRUE(peers.is_silent({1}, corrected));
    EXPECT_TRUE(peers.take_list_turn({1}, corrected));
}

TEST(Peers, a_valid_block_clears_the_faults) {
    Peers peers;
    const wire::PeerId peer{1};
    peers.add(peer, {100});
    for (int i = 1; i < kFaultsMax; ++i) EXPECT_FALSE(peers.count_fault(peer));
    peers.clear_faults(peer);
    for (int i = 1; i < kFaultsMax; ++i) EXPECT_FALSE(peers.count_fault(peer));
    EXPECT_TRUE(peers.count_fault(peer));
}

TEST(Peers, an_invalid_file_is_removed_from_the_offers_of_all_peers) {
    Peers peers;
    const wire::FileOffer bad{"blocks.txt", {base::sha256("bad")}, {0}, {9}};
    const wire::FileOffer good{"blocks.txt", {base::sha256("good")}, {0}, {9}};
    for (const wire::PeerId peer : {wire::PeerId{1}, wire::PeerId{2}}) {
        peers.add(peer, {100});
        wire::Hello hello;
        hello.files = {bad, good};
        peers.set_hello(peer, hello);
    }
    peers.remove_offer(bad);
    EXPECT_EQ(peers.hello({1})->files, std::vector{good});
    EXPECT_EQ(peers.hello({2})->files, std::vector{good});
}

TEST(Peers, sends_the_list_of_pending_entries_at_most_every_ten_seconds) {
    Peers peers;
    peers.add({1}, {100});
    EXPECT_TRUE(peers.take_list_turn({1}, {100}));
    EXPECT_FALSE(peers.take_list_turn({1}, {99 + kListSeconds}));
    EXPECT_TRUE(peers.take_list_turn({1}, {100 + kListSeconds}));
}

}  // namespace engine
