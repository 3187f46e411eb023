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

TEST(PageChecksum, differs_for_each_length_and_each_flipped_bit_of_a_short_entry) {
    std::set<std::uint64_t> sums{0};
    for (std::string entry; entry.size() < 100; entry += '\0') {
        EXPECT_TRUE(sums.insert(page_checksum(entry)).second) << entry.size();
        for (std::size_t bit = 0; bit < 8 * entry.size(); ++bit) {
            auto damaged = entry;
            damaged[bit / 8] = static_cast<char>(1U << (bit % 8));
            EXPECT_TRUE(sums.insert(page_checksum(damaged)).second) << entry.size() << ' ' << bit;
        }
    }
}

}  // namespace base
