// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/scratch_bytes.hpp"

#include <gtest/gtest.h>

#include <cstddef>
#include <string>

#include "archive/bytes.hpp"

namespace tables {

TEST(ScratchBytes, gives_back_what_was_appended_and_overwritten_and_keeps_little_in_memory) {
    ScratchBytes scratch{10'000};
    archive::Memory twin;
    for (std::size_t step = 1; step <= 300; ++step) {
        const std::string bytes(step * 997 % 20'000, static_cast<char>(step));
        const auto offset = step % 3 == 0 ? step * 7'919 % twin.size() : twin.size();
        scratch.write(offset, bytes);
        twin.write(offset, bytes);
        ASSERT_EQ(scratch.read(offset, bytes.size()), bytes);
    }
    EXPECT_GT(scratch.size(), 1'000'000U);
    EXPECT_LT(scratch.count_bytes_in_memory(), 40'000U);
    EXPECT_TRUE(scratch.read(0, scratch.size()) == twin.take());
}

}  // namespace tables
