// SPDX-License-Identifier: Apache-2.0
#include "swarm/torrent_swarm.hpp"

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <set>
#include <sstream>

#include "base/torrent.hpp"
#include "swarm/encrypted/file_cipher.hpp"
#include "swarm/encrypted/key_messages.hpp"
#include "swarm/gossip_lt.hpp"
#include "wire/peer_limits.hpp"

namespace swarm {

namespace {

namespace fs = std::filesystem;
using namespace std::chrono_literals;
using std::chrono::steady_clock;

constexpr const char* kGenesis = "registration_blocks.txt";
constexpr std::size_t kBytesMax = 64 << 20;

std::string random_bytes(std::size_t count, unsigned seed) {
    std::string bytes;
    bytes.reserve(count);
    for (std::size_t i = 0; i < count; ++i) {
        seed = seed * 1'664'525U + 1'013'904'223U;
        bytes += static_cast<char>(seed >> 24U);
    }
    return bytes;
}

/// A swarm with its own folder.  It can be stopped and started again.
class Node {
  public:
    Node(base::TorrentId genesis, std::string name) : name_{std::move(name)} {
        static int count = 0;
        folder = fs::temp_directory_path() /
                 ("swarm_test_" + std::to_string(::getpid()) + '_' + std::to_string(++count));
        fs::create_directories(folder);
        options.listen = "127.0.0.1";
        options.port = -1;
        options.genesis = genesis;
        start();
    }
    ~Node() {
        stop();
        fs::remove_all(folder);
    }

    void start() {
        options.node_id = (name_ + std::to_string(++starts_) + "----------------").substr(0, 16);
        start_with_same_id();
    }
    /// Starts with the node id in `options`.
    void start_with_same_id() {
        swarm = std::make_unique<TorrentSwarm>(options, [this](wire::SwarmEvent event) {
            const std::scoped_lock lock{mutex_};
            events_.push_back(std::move(event));
            changed_.notify_all();
        });
        options.port = swarm->port();
    }
    void stop() { swarm.reset(); }

    [[nodiscard]] std::string address() const {
        return "127.0.0.1:" + std::to_string(options.port);
    }
    /// Writes and shares a file.
    base::TorrentId share(const std::string& file, const std::string& bytes) {
        std::ofstream{folder / file, std::ios::binary} << bytes;
        auto torrent = base::torrent_v2(file, bytes);
        swarm->share({file, folder.string(), torrent.text});
        return torrent.id;
    }
    void fetch(base::TorrentId id, const std::string& file, std::size_t bytes_max = kBytesMax) {
        swarm->fetch({id, file, folder.string(), "", bytes_max, {}});
    }
    [[nodiscard]] std::string read(const std::string& file) const {
        std::ostringstream text;
        text << std::ifstream{folder / file, std::ios::binary}.rdbuf();
        return text.str();
    }

    template <class Condition>
    bool wait(Condition condition, steady_clock::duration limit = 60s) {
        std::unique_lock lock{mutex_};
        return changed_.wait_for(lock, limit, [&] { return condition(events_); });
    }
    template <class Event>
    bool wait_for(std::size_t count = 1, steady_clock::duration limit = 60s) {
        return wait([&](const auto& events) { return count_in<Event>(events) >= count; }, limit);
    }
    template <class Event>
    std::size_t count() {
        const std::scoped_lock lock{mutex_};
        return count_in<Event>(events_);
    }
    template <class Event>
    std::vector<Event> all() {
        const std::scoped_lock lock{mutex_};
        std::vector<Event> found;
        for (const auto& event : events_)
            if (const auto* one = std::get_if<Event>(&event)) found.push_back(*one);
        return found;
    }

    SwarmOptions options;
    fs::path folder;
    std::unique_ptr<TorrentSwarm> swarm;

  private:
    template <class Event>
    static std::size_t count_in(const std::vector<wire::SwarmEvent>& events) {
        return static_cast<std::size_t>(std::ranges::count_if(
            events, [](const auto& event) { return std::holds_alternative<Event>(event); }));
    }

    std::string name_;
    int starts_ = 0;
    std::mutex mutex_;
    std::condition_variable changed_;
    std::vector<wire::SwarmEvent> events_;
};

/// A network with one node.  Others can join it.
class TorrentSwarmTest : public testing::Test {
  protected:
    const std::string text = random_bytes(40'000, 1);
    const base::TorrentId id = base::torrent_v2(kGenesis, text).id;
    Node founder{id, "founder"};

    void SetUp() override { founder.share(kGenesis, text); }
    void join(Node& node) {
        node.swarm->connect(founder.address());
        node.fetch(id, kGenesis);
        ASSERT_TRUE(node.wait_for<wire::FileFetched>());
        ASSERT_TRUE(node.wait_for<wire::PeerUp>());
        EXPECT_EQ(node.read(kGenesis), text);
    }
};

template <class Condition>
bool within(steady_clock::duration limit, Condition condition) {
    const auto until = steady_clock::now() + limit;
    while (!condition()) {
        if (steady_clock::now() > until) return false;
        std::this_thread::sleep_for(10ms);
    }
    return true;
}

/// Returns the number of connected nodes.  Two nodes that dial each other at the same time can have
/// two connections.
std::size_t connected_nodes(const Node& node) {
    std::set<std::string> nodes;
    for (const auto& peer : node.swarm->stats().peers) nodes.insert(peer.node);
    return nodes.size();
}

}  // namespace

TEST_F(TorrentSwarmTest, a_node_joins_with_the_genesis_id_and_one_address) {
    Node joiner{id, "joiner"};
    joiner.stop();
    joiner.options.protocol_version = 7;
    joiner.start();
    const auto begin = steady_clock::now();
    join(joiner);
    RecordProperty("join_ms", static_cast<int>((steady_clock::now() - begin) / 1ms));
    ASSERT_TRUE(founder.wait_for<wire::PeerUp>());
    EXPECT_FALSE(fs::exists(joiner.folder / (".fetch-" + id.hex().substr(0, 16))));
    const auto up = joiner.all<wire::PeerUp>().at(0);
    EXPECT_EQ(up.node, founder.options.node_id);
    EXPECT_EQ(up.address, founder.address());
    EXPECT_TRUE(up.outgoing);
    EXPECT_EQ(up.tls_key, founder.swarm->tls_key());
    EXPECT_EQ(up.protocol_version, 1);
    EXPECT_EQ(founder.all<wire::PeerUp>().at(0).protocol_version, 7);
    const auto back = founder.all<wire::PeerUp>().at(0);
    EXPECT_FALSE(back.outgoing);
    EXPECT_EQ(back.address, joiner.address());

    const std::vector<std::string> sent{"one", random_bytes(wire::kMessageBytesMax, 2), "three"};
    for (const auto& message : sent) {
        joiner.swarm->send(up.peer, message);
        founder.swarm->send(back.peer, message);
    }
    for (Node* node : {&founder, &joiner}) {
        ASSERT_TRUE(node->wait_for<wire::MessageReceived>(3));
        const auto received = node->all<wire::MessageReceived>();
        for (std::size_t i = 0; i < sent.size(); ++i) EXPECT_EQ(received[i].bytes, sent[i]);
    }
    const auto stats = joiner.swarm->stats();
    ASSERT_EQ(stats.peers.size(), 1U);
    EXPECT_GT(stats.peers[0].bytes_in, static_cast<std::int64_t>(wire::kMessageBytesMax));
    ASSERT_EQ(stats.torrents.size(), 1U);
    EXPECT_EQ(stats.torrents[0].total, 40'000);
    EXPECT_EQ(stats.torrents[0].progress, 1.0);
}

TEST(AddressGroup, is_an_ipv4_address_or_the_first_64_bits_of_an_ipv6_address) {
    EXPECT_EQ(address_group_of(lt::make_address("::ffff:192.0.2.7")), "192.0.2.7");
    EXPECT_EQ(address_group_of(lt::make_address("2001:db8:1:2:3:4:5:6")), "2001:db8:1:2::/64");
}

TEST_F(TorrentSwarmTest, sends_many_messages_without_delay) {
    Node joiner{id, "joiner"};
    join(joiner);
    const auto message = random_bytes(wire::kMessageBytesMax, 3);
    const auto peer = joiner.all<wire::PeerUp>().back().peer;
    for (int i = 0; i < 30; ++i) joiner.swarm->send(peer, message);
    ASSERT_TRUE(founder.wait_for<wire::MessageReceived>(30));
    EXPECT_EQ(joiner.count<wire::PeerDown>(), 0U);
}

TEST_F(TorrentSwarmTest, complete_nodes_stay_connected) {
    Node second{id, "second"};
    Node third{id, "third"};
    join(second);
    join(third);
    third.swarm->connect(second.address());
    const auto all_connected = [&] {
        return connected_nodes(founder) == 2 && connected_nodes(second) == 2 &&
               connected_nodes(third) == 2;
    };
    ASSERT_TRUE(within(60s, all_connected));
    std::vector<std::size_t> lost;
    for (Node* node : {&founder, &second, &third}) lost.push_back(node->count<wire::PeerDown>());
    EXPECT_FALSE(within(5s, [&] {
        return founder.count<wire::PeerDown>() > lost[0] ||
               second.count<wire::PeerDown>() > lost[1] || third.count<wire::PeerDown>() > lost[2];
    }));
}

TEST_F(TorrentSwarmTest, nodes_connect_again_after_a_restart) {
    Node dialler{id, "dialler"};
    join(dialler);
    // First the node that was dialled restarts.  The other one dials again, although it knows that
    // the peer is a seed.
    founder.stop();
    EXPECT_TRUE(dialler.wait_for<wire::PeerDown>());
    EXPECT_EQ(founder.count<wire::PeerDown>(), founder.count<wire::PeerUp>());
    founder.start();
    founder.share(kGenesis, text);
    EXPECT_TRUE(founder.wait_for<wire::PeerUp>(2));
    EXPECT_TRUE(dialler.wait_for<wire::PeerUp>(2));
    // Then the node that dialled restarts, and nobody gives it the address.
    dialler.stop();
    EXPECT_TRUE(founder.wait_for<wire::PeerDown>(2));
    dialler.start();
    dialler.share(kGenesis, text);
    EXPECT_TRUE(founder.wait_for<wire::PeerUp>(3));
    EXPECT_TRUE(dialler.wait_for<wire::PeerUp>(3));
}

TEST_F(TorrentSwarmTest, another_node_with_the_same_id_does_not_disturb_a_connection) {
    Node honest{id, "honest"};
    join(honest);
    Node impostor{id, "impostor"};
    impostor.stop();
    impostor.options.node_id = honest.options.node_id;
    impostor.start_with_same_id();
    join(impostor);
    ASSERT_TRUE(founder.wait_for<wire::PeerUp>(2));
    const auto ups = founder.all<wire::PeerUp>();
    EXPECT_EQ(ups[0].node, ups[1].node);
    founder.swarm->disconnect(ups[1].peer);
    ASSERT_TRUE(founder.wait_for<wire::PeerDown>());
    EXPECT_EQ(founder.all<wire::PeerDown>().at(0).peer, ups[1].peer);
    impostor.stop();
    // The honest node can connect again, although a peer with its id was disconnected.
    honest.stop();
    honest.start_with_same_id();
    honest.swarm->connect(founder.address());
    honest.share(kGenesis, text);
    EXPECT_TRUE(honest.wait_for<wire::PeerUp>(2));
}

TEST_F(TorrentSwarmTest, opens_only_some_connections_to_one_address) {
    std::vector<std::unique_ptr<Node>> others;
    for (int i = 0; i < 6; ++i) {
        others.push_back(std::make_unique<Node>(id, "other" + std::to_string(i)));
        others.back()->share(kGenesis, text);
    }
    founder.stop();
    founder.options.connections_per_address = 1;
    founder.start();
    founder.share(kGenesis, text);
    for (const auto& other : others) founder.swarm->connect(other->address());
    ASSERT_TRUE(founder.wait_for<wire::PeerUp>(4));
    const auto outgoing = [&] {
        return std::ranges::count_if(founder.swarm->stats().peers, &PeerStats::outgoing);
    };
    EXPECT_FALSE(within(5s, [&] { return outgoing() > 4; }));
    founder.swarm->set_wallet(
        std::ranges::max(founder.swarm->stats().peers, {}, &PeerStats::outgoing).peer,
        base::WalletId{});
    EXPECT_TRUE(within(60s, [&] { return outgoing() == 5; }));
}

TEST_F(TorrentSwarmTest, a_peer_sends_only_one_window_of_messages_that_are_not_handled) {
    founder.stop();
    founder.options.releases_messages = true;
    founder.start();
    founder.share(kGenesis, text);
    Node joiner{id, "joiner"};
    join(joiner);
    ASSERT_TRUE(founder.wait_for<wire::PeerUp>());
    const auto peer = joiner.all<wire::PeerUp>().at(0).peer;
    constexpr std::size_t kWindow = wire::kWindowBytes / wire::window_bytes(1);
    for (std::size_t i = 0; i < kWindow + 100; ++i) joiner.swarm->send(peer, "x");
    ASSERT_TRUE(founder.wait_for<wire::MessageReceived>(kWindow));
    EXPECT_FALSE(founder.wait_for<wire::MessageReceived>(kWindow + 1, 1s));
    for (const auto& message : founder.all<wire::MessageReceived>())
        founder.swarm->release(message.peer, 1);
    EXPECT_TRUE(founder.wait_for<wire::MessageReceived>(kWindow + 100));
}

TEST_F(TorrentSwarmTest, fetches_a_file_by_its_hash_or_its_torrent) {
    Node joiner{id, "joiner"};
    join(joiner);
    const auto bytes = random_bytes(5 << 20, 4);
    const auto file = founder.share("segment.txt", bytes);
    joiner.fetch(file, "segment.txt");
    ASSERT_TRUE(joiner.wait_for<wire::FileFetched>(2));
    EXPECT_EQ(joiner.read("segment.txt"), bytes);
    joiner.fetch(file, "segment.txt");  // already complete
    ASSERT_TRUE(joiner.wait_for<wire::FileFetched>(3));

    const auto other = founder.share("other.txt", "other");
    joiner.swarm->fetch({other,
                         "other.txt",
                         joiner.folder.string(),
                         base::torrent_v2("other.txt", "other").text,
                         5,
                         {}});
    ASSERT_TRUE(joiner.wait_for<wire::FileFetched>(4));
    EXPECT_EQ(joiner.read("other.txt"), "other");
}

TEST_F(TorrentSwarmTest, a_fetch_can_begin_before_the_first_connection) {
    const auto file = founder.share("segment.txt", "early");
    Node joiner{id, "joiner"};
    joiner.fetch(file, "segment.txt");
    join(joiner);
    ASSERT_TRUE(joiner.wait_for<wire::FileFetched>(2));
    EXPECT_EQ(joiner.read("segment.txt"), "early");
}

TEST_F(TorrentSwarmTest, refuses_a_file_with_another_name_or_too_many_bytes) {
    Node joiner{id, "joiner"};
    join(joiner);
    std::ofstream{joiner.folder / "wallet.jwe"} << "secret";
    const auto evil = founder.share("wallet.jwe", random_bytes(100'000, 5));
    joiner.fetch(evil, "segment.txt");
    ASSERT_TRUE(joiner.wait_for<wire::FetchFailed>(1));
    joiner.fetch(evil, "wallet.jwe", 99'999);
    ASSERT_TRUE(joiner.wait_for<wire::FetchFailed>(2));
    EXPECT_EQ(joiner.read("wallet.jwe"), "secret");
    EXPECT_FALSE(fs::exists(joiner.folder / "segment.txt"));
    joiner.swarm->fetch(
        {evil, "wallet.jwe", joiner.folder.string(), "not a torrent", kBytesMax, {}});
    ASSERT_TRUE(joiner.wait_for<wire::FetchFailed>(3));
    EXPECT_EQ(joiner.swarm->stats().torrents.size(), 1U);
}

TEST_F(TorrentSwarmTest, shares_only_the_newest_v1_and_v2_torrent_of_a_file) {
    Node joiner{id, "joiner"};
    join(joiner);
    const auto names = [&](const Node& node) {
        std::vector<std::string> found;
        for (const auto& torrent : node.swarm->stats().torrents)
            found.push_back(torrent.name + '/' + std::to_string(torrent.version));
        std::ranges::sort(found);
        return found;
    };
    const auto older = founder.share("chain.txt", "older");
    founder.swarm->share(
        {"chain.txt", founder.folder.string(), base::torrent_v1("chain.txt", "older").text});
    joiner.fetch(older, "chain.txt");
    ASSERT_TRUE(joiner.wait_for<wire::FileFetched>(2));
    const auto newer = founder.share("chain.txt", "newer and longer");
    EXPECT_EQ(names(founder), (std::vector<std::string>{"chain.txt/1", "chain.txt/2",
                                                        std::string{kGenesis} + "/2"}));
    joiner.fetch(newer, "chain.txt");
    ASSERT_TRUE(joiner.wait_for<wire::FileFetched>(3));
    EXPECT_EQ(joiner.read("chain.txt"), "newer and longer");
    EXPECT_EQ(names(joiner),
              (std::vector<std::string>{"chain.txt/2", std::string{kGenesis} + "/2"}));
    founder.swarm->forget(newer);
    EXPECT_EQ(names(founder), std::vector<std::string>{std::string{kGenesis} + "/2"});
}

TEST_F(TorrentSwarmTest, throws_if_the_port_is_in_use) {
    Node other{id, "other"};
    SwarmOptions options = other.options;
    options.port = std::stoi(founder.address().substr(10));
    EXPECT_THROW((TorrentSwarm{options, [](wire::SwarmEvent) {}}), std::runtime_error);
}

// Threat: closed-files
TEST_F(TorrentSwarmTest, an_encrypted_file_that_does_not_match_is_fetched_from_another_peer) {
    const auto encrypt_files = [](Node& node) {
        node.swarm->encrypt_files(
            {node.folder.string(), kGenesis, "", 0, [](const std::string&) {}});
    };
    Node honest{id, "honest"};
    Node joiner{id, "joiner"};
    join(joiner);
    encrypt_files(joiner);
    const auto plain = random_bytes(2'500'003, 2);
    const auto file = base::torrent_v2("chain.txt", plain).id;

    // The founder names a key and a torrent that belong to other content.
    const auto key = base::sha256("key");
    const FileKey false_key{key, founder.share(encrypted_name(key), random_bytes(50'000, 3)),
                            50'000};
    joiner.swarm->fetch({file, "chain.txt", joiner.folder.string(), "", kBytesMax,
                         joiner.all<wire::PeerUp>().front().peer});
    ASSERT_TRUE(founder.wait_for<wire::MessageReceived>());
    founder.swarm->send(founder.all<wire::MessageReceived>().front().peer,
                        encode_key_message({file, false_key}));
    ASSERT_TRUE(joiner.wait_for<wire::FetchFailed>());
    EXPECT_EQ(joiner.all<wire::FetchFailed>().front().reason,
              "the decrypted file has another info-hash");
    EXPECT_FALSE(fs::exists(joiner.folder / "chain.txt"));

    honest.share(kGenesis, text);
    encrypt_files(honest);
    honest.share("chain.txt", plain);
    honest.swarm->connect(joiner.address());
    joiner.fetch(file, "chain.txt");
    ASSERT_TRUE(within(60s, [&] {
        for (auto* node : {&honest, &joiner})
            for (const auto& up : node->all<wire::PeerUp>())
                node->swarm->set_wallet(up.peer, base::WalletId{base::sha256(up.node)});
        return joiner.count<wire::FileFetched>() == 2;
    }));
    EXPECT_EQ(joiner.read("chain.txt"), plain);
    EXPECT_EQ(honest.swarm->encrypted_torrents().size(), 2U);
}

TEST_F(TorrentSwarmTest, resolves_host_names) {
    Node joiner{id, "joiner"};
    joiner.swarm->connect("localhost:" + std::to_string(founder.options.port));
    joiner.swarm->connect("no port");
    joiner.fetch(id, kGenesis);
    EXPECT_TRUE(joiner.wait_for<wire::FileFetched>());
}

}  // namespace swarm
