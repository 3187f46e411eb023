// SPDX-License-Identifier: Apache-2.0
#include "wire/memory_swarm.hpp"

#include <gtest/gtest.h>

#include "base/torrent.hpp"

namespace wire {

namespace {

struct Node {
    std::vector<SwarmEvent> events;
    MemorySwarm swarm;
    Node(MemoryNetwork& net, const std::string& name)
        : swarm{net, name, [this](SwarmEvent event) { events.push_back(std::move(event)); }} {}
};

}  // namespace

TEST(MemorySwarm, delivers_messages_in_order_when_deliver_is_called) {
    MemoryNetwork net;
    Node a{net, "a"};
    Node b{net, "b"};
    net.connect(a.swarm, b.swarm);
    net.deliver_all();
    const auto to_b = std::get<PeerUp>(a.events.at(0)).peer;
    a.swarm.send(to_b, "one");
    a.swarm.send(to_b, "two");
    EXPECT_EQ(b.events.size(), 1U);
    net.deliver_all();
    EXPECT_EQ(std::get<MessageReceived>(b.events.at(1)).bytes, "one");
    EXPECT_EQ(std::get<MessageReceived>(b.events.at(2)).bytes, "two");
    b.swarm.disconnect(std::get<PeerUp>(b.events.at(0)).peer);
    net.deliver_all();
    EXPECT_TRUE(std::holds_alternative<PeerDown>(a.events.back()));
    a.swarm.send(to_b, "gone");
    EXPECT_EQ(net.pending(), 0U);
    net.connect(a.swarm, b.swarm);  // a disconnected peer may connect again
    EXPECT_EQ(net.pending(), 2U);
}

TEST(MemorySwarm, fetches_files_and_checks_them) {
    MemoryNetwork net;
    Node a{net, "a"};
    Node b{net, "b"};
    const auto torrent = base::torrent_v2("f.txt", "content");
    net.write("/a", "f.txt", "content");
    a.swarm.share({"f.txt", "/a", torrent.text});
    b.swarm.fetch({torrent.id, "f.txt", "/b", "", 100, {}});
    net.deliver_all();
    EXPECT_TRUE(b.events.empty());  // not connected yet
    net.connect(a.swarm, b.swarm);
    net.deliver_all();
    EXPECT_TRUE(std::holds_alternative<FileFetched>(b.events.at(1)));
    EXPECT_EQ(*net.read("/b", "f.txt"), "content");

    Node c{net, "c"};  // b now shares the file too
    net.connect(c.swarm, b.swarm);
    c.swarm.fetch({torrent.id, "other.txt", "/c", "", 100, {}});
    c.swarm.fetch({torrent.id, "f.txt", "/c", "", 6, {}});
    net.deliver_all();
    ASSERT_EQ(c.events.size(), 3U);
    EXPECT_TRUE(std::holds_alternative<FetchFailed>(c.events[1]));
    EXPECT_TRUE(std::holds_alternative<FetchFailed>(c.events[2]));
    net.write("/b", "f.txt", "changed");
    c.swarm.fetch({torrent.id, "f.txt", "/c", "", 100, {}});
    net.deliver_all();
    EXPECT_TRUE(std::holds_alternative<FetchFailed>(c.events.back()));
}

TEST(MemorySwarm, sends_no_event_for_a_forgotten_fetch) {
    MemoryNetwork net;
    Node a{net, "a"};
    Node b{net, "b"};
    net.connect(a.swarm, b.swarm);
    net.deliver_all();
    const auto torrent = base::torrent_v2("f.txt", "text");
    b.swarm.fetch({torrent.id, "f.txt", "/b", "", 100, {}});
    net.write("/a", "f.txt", "text");
    a.swarm.share({"f.txt", "/a", torrent.text});
    EXPECT_EQ(net.pending(), 1U);
    b.swarm.forget(torrent.id);
    EXPECT_EQ(net.pending(), 0U);
}

TEST(MemorySwarm, shares_only_the_newest_file_with_a_name) {
    MemoryNetwork net;
    Node a{net, "a"};
    Node b{net, "b"};
    net.connect(a.swarm, b.swarm);
    net.deliver_all();
    const auto older = base::torrent_v2("f.txt", "older");
    const auto newer = base::torrent_v2("f.txt", "newer");
    a.swarm.share({"f.txt", "/a", older.text});
    net.write("/a", "f.txt", "newer");
    a.swarm.share({"f.txt", "/a", newer.text});
    b.swarm.fetch({older.id, "f.txt", "/b", "", 100, {}});
    EXPECT_EQ(net.pending(), 0U);
    b.swarm.fetch({newer.id, "f.txt", "/b", "", 100, {}});
    b.swarm.fetch({newer.id, "f.txt", "/b", "", 100, {}});  // already complete
    EXPECT_EQ(net.pending(), 2U);
}

TEST(MemorySwarm, delivers_messages_as_the_model_says) {
    MemoryNetwork net;
    Node a{net, "a"};
    Node b{net, "b"};
    std::vector<std::vector<std::int64_t>> delays{{30, 90}, {}, {20}};
    std::size_t next = 0;
    net.set_delivery([&](const auto&, const auto&) { return delays.at(next++); });
    net.connect(a.swarm, b.swarm);
    net.deliver_all();
    const auto to_b = std::get<PeerUp>(a.events.at(0)).peer;
    for (const char* text : {"twice", "lost", "early"}) a.swarm.send(to_b, text);
    EXPECT_FALSE(net.deliver());
    EXPECT_EQ(net.next_due(), 20);
    net.advance_to(30);
    net.deliver_all();
    ASSERT_EQ(b.events.size(), 3U);
    EXPECT_EQ(std::get<MessageReceived>(b.events[1]).bytes, "early");
    EXPECT_EQ(std::get<MessageReceived>(b.events[2]).bytes, "twice");
    // This also loses the messages that have not arrived yet.
    b.swarm.disconnect(std::get<PeerUp>(b.events[0]).peer);
    net.advance_to(90);
    net.deliver_all();
    EXPECT_EQ(b.events.size(), 4U);
}

}  // namespace wire
