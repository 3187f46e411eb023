// SPDX-License-Identifier: Apache-2.0
#include "engine/gossip/relay.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace engine {

using base::Fault;
using chain::note;
using chain::TestNetwork;

namespace {

const std::string* find_nothing(const base::EntryId&) { return nullptr; }

}  // namespace

TEST(Relay, completes_a_block_whose_entries_arrive_in_any_order) {
    TestNetwork net;
    const auto first = net.tx("bob", 1, {note("x")});
    const auto second = net.tx("alice", 1, {note("y")});
    const auto block = net.block_on(net.chain->tip(), {first, second});
    const std::vector<base::EntryId> ids{{base::sha256(first)}, {base::sha256(second)}};
    Relay relay;
    const wire::PeerId peer{1};
    const auto announce = [&](const std::vector<base::EntryId>& entries) {
        return relay.receive_head(peer, block.token, entries, *net.chain, net.now, net.cache).next;
    };
    EXPECT_EQ(announce({ids[0]}), Relay::Next::headers) << "an id is missing";
    ASSERT_EQ(announce(ids), Relay::Next::entries);
    ASSERT_TRUE(relay.add_known_entries(peer, find_nothing));
    EXPECT_EQ(relay.missing(peer), ids);
    EXPECT_TRUE(relay.add_entry(peer, ids[1], second));
    EXPECT_EQ(announce(ids), Relay::Next::nothing) << "a repeated announcement changes nothing";
    EXPECT_TRUE(relay.add_entry(peer, {base::sha256("another")}, "another"));
    EXPECT_EQ(relay.missing(peer), std::vector{ids[0]});
    EXPECT_FALSE(relay.take_complete(peer));
    EXPECT_FALSE(relay.is_late(peer, {net.now.seconds + kEntriesSeconds}));
    EXPECT_TRUE(relay.is_late(peer, {net.now.seconds + kEntriesSeconds + 1}));
    EXPECT_TRUE(relay.add_entry(peer, ids[0], first));
    const auto complete = relay.take_complete(peer);
    ASSERT_TRUE(complete);
    EXPECT_EQ(complete->block.entries, block.entries);
    EXPECT_FALSE(relay.take_complete(peer)) << "it was taken";
}

// Threat: low-work
TEST(Relay, keeps_nothing_of_a_block_without_work_or_without_the_signature_of_a_miner) {
    TestNetwork net;
    const auto header = net.block_on(net.chain->tip(), {}).token.header;
    auto forged = net.make_block(header, {}, "founder").token;
    forged.jws.signature.front() = static_cast<char>(forged.jws.signature.front() ^ 1);
    const std::vector<std::pair<chain::BlockToken, Fault>> cases{
        {net.make_block(header, {}, "founder", false).token, Fault::no_work},
        {net.make_block(header, {}, "bob").token, Fault::not_a_miner},
        {forged, Fault::block_signature}};
    for (const auto& [token, fault] : cases) {
        Relay relay;
        const auto result = relay.receive_head({1}, token, {}, *net.chain, net.now, net.cache);
        ASSERT_TRUE(result.refusal);
        EXPECT_EQ(result.refusal->fault, fault);
        EXPECT_FALSE(relay.take_complete({1}));
    }
}

// Threat: withheld-data
TEST(Relay, refuses_a_block_as_soon_as_its_entries_have_too_many_bytes) {
    TestNetwork net;
    std::vector<std::string> entries;
    std::vector<base::EntryId> ids;
    for (int i = 0; i < 100; ++i) {
        entries.push_back(std::to_string(i) + std::string(60'000, 'x'));
        ids.push_back({base::sha256(entries.back())});
    }
    auto header = net.block_on(net.chain->tip(), {}).token.header;
    header.entries_count = 100;
    const auto token = net.make_block(header, {}, "founder").token;
    Relay relay;
    ASSERT_EQ(relay.receive_head({1}, token, ids, *net.chain, net.now, net.cache).next,
              Relay::Next::entries);
    ASSERT_TRUE(relay.add_known_entries({1}, find_nothing));
    std::size_t accepted = 0;
    while (accepted < entries.size() && relay.add_entry({1}, ids[accepted], entries[accepted]))
        ++accepted;
    EXPECT_EQ(accepted, 69U) << "the limit is 4 MiB";
    EXPECT_TRUE(relay.missing({1}).empty()) << "the block is forgotten";
}

TEST(Relay, asks_for_the_parents_of_a_block_that_does_not_connect) {
    TestNetwork net;
    TestNetwork other;
    ASSERT_TRUE(other.mine({}).has_value());
    const auto block = other.block_on(other.chain->tip(), {});
    Relay relay;
    EXPECT_EQ(relay.receive_head({1}, block.token, {}, *net.chain, net.now, net.cache).next,
              Relay::Next::parents);
}

}  // namespace engine
