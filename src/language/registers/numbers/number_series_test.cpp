// SPDX-License-Identifier: Apache-2.0
#include "registers/numbers/number_series.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <vector>

namespace registers {

namespace {

std::string describe_series(const std::vector<std::string>& values) {
    const auto series = find_series(values, 2027);
    return series ? fmt::format("{}|{}|{}", series->pattern, series->spell_next(), series->others)
                  : "none";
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

TEST(NumberSeries, looks_dated_if_its_fixed_part_has_a_year_a_month_or_a_day) {
    for (const std::string value : {"INV26-0020", "2026-12-020", "020/26-1", "R202612-7",
                                    "Q4-2026-7", "Dec-2026-7", "2026020", "2026-12-31-2"})
        EXPECT_TRUE(find_series(std::vector{value}, 2027).value().looks_dated) << value;
    for (const std::string value : {"INV-1010", "2026-020", "K2-5", "A100-7", "MAR-7", "2026"})
        EXPECT_FALSE(find_series(std::vector{value}, 2027).value().looks_dated) << value;
}

TEST(NumberSeries, continues_typed_keys_and_says_when_that_is_a_guess) {
    const auto next = [](const std::vector<std::string>& values) {
        const auto continued = continue_series(values, 2027, 2);
        return fmt::format("{}{}", fmt::join(continued.next, " "),
                           continued.needs_agreement ? "?" : "");
    };
    EXPECT_EQ(next({"F059", "F060", "Gift"}), "F061 F062");
    EXPECT_EQ(next({"INV-1160", "INV-999"}), "INV-1161 INV-1162");
    EXPECT_EQ(next({"2026-019", "2026-020", "CN-1"}), "2027-001 2027-002");
    EXPECT_EQ(next({"2026/900", "2027/099"}), "2027/100 2027/101");
    EXPECT_EQ(next({}), "1 2");
    EXPECT_EQ(next({"INV26-0020"}), "INV26-0021 INV26-0022?");
    EXPECT_EQ(next({"Gift", "Loan", "F1"}), "F2 F3?");
    EXPECT_EQ(next({"{1}", "{2}", "1"}), "2 3?");
    EXPECT_EQ(next({"Gift"}), "1 2?");
}

TEST(NumberSeries, is_absent_from_other_texts) {
    for (const std::vector<std::string>& values : std::vector<std::vector<std::string>>{
             {}, {""}, {"Ada", "Bob"}, {"A1", "B2"}, {"{1}", "{2}"}, {"1234567890123"}, {"0"}})
        EXPECT_EQ(describe_series(values), "none");
}

}  // namespace

}  // namespace registers
