// SPDX-License-Identifier: Apache-2.0
#include "base/page_checksum.hpp"

#include <gtest/gtest.h>

#include <set>
#include <string>

namespace base {

TEST(PageChecksum, is_not_zero_for_zeros_and_differs_for_each_flipped_bit) {
    std::string page(4096, '\0');
    std::set<std::uint64_t> sums{0, page_checksum(page)};
    for (auto& byte : page) {
        for (unsigned bit = 0; bit < 8; ++bit) {
            byte = static_cast<char>(1U << bit);
            sums.insert(page_checksum(page));
        }
        byte = 0;
    }
    EXPECT_EQ(sums.size(), 2 + (8 * page.size()));
}

}  // namespace base
