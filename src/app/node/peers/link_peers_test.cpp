// SPDX-License-Identifier: Apache-2.0
#include "node/peers/link_peers.hpp"

#include <gtest/gtest.h>

namespace node {

namespace {

using Addresses = std::vector<std::string>;

struct LinkPeersTest : testing::Test {
    wire::PeerId connect(const std::string& address, bool outgoing = true) {
        auto& peer = connected.emplace_back();
        peer.peer = wire::PeerId{connected.size()};
        peer.address = address;
        peer.outgoing = outgoing;
        return peer.peer;
    }

    std::vector<swarm::PeerStats> connected;
    LinkPeers peers;
};

}  // namespace

TEST_F(LinkPeersTest, omits_addresses_that_other_machines_cannot_use) {
    for (const char* address : {"127.0.0.1:1", "[::1]:1", "[fe80::1%eth0]:1"}) connect(address);
    EXPECT_EQ(peers.choose(connected), Addresses{});
}

TEST_F(LinkPeersTest, names_an_incoming_peer_only_if_it_is_a_member) {
    connect("192.0.2.1:1", false);
    peers.mark_member(connect("192.0.2.2:1", false));
    connect("192.0.2.3:1");
    EXPECT_EQ(peers.choose(connected), (Addresses{"192.0.2.3:1", "192.0.2.2:1"}));
}

TEST_F(LinkPeersTest, gives_one_slot_to_each_address_group) {
    for (const char* address : {"192.0.2.1:1", "192.0.2.1:2", "[2001:db8::1]:1", "[2001:db8::2]:1"})
        connect(address);
    EXPECT_EQ(peers.choose(connected), (Addresses{"192.0.2.1:1", "[2001:db8::1]:1"}));
}

TEST_F(LinkPeersTest, prefers_public_addresses_then_members_then_older_connections) {
    for (const char* address : {"192.168.0.1:1", "[fd00::1]:1", "172.31.0.1:1", "172.32.0.1:1"})
        connect(address);
    peers.mark_member(connect("10.0.0.1:1"));
    EXPECT_EQ(peers.choose(connected),
              (Addresses{"172.32.0.1:1", "10.0.0.1:1", "192.168.0.1:1", "[fd00::1]:1"}));
}

}  // namespace node
