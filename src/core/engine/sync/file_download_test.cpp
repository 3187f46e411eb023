// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/file_download.hpp"

#include <gtest/gtest.h>

namespace engine {

namespace {

constexpr base::Time kNow{1'000};

FileDownload new_download() { return {{"blocks.txt", {}, {0}, {9}}, {7}, kNow}; }

base::Time after(std::int64_t seconds) { return {kNow.seconds + seconds}; }

}  // namespace

TEST(FileDownload, is_stuck_if_the_metadata_does_not_arrive) {
    const auto download = new_download();
    EXPECT_FALSE(download.is_stuck(after(kMetadataSeconds)));
    EXPECT_TRUE(download.is_stuck(after(kMetadataSeconds + 1)));
}

TEST(FileDownload, is_stuck_if_its_bytes_arrive_too_slowly) {
    auto download = new_download();
    download.bytes_arrived(0, after(1));
    EXPECT_FALSE(download.is_stuck(after(1 + kStallSeconds)));
    download.bytes_arrived(kStallBytes, after(1 + kStallSeconds));
    for (std::int64_t second = 1; second <= kStallSeconds + 1; ++second)
        download.bytes_arrived(kStallBytes + second, after(1 + kStallSeconds + second));
    EXPECT_FALSE(download.is_stuck(after(1 + 2 * kStallSeconds)));
    EXPECT_TRUE(download.is_stuck(after(2 + 2 * kStallSeconds)));
}

TEST(FileDownload, is_not_stuck_while_the_node_reads_its_blocks) {
    auto download = new_download();
    download.block_read(after(100));
    EXPECT_FALSE(download.is_stuck(after(100 + kStallSeconds)));
    EXPECT_TRUE(download.is_stuck(after(101 + kStallSeconds)));
}

TEST(FileDownload, is_worth_waiting_for_a_shorter_time_if_only_a_few_blocks_are_missing) {
    const auto download = new_download();
    const base::Height ours{10};
    const base::Height near{10 + kNearBlocks};
    EXPECT_TRUE(download.is_worth_waiting(ours, near, after(kMetadataSeconds)));
    EXPECT_FALSE(download.is_worth_waiting(ours, near, after(kMetadataSeconds + 1)));
    EXPECT_TRUE(download.is_worth_waiting(ours, near.next(), after(kFileWaitSeconds)));
    EXPECT_FALSE(download.is_worth_waiting(ours, near.next(), after(kFileWaitSeconds + 1)));
}

}  // namespace engine
