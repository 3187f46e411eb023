// SPDX-License-Identifier: Apache-2.0
// The files of blocks that nodes write, seed and download from each other.
#include <gtest/gtest.h>

#include "engine/sync/files_fixture.hpp"

namespace engine {

namespace {

std::string segment_text(TestNetwork& net, std::int64_t number) {
    const auto& tip = *net.chain->tip();
    return chain::segment_text(tip, *chain::find_segment(tip, number));
}

}  // namespace

TEST(EngineFiles, all_nodes_write_equal_segments_even_if_blocks_arrived_in_another_order) {
    TestNetwork net{segments_of(5)};
    const auto fork = net.chain->tip();
    std::vector<chain::Block> branch;  // has more work for a while
    auto branch_tip = fork;
    for (int i = 0; i < 3; ++i) {
        branch.push_back(net.block_on(branch_tip, {}, "alice", 2));
        branch_tip = *net.add(branch.back());
    }
    auto tip = fork;
    while (tip->height().value < 6) tip = *net.add(net.block_on(tip, {}));
    grow_to(net, 21);
    EngineNetwork nodes{net};
    const auto first = nodes.add_node();
    const auto second = nodes.add_node();
    nodes.now = net.chain->tip()->header().iat;
    for (const auto& block : branch) nodes.handle(first, BlockRestored{block});
    nodes.restore_blocks(first, 3);
    nodes.restore_blocks(second, 3, 4);
    for (const auto& block : branch) nodes.handle(second, BlockRestored{block});
    nodes.restore_blocks(second, 5);
    EXPECT_TRUE(nodes.observed.shared_files.empty()) << "before the blocks are saved";
    nodes.node(first).save();
    nodes.node(second).save();
    ASSERT_EQ(nodes.view(first).final->height().value, 16);
    for (std::int64_t number = 0; number < 3; ++number) {
        const auto name = chain::segment_name(number);
        const auto text = text_of_blocks(net, 5 * number, (5 * number) + 4);
        EXPECT_EQ(nodes.file(first, name), text);
        EXPECT_EQ(nodes.file(second, name), text);
        EXPECT_EQ(nodes.view(first).files.at(static_cast<std::size_t>(number)).id,
                  base::torrent_v2(name, text).id);
    }
    EXPECT_EQ(nodes.observed.shared_files.size(), 6U) << "the fourth segment is not final";
    EXPECT_EQ(nodes.view(first).files, nodes.view(second).files);
}

TEST(EngineFiles, a_new_node_downloads_all_segments_although_one_hello_cannot_list_them) {
    TestNetwork net{segments_of(2)};
    grow_to(net, 57);
    EngineNetwork nodes{net};
    const auto old_node = nodes.add_node();
    nodes.now = net.chain->tip()->header().iat;
    nodes.restore_blocks(old_node, 3);
    nodes.node(old_node).save();
    ASSERT_EQ(nodes.view(old_node).final->height().value, 52);
    ASSERT_EQ(nodes.observed.shared_files.size(), 26U);
    ASSERT_EQ(nodes.view(old_node).files.size(), wire::kFilesMax);
    const auto new_node = nodes.add_node();
    nodes.connect(old_node, new_node);
    nodes.run_until_idle();
    EXPECT_EQ(nodes.view(new_node).tip->id(), net.chain->tip()->id());
    // The new node has blocks 0 to 2, so the first one that it lacks is in segment 1.
    ASSERT_EQ(nodes.observed.fetched_files.size(), 25U);
    for (std::int64_t number = 1; number < 26; ++number)
        EXPECT_EQ(nodes.observed.fetched_files.at(static_cast<std::size_t>(number - 1)),
                  chain::segment_name(number));
    nodes.node(new_node).save();
    EXPECT_EQ(nodes.view(new_node).files, nodes.view(old_node).files);
    EXPECT_EQ(nodes.file(new_node, chain::segment_name(0)), segment_text(net, 0));
    EXPECT_TRUE(nodes.observed.disconnect_reasons.empty());
}

TEST(EngineFiles,
     adds_blocks_of_an_offered_file_and_disconnects_a_peer_that_offers_an_invalid_one) {
    TestNetwork net;
    ASSERT_TRUE(net.mine({net.tx("bob", 1, {chain::note("x")})}).has_value());
    const wire::FileOffer offer{"blocks.txt", {base::sha256("a torrent")}, {0}, {3}};
    const auto valid = text_of_blocks(net, 0, 3);
    {
        EngineNetwork nodes{net};
        const auto node = nodes.add_node();
        EXPECT_TRUE(has_effect<ShareFile>(download(nodes, node, net, offer, valid)));
        EXPECT_EQ(nodes.view(node).tip->id(), net.chain->tip()->id());
        EXPECT_EQ(nodes.view(node).files.size(), 1U);
        EXPECT_TRUE(nodes.observed.disconnect_reasons.empty());
    }
    auto damaged = valid;
    damaged[damaged.size() - 5] = damaged[damaged.size() - 5] == 'A' ? 'B' : 'A';
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    EXPECT_FALSE(has_effect<ShareFile>(download(nodes, node, net, offer, damaged)));
    EXPECT_EQ(nodes.view(node).tip->height().value, 2);
    EXPECT_EQ(nodes.observed.disconnect_reasons.size(), 1U);
}

TEST(EngineFiles, removes_a_downloaded_file_that_is_not_the_segment_of_its_name) {
    TestNetwork net{segments_of(5)};
    grow_to(net, 12);
    const auto name = chain::segment_name(0);
    for (const std::int64_t last : {3, 4, 5}) {
        EngineNetwork nodes{net};
        const auto node = nodes.add_node();
        const auto text = text_of_blocks(net, 0, last);
        const auto effects =
            download(nodes, node, net, {name, base::torrent_v2(name, text).id, {0}, {last}}, text);
        const bool is_segment = last == 4;
        EXPECT_FALSE(has_effect<ShareFile>(effects)) << "only the store writes segments";
        EXPECT_TRUE(has_effect<RemoveFile>(effects)) << last;
        EXPECT_EQ(nodes.observed.disconnect_reasons,
                  is_segment ? std::vector<Fault>{} : std::vector{Fault::wrong_segment});
        EXPECT_EQ(nodes.view(node).tip->height().value, last) << "its blocks are valid";
    }
}

TEST(EngineFiles, replaces_a_segment_of_another_branch_when_its_own_segment_is_final) {
    TestNetwork net{segments_of(4)};
    const auto other = net.block_on(net.chain->tip(), {}, "alice", 2);
    const auto name = chain::segment_name(0);
    const auto other_text = text_of_blocks(net, 0, 2) + chain::block_text(other);
    const auto other_id = base::torrent_v2(name, other_text).id;
    grow_to(net, 11);
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    nodes.now = net.chain->tip()->header().iat;
    EXPECT_TRUE(has_effect<ShareFile>(nodes.read_file(node, name, other_text)));
    nodes.restore_blocks(node, 3);
    const auto effects = nodes.node(node).save();
    ASSERT_TRUE(has_effect<RemoveFile>(effects));
    ASSERT_TRUE(has_effect<ShareFile>(effects));
    EXPECT_LT(position_of<RemoveFile>(effects), position_of<ShareFile>(effects));
    EXPECT_EQ(find_effect<RemoveFile>(effects)->id, other_id);
    EXPECT_EQ(nodes.file(node, name), segment_text(net, 0));

    // From now on, no peer can replace the segment.
    auto hello = hello_of(net);
    hello.work += 1;
    hello.head = {base::sha256("a better block")};
    hello.files = {wire::FileOffer{name, other_id, {0}, {1'000}}};
    ASSERT_TRUE(has_effect<DownloadFile>(nodes.connect_peer(node, {98}, hello)));
    for (auto& event : file_events(name, other_text, other_id))
        EXPECT_FALSE(has_effect<ShareFile>(nodes.handle(node, std::move(event))));
}

TEST(EngineFiles, restores_blocks_from_segments_if_the_block_log_was_lost) {
    TestNetwork net{segments_of(5)};
    grow_to(net, 12);
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    nodes.now = net.chain->tip()->header().iat;
    const auto effects = nodes.read_file(node, chain::segment_name(0), segment_text(net, 0));
    EXPECT_TRUE(has_effect<StoreBlock>(effects));
    EXPECT_EQ(nodes.view(node).tip->height().value, 4);
}

}  // namespace engine
