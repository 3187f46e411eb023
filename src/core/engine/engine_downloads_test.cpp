// SPDX-License-Identifier: Apache-2.0
// How a node continues to work while peers offer files and chains, which may be lies.
#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

using chain::note;

namespace {

constexpr wire::PeerId kMalicious{98};
constexpr wire::PeerId kHonest{99};

/// Claims a chain and files that nobody has.  Anyone can send this, without a wallet and without
/// work.
wire::Hello false_hello(TestNetwork& net) {
    wire::Hello hello{net.network(),
                      {1'000'000'000},
                      base::uint128{1} << 100U,
                      {base::sha256("no block")},
                      {},
                      {},
                      {}};
    for (std::size_t i = 0; i < wire::kFilesMax; ++i)
        hello.files.push_back(
            {"blocks.txt", {base::sha256(std::to_string(i))}, {0}, {1'000'000'000}});
    return hello;
}

/// A node that mines a pending transaction, with two peers.
struct MinerWithPeers {
    MinerWithPeers() {
        nodes.handle(node, PeerUp{kMalicious});
        nodes.handle(node, PeerUp{kHonest});
        nodes.handle(node, TokenSubmitted{1, net.tx("bob", 1, {note("x")})});
    }
    const View& view() { return nodes.view(node); }
    Effects tick(std::int64_t seconds) {
        nodes.now.seconds += seconds;
        return nodes.handle(node, Tick{});
    }
    Effects receive(wire::PeerId from, wire::Message message) {
        return nodes.receive(node, from, std::move(message));
    }

    TestNetwork net;
    EngineNetwork nodes{net};
    std::size_t node = nodes.add_node("founder");
};

/// Returns the peer from which the node begins to download a file.
std::optional<wire::PeerId> download_peer(const Effects& effects) {
    const auto* download = find_effect<DownloadFile>(effects);
    return download == nullptr ? std::nullopt : std::optional{download->from};
}

}  // namespace

TEST(EngineDownloads, cancels_a_file_that_nobody_has_and_mines_meanwhile) {
    MinerWithPeers miner;
    ASSERT_TRUE(miner.view().is_mining);
    EXPECT_EQ(download_peer(miner.receive(kMalicious, false_hello(miner.net))), kMalicious);
    for (std::int64_t second = 1; second <= kMetadataSeconds; ++second) {
        EXPECT_FALSE(has_effect<RemoveFile>(miner.tick(1))) << second;
        EXPECT_TRUE(miner.view().is_mining) << second;
    }
    const auto cancelled = miner.tick(1);
    EXPECT_TRUE(has_effect<RemoveFile>(cancelled));
    EXPECT_EQ(download_peer(cancelled), std::nullopt) << "its other 15 files are not tried";
    EXPECT_EQ(download_peer(miner.receive(kMalicious, false_hello(miner.net))), std::nullopt);
    EXPECT_EQ(download_peer(miner.receive(kHonest, false_hello(miner.net))), kHonest);
    EXPECT_TRUE(miner.view().is_mining);
}

TEST(EngineDownloads, downloads_from_another_peer_after_a_file_did_not_arrive) {
    MinerWithPeers miner;
    miner.receive(kMalicious, false_hello(miner.net));
    EXPECT_EQ(download_peer(miner.receive(kHonest, false_hello(miner.net))), std::nullopt)
        << "one download at a time";
    miner.tick(kMetadataSeconds);
    EXPECT_EQ(download_peer(miner.tick(1)), kHonest);
}

TEST(EngineDownloads, gets_missed_blocks_from_a_peer_while_a_file_arrives_slowly) {
    MinerWithPeers miner;
    auto& net = miner.net;
    for (int i = 0; i < 2; ++i) ASSERT_TRUE(net.mine({}).has_value());
    miner.receive(kHonest, weak_hello(net));
    miner.receive(kMalicious, false_hello(net));
    miner.tick(kMetadataSeconds);
    miner.nodes.handle(miner.node, DownloadProgress{1});
    miner.tick(1);
    EXPECT_TRUE(miner.view().is_downloading);
    const auto& tip = *net.chain->tip();
    const std::vector<std::string> tokens{tip.parent->content.token.jws.token,
                                          tip.content.token.jws.token};
    miner.receive(kHonest, wire::Head{tokens[1], {}});
    miner.receive(kHonest, wire::Headers{tokens, false});
    miner.receive(kHonest, wire::Blocks{tip.parent->id(), 0, tokens});
    EXPECT_EQ(miner.view().tip->id(), tip.id());
}

TEST(EngineDownloads, stops_mining_only_while_blocks_of_a_better_chain_arrive) {
    MinerWithPeers miner;
    auto& net = miner.net;
    wire::Headers headers;
    for (int i = 0; i < 40; ++i) {
        ASSERT_TRUE(net.mine({}, "alice").has_value());
        headers.tokens.push_back(net.chain->tip()->content.token.jws.token);
    }
    miner.nodes.now = net.chain->tip()->header().iat;
    miner.receive(kHonest, hello_of(net));
    miner.receive(kHonest, headers);
    EXPECT_TRUE(miner.view().is_mining) << "headers do not prove that the blocks are valid";
    const auto blocks = [&](std::size_t first, std::size_t count) {
        const auto from = headers.tokens.begin() + static_cast<std::ptrdiff_t>(first);
        return wire::Blocks{
            {base::sha256(*from)}, 0, {from, from + static_cast<std::ptrdiff_t>(count)}};
    };
    miner.receive(kHonest, blocks(0, 5));
    EXPECT_FALSE(miner.view().is_mining);
    miner.tick(kCatchUpSeconds - 1);
    EXPECT_FALSE(miner.view().is_mining);
    miner.tick(1);
    EXPECT_TRUE(miner.view().is_mining) << "no more blocks have arrived";
    miner.receive(kHonest, blocks(5, 5));
    EXPECT_FALSE(miner.view().is_mining);
    miner.receive(kHonest, blocks(10, 30));
    EXPECT_EQ(miner.view().tip->id(), net.chain->tip()->id());
    EXPECT_TRUE(miner.view().is_mining);
    EXPECT_TRUE(miner.nodes.observed.disconnect_reasons.empty());
}

TEST(EngineDownloads, refuses_and_does_not_offer_files_longer_than_the_parameters_allow) {
    ledger::Params params;
    params.segment_bytes_max = 1'024;
    params.block_bytes_max = 256 * 1024;
    TestNetwork net{params};
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    const auto effects = nodes.connect_peer(node, kMalicious, false_hello(net));
    ASSERT_TRUE(has_effect<DownloadFile>(effects));
    EXPECT_EQ(find_effect<DownloadFile>(effects)->bytes_max, 257 * 1024);

    std::int64_t seq = 0;
    for (int i = 0; i < 2; ++i) {
        std::vector<std::string> entries;
        for (int n = 0; n < 14; ++n)
            entries.push_back(
                net.tx("bob", ++seq, std::vector<base::Json>(64, note(std::string(100, 'x')))));
        ASSERT_TRUE(net.mine(entries).has_value());
    }
    nodes.now = net.chain->tip()->header().iat;
    nodes.restore_blocks(node, 3);
    const auto has_export = [](const std::vector<wire::FileOffer>& files) {
        return std::ranges::count(files, base::kExportName, &wire::FileOffer::name) == 1;
    };
    const auto offers_export = [&](base::Height last) {
        const auto exported = nodes.handle(node, ExportRequested{1, {3}, last});
        EXPECT_TRUE(has_effect<ShareFile>(exported)) << "the node seeds the file in any case";
        EXPECT_TRUE(has_export(nodes.view(node).files));
        return std::ranges::any_of(sent_messages(exported), [&](const wire::Message& message) {
            const auto* hello = std::get_if<wire::Hello>(&message);
            return hello != nullptr && has_export(hello->files);
        });
    };
    EXPECT_TRUE(offers_export({3}));
    EXPECT_FALSE(offers_export({4}));
}

}  // namespace engine
