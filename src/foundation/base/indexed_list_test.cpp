// SPDX-License-Identifier: Apache-2.0
#include "base/indexed_list.hpp"

#include <gtest/gtest.h>

#include <string>

namespace base {

namespace {

struct NamedNumber {
    std::string name;
    int number = 0;
};

}  // namespace

TEST(IndexedList, keeps_the_first_entry_of_each_key_in_its_order) {
    constexpr int kCount = 3'000;
    IndexedList<NamedNumber, &NamedNumber::name> list;
    EXPECT_EQ(list.find(""), nullptr);
    for (int number = 0; number < 2 * kCount; ++number) {
        NamedNumber entry{std::to_string(number % kCount), number};
        const auto* known = list.try_add(entry);
        ASSERT_EQ(known != nullptr, number >= kCount);
        if (known == nullptr) continue;
        EXPECT_EQ(known->name, entry.name);
        EXPECT_EQ(known, list.find(entry.name));
    }
    EXPECT_EQ(list.find("-1"), nullptr);
    int expected = 0;
    for (const auto& entry : list.take_entries()) EXPECT_EQ(entry.number, expected++);
    EXPECT_EQ(expected, kCount);
    EXPECT_EQ(list.find("1"), nullptr);
}

}  // namespace base
