// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/files.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace engine {

using base::Fault;

namespace {

wire::FileOffer segment(std::int64_t number) {
    return {chain::segment_name(number),
            {base::sha256(std::to_string(number))},
            {number * 10},
            {(number * 10) + 9}};
}

}  // namespace

TEST(Files, offers_a_peer_the_segments_that_it_lacks) {
    Files files;
    const ledger::Params params;
    for (std::int64_t number = 0; number < 40; ++number) files.add(segment(number), 1'000);
    EXPECT_EQ(files.offers_for({400}, params).size(), wire::kFilesMax);
    EXPECT_EQ(first_segment(files.offers_for({400}, params)), 24) << "the newest";
    EXPECT_EQ(first_segment(files.offers_for({55}, params)), 5);
    files.add({"blocks.txt", {}, {0}, {3}}, 1'000);
    EXPECT_EQ(files.offers_for({55}, params).size(), wire::kFilesMax);
    EXPECT_EQ(first_segment(files.offers_for({0}, params)), 0);
}

TEST(Files, does_not_offer_an_export_that_other_nodes_would_refuse) {
    chain::TestNetwork net;
    const auto& tip = *net.chain->tip();
    Files files;
    files.add({"blocks.txt", {}, {0}, {3}}, file_bytes_max(tip.params()) + 1);
    EXPECT_TRUE(files.offers_for({0}, tip.params()).empty());
    EXPECT_EQ(files.list(tip).size(), 1U) << "`status` shows it";
}

TEST(Files, a_download_replaces_neither_an_export_nor_a_segment) {
    Files files;
    EXPECT_TRUE(files.wants_download({"blocks.txt", {}, {0}, {9}}));
    EXPECT_FALSE(files.wants_download(segment(1)));
    files.add({"blocks.txt", {}, {0}, {3}}, 1'000);
    EXPECT_FALSE(files.wants_download({"blocks.txt", {}, {0}, {9}}));
}

// Otherwise the node would offer peers a file whose last block is below its first one.
TEST(FileCheck, refuses_blocks_that_do_not_follow_each_other) {
    chain::TestNetwork net;
    const auto& tip = net.chain->tip();
    for (const auto& blocks : {std::vector{tip->parent, tip}, std::vector{tip, tip->parent},
                               std::vector{net.chain->genesis(), tip}}) {
        FileCheck check;
        for (const auto& block : blocks) check.add(*block);
        const auto file = check.finish({{}, "blocks.txt", {}, 1'000, {}});
        EXPECT_EQ(file.has_value(), blocks[1]->parent == blocks[0]);
        if (!file) {
            EXPECT_EQ(file.fault(), Fault::unknown_parent);
        }
    }
}

TEST(FileCheck, refuses_an_empty_file_and_a_wrong_segment) {
    chain::TestNetwork net;
    EXPECT_EQ(FileCheck{}.finish({}).fault(), Fault::block_shape);
    FileCheck check;
    check.add(*net.chain->genesis());
    EXPECT_EQ(check.finish({{}, chain::segment_name(0), {}, 1'000, {}}).fault(),
              Fault::wrong_segment);
    const auto file = check.finish({{}, "blocks.txt", {}, 1'000, {}});
    ASSERT_TRUE(file.has_value());
    EXPECT_EQ(file->last, base::Height{0});
    check.fail({Fault::no_work});
    EXPECT_EQ(check.finish({{}, "blocks.txt", {}, 1'000, {}}).fault(), Fault::no_work);
}

}  // namespace engine
