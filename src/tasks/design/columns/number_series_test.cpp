// SPDX-License-Identifier: Apache-2.0
#include "design/columns/number_series.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <vector>

namespace design {

namespace {

std::string describe_series(const std::vector<std::string>& values) {
    const auto series = find_series(values, 2027);
    return series ? fmt::format("{}|{}|{}", series->pattern, series->next, series->others) : "none";
}

TEST(NumberSeries, has_the_pattern_of_most_values) {
    EXPECT_EQ(describe_series({"INV-1001", "", "INV-1160", "lost"}), "INV-{0}|INV-1161|1");
    EXPECT_EQ(describe_series({"A009/x", "A010/x", "A1000/x", "A7/x"}), "A{000}/x|A1001/x|1");
    EXPECT_EQ(describe_series({"3", "12"}), "|13|0");
    EXPECT_EQ(describe_series({"3", "12", "12a"}), "{0}|13|1");
    EXPECT_EQ(describe_series({"K2-5", "K2-6"}), "K2-{0}|K2-7|0");
}

TEST(NumberSeries, begins_again_in_each_year) {
    EXPECT_EQ(describe_series({"R-2026-090", "R-2027-004"}), "R-{year}-{000}|R-2027-005|0");
    EXPECT_EQ(describe_series({"17/2025", "18/2026"}), "{0}/{year}|1/2027|0");
}

TEST(NumberSeries, is_absent_from_other_texts) {
    for (const std::vector<std::string>& values : std::vector<std::vector<std::string>>{
             {}, {""}, {"Ada", "Bob"}, {"A1", "B2"}, {"{1}", "{2}"}, {"1234567890123"}, {"0"}})
        EXPECT_EQ(describe_series(values), "none");
}

}  // namespace

}  // namespace design
