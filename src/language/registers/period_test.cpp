// SPDX-License-Identifier: Apache-2.0
#include "registers/period.hpp"

#include <gtest/gtest.h>

#include "registers/parser/parser.hpp"

namespace registers {

namespace {

TEST(Moment, is_a_day_of_the_time_zone_or_a_second_in_utc) {
    const auto day = Moment::parse("2027-03-31").value();
    EXPECT_EQ(write_local_time(day.first({120}), {}), "2027-03-30 22:00:00");
    EXPECT_EQ(write_local_time(day.last({-480}), {}), "2027-04-01 07:59:59");
    EXPECT_EQ(write_local_time(day.last({-480}), {-480}), "2027-03-31 23:59:59");
    const auto second = Moment::parse("2027-03-31T12:00:05Z").value();
    EXPECT_EQ(second.first({120}), second.last({-480}));
    EXPECT_EQ(write_local_time(second.last({}), {330}), "2027-03-31 17:30:05");
    EXPECT_EQ(Moment::parse("2027-03-31T14:00:05.25+02:00").value().first({}), second.first({}));
    for (const char* text : {"", "17", "2027-02-29", "31.3.2027", "2027-03-31T12:00:05"})
        EXPECT_FALSE(Moment::parse(text)) << text;
    EXPECT_EQ(write_local_time({base::kJsonIntegerMax}, {840}), "9999-12-31 23:59:59");
}

TEST(TimeZone, is_that_of_the_contracts_unless_they_differ) {
    const auto records = *base::parse_json(R"([
        {"collections":{"tools":{}},"description":{"utc_offset":60}},
        {"collections":{"old":{}},"description":{"utc_offset":-300},"retired":7},
        {"collections":{"lots":{}},"description":{"utc_offset":330}}])")
                              ->array();
    Registers contracts;
    for (const auto& record : records) contracts.push_back(parse_register(record));
    const auto name = [&](const std::vector<std::string>& collections) {
        return name_time_zone(choose_utc_offset(contracts, collections));
    };
    EXPECT_EQ(name({"tools", "wallets"}), "UTC+01:00");
    EXPECT_EQ(name({"old"}), "UTC-05:00");
    EXPECT_EQ(name({"tools", "lots"}), "UTC");
    EXPECT_EQ(name({}), "UTC");
    contracts.pop_back();
    EXPECT_EQ(name({"wallets"}), "UTC+01:00");
}

}  // namespace

}  // namespace registers
