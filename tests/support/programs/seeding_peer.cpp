// SPDX-License-Identifier: Apache-2.0
// A malicious peer for functional tests: it offers a file with any content to a node, and seeds it.
// hostile.py can offer files, but not seed them.
//
//   jotchain_seeding_peer GENESIS_FILE PORT FILE
//
// The peer claims that the file contains a billion blocks of a chain with much work.  It prints
// `connected` and `disconnected`, and runs until its input ends.
//
//   jotchain_seeding_peer GENESIS_FILE --snapshot FILE OFFER_FILE
//
// The peer prints its port and waits for newcomers.  It answers them with the offer, in which it
// puts the torrent of FILE.  If the offer is empty, it does not answer.
#include <condition_variable>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <mutex>
#include <random>
#include <string>
#include <vector>

#include "base/torrent.hpp"
#include "swarm/torrent_swarm.hpp"
#include "wire/messages.hpp"

namespace {

namespace fs = std::filesystem;

constexpr const char* kGenesisFile = "registration_blocks.txt";

std::string read_text(const std::string& path) {
    std::ifstream in{path, std::ios::binary};
    return {std::istreambuf_iterator<char>{in}, {}};
}

std::string random_bytes(std::size_t count) {
    std::random_device device;
    std::string bytes(count, '\0');
    for (auto& byte : bytes) byte = static_cast<char>(device());
    return bytes;
}

/// Seeds the file.  Returns the id of its torrent.
base::TorrentId seed(swarm::TorrentSwarm& torrents, const std::string& path) {
    const auto name = fs::path{path}.filename().string();
    const auto torrent = base::torrent_v2(name, read_text(path));
    torrents.share({name, fs::path{path}.parent_path().string(), torrent.text});
    return torrent.id;
}

void wait_for_end_of_input() {
    while (std::cin.get() != std::char_traits<char>::eof()) {
    }
}

void offer_snapshot(const swarm::SwarmOptions& options, const std::vector<std::string>& words) {
    auto offer = read_text(words.at(3));
    swarm::TorrentSwarm torrents{
        options, [&](const wire::SwarmEvent& event) {
            const auto* received = std::get_if<wire::MessageReceived>(&event);
            if (received != nullptr && received->bytes.contains("get_snapshot") && !offer.empty())
                torrents.send(received->peer, wire::encode(wire::SnapshotPart{offer, false}));
        }};
    const auto offered = seed(torrents, words.at(2));
    // `torrent` is the last member of the dictionary at the end of the offer.
    if (!offer.empty()) offer.replace(offer.size() - 33, 32, base::view(offered.hash));
    torrents.announce_snapshot(true);
    seed(torrents, words.at(0));
    std::cout << torrents.port() << std::endl;
    wait_for_end_of_input();
}

}  // namespace

int main(int count, char** arguments) {
    const std::vector<std::string> words{arguments + 1, arguments + count};
    const auto genesis = read_text(words.at(0));
    const base::Height last{1'000'000'000};

    swarm::SwarmOptions options;
    options.listen = "127.0.0.1";
    options.port = -1;
    options.genesis = base::torrent_v2(kGenesisFile, genesis).id;
    options.node_id = random_bytes(16);
    if (words.at(1) == "--snapshot") return offer_snapshot(options, words), 0;

    std::mutex mutex;
    std::condition_variable changed;
    std::vector<wire::PeerId> peers;
    swarm::TorrentSwarm torrents{options, [&](const wire::SwarmEvent& event) {
                                     const std::scoped_lock lock{mutex};
                                     if (const auto* up = std::get_if<wire::PeerUp>(&event))
                                         peers.push_back(up->peer);
                                     if (std::holds_alternative<wire::PeerDown>(event))
                                         std::cout << "disconnected" << std::endl;
                                     changed.notify_one();
                                 }};
    const auto offered = seed(torrents, words.at(2));
    seed(torrents, words.at(0));
    torrents.connect("127.0.0.1:" + words.at(1));
    {
        std::unique_lock lock{mutex};
        changed.wait(lock, [&] { return !peers.empty(); });
        std::cout << "connected" << std::endl;
    }
    const base::NetworkId network{base::sha256(genesis.substr(0, genesis.find('\n')))};
    const auto name = fs::path{words[2]}.filename().string();
    torrents.send(peers.front(), wire::encode(wire::Hello{network,
                                                          last,
                                                          base::uint128{1} << 100U,
                                                          {base::sha256(random_bytes(32))},
                                                          {},
                                                          {},
                                                          {{name, offered, {0}, last}}}));
    wait_for_end_of_input();
    return 0;
}
