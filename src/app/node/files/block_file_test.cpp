// SPDX-License-Identifier: Apache-2.0
#include "node/files/block_file.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "chain/test_network.hpp"

namespace node {

namespace {

namespace fs = std::filesystem;

class BlockFileTest : public ::testing::Test {
  protected:
    BlockFileTest() {
        fs::create_directories(folder_);
        for (std::int64_t seq = 1; seq <= 200; ++seq)
            entries_.push_back(net_.tx("bob", seq, {chain::note("x")}));
        EXPECT_TRUE(net_.mine(entries_).has_value());
        for (std::int64_t height = 0; height <= 3; ++height)
            text_ += chain::block_text(net_.chain->tip()->ancestor({height})->content);
    }
    ~BlockFileTest() override { fs::remove_all(folder_); }

    /// Returns the number of blocks in the text, and the event that follows them.
    std::pair<std::int64_t, engine::FileEnd> read(const std::string& text) {
        const auto path = folder_ + "/blocks.txt";
        std::ofstream{path, std::ios::binary} << text;
        BlockFile file{path, std::nullopt};
        for (std::int64_t blocks = 0;; ++blocks) {
            auto event = file.next();
            if (const auto* block = std::get_if<engine::FileBlock>(&event))
                EXPECT_EQ(block->block.token.header.height.value, blocks);
            else
                return {blocks, std::get<engine::FileEnd>(std::move(event))};
        }
    }

    chain::TestNetwork net_;
    std::vector<std::string> entries_;
    std::string text_;
    std::string folder_ =
        (fs::temp_directory_path() / ("jotchain_blocks_" + std::to_string(::getpid()))).string();
};

TEST_F(BlockFileTest, reads_blocks_that_are_longer_than_a_piece) {
    const auto [blocks, end] = read(text_);
    EXPECT_EQ(blocks, 4);
    EXPECT_FALSE(end.fault);
    EXPECT_EQ(end.name, "blocks.txt");
    EXPECT_EQ(end.bytes, static_cast<std::int64_t>(text_.size()));
    EXPECT_EQ(end.id, base::torrent_v2("blocks.txt", text_).id);
}

TEST_F(BlockFileTest, ends_at_the_first_text_that_is_not_a_block) {
    EXPECT_EQ(read("").first, 0);
    EXPECT_FALSE(read("").second.fault);
    const auto [blocks, cut] = read(text_.substr(0, text_.size() - 1));
    EXPECT_EQ(blocks, 3);
    EXPECT_EQ(cut.fault->fault, base::Fault::block_shape);
    EXPECT_EQ(read(text_ + "\n").second.fault->fault, base::Fault::block_shape);
    // A line that does not end is not read further than the longest valid line.
    const auto endless_line = read(text_ + std::string(1'000'000, 'x')).second;
    EXPECT_EQ(endless_line.fault->fault, base::Fault::token_too_large);
    EXPECT_LT(endless_line.bytes, static_cast<std::int64_t>(text_.size()) + 200'000);
}

}  // namespace

}  // namespace node
