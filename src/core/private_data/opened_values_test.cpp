// SPDX-License-Identifier: Apache-2.0
#include "private_data/opened_values.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "base/base64url.hpp"
#include "contract/disclosure.hpp"

namespace private_data {

namespace {

struct ValuesInMemory : testing::Test {
    void add(const std::string& disclosure, int transaction) {
        values.push_back({contract::digest_of(disclosure),
                          disclosure,
                          {base::sha256(std::to_string(transaction))},
                          {transaction}});
        cells.push_back(contract::sealed_value(values.back().digest));
    }
    void add_numbers(int count) {
        for (int number = 0; number < count; ++number)
            add(contract::make_disclosure(std::string(contract::kSaltBytes, 's'), number).text,
                number % 3);
    }
    void put(const std::string& key, std::size_t bytes_max = 1 << 20) {
        memory.put(key, base::write_json(cells), OpenedRecord{values}, bytes_max);
    }
    [[nodiscard]] int count_intact(const OpenedRecord& record) const {
        int count = 0;
        for (const auto& value : values)
            if (const auto* found = record.find(value.digest)) {
                EXPECT_TRUE(found->disclosure == value.disclosure &&
                            found->transaction == value.transaction && found->since == value.since);
                ++count;
            }
        return count;
    }
    [[nodiscard]] int count_found(const std::string& key) const {
        return count_intact(memory.find(key, base::write_json(cells)));
    }

    std::vector<OpenedValue> values;
    base::Json::Array cells;
    OpenedValues memory;
};

}  // namespace

TEST_F(ValuesInMemory, a_record_that_is_taken_leaves_nothing) {
    add_numbers(12);
    put("A");
    EXPECT_EQ(count_found("A"), 12);
    EXPECT_EQ(count_found("B"), 0);
    EXPECT_EQ(count_intact(memory.take("A")), 12);
    EXPECT_EQ(count_found("A"), 0);
    EXPECT_EQ(memory.count_bytes(), 0U);
}

TEST_F(ValuesInMemory, a_record_beyond_the_limit_stays_on_the_disk) {
    add_numbers(12);
    put("A");
    const auto limit = (2 * memory.count_bytes()) - 1;
    put("B", limit);
    EXPECT_EQ(count_found("B"), 0);
    memory.take("A");
    put("B", limit);
    EXPECT_EQ(count_found("B"), 12);
}

TEST_F(ValuesInMemory, an_unusual_disclosure_and_the_end_of_a_long_record_stay_on_the_disk) {
    add(base::base64url(R"([ "a salt that has another length", 1])"), 0);
    add_numbers(300);
    put("A");
    EXPECT_EQ(count_found("A"), 255);
}

}  // namespace private_data
