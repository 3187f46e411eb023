// SPDX-License-Identifier: Apache-2.0
// Compares lists with a plain model.
#include "read_model/filters.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

#include "contract/formats.hpp"
#include "read_model/pages.hpp"
#include "read_model/records_fixture.hpp"

namespace read_model {

namespace {

using base::Json;
using enum registers::Operator;
using Keys = std::vector<std::string>;
using registers::Conditions;

constexpr const char* kFees = R"({"singular":"fee","schema":{"type":"object","properties":{
    "amount":{"type":"string","format":"decimal:2"},"day":{"type":"string","format":"date"},
    "rank":{"type":"integer"},"note":{"type":"string"},"payer":{"type":"string"},
    "tags":{"type":"array","items":{"type":"string"}},"lines":{"type":"array","items":{
        "type":"object","properties":{"product":{"type":"string"}}}}}}})";

struct Filters : testing::Test, RecordsFixture {
    Filters() : RecordsFixture{kFees} {}

    /// Returns the keys of all pages.
    Keys list(const api::RecordQuery& query) {
        return with_sort_keys([&] {
            Keys keys;
            api::RecordPage page;
            for (auto rest = query; keys.empty() || !page.next.empty(); rest.after = page.next) {
                page = read_page({database, 1}, rest).value();
                for (const auto& row : page.rows) keys.push_back(row.key);
                if (page.rows.empty()) break;
            }
            EXPECT_EQ(page.total.value_or(std::ssize(keys)), std::ssize(keys));
            return keys;
        });
    }

    /// Asks with the indexes, without them as for an earlier height, and for the keys alone.
    Keys where(const Conditions& filters) {
        auto keys = list({.collection = "fees", .filters = filters, .limit = 2});
        EXPECT_EQ(list({.collection = "fees", .filters = filters, .at = base::Height{0}}), keys);
        Keys alone;
        const auto page = read_keys({database, 1}, {.collection = "fees", .filters = filters});
        for (const auto& row : page.value().rows) alone.push_back(row.key);
        EXPECT_EQ(alone, keys);
        return keys;
    }
};

TEST_F(Filters, compare_numbers_decimals_dates_and_texts) {
    put("a", R"({"amount":"-1.25","day":"0999-12-31","note":"B 10","rank":-3})");
    put("b", R"({"amount":"-1.00","day":"2027-01-25","note":"","rank":9})");
    put("c", R"({"amount":"1.50","day":"2027-01-26","note":"b 9","rank":10})");
    put("d", R"({"amount":"10.05"})");
    EXPECT_EQ(where({{"amount", eq, "1.5"}}), Keys{"c"});
    EXPECT_EQ(where({{"amount", lt, "-1"}}), Keys{"a"});
    EXPECT_EQ(where({{"amount", ge, "-1.2499"}, {"amount", lt, "10.050"}}), (Keys{"b", "c"}));
    EXPECT_EQ(where({{"amount", in, R"([-1,"10.05","-1.0"])"}}), (Keys{"b", "d"}));
    EXPECT_EQ(where({{"amount", in, "[]"}}), Keys{});
    EXPECT_EQ(where({{"day", le, "2027-01-25"}}), (Keys{"a", "b"}));
    EXPECT_EQ(where({{"day", gt, "2027-01-25"}}), Keys{"c"});
    EXPECT_EQ(where({{"day", gt, "2027-01-25"}, {"day", lt, "2027-01-25"}}), Keys{});
    EXPECT_EQ(where({{"rank", ge, "9"}, {"day", ne, "2027-01-26"}}), Keys{"b"});
    EXPECT_EQ(where({{"rank", ne, "9"}}), (Keys{"a", "c", "d"}));
    EXPECT_EQ(where({{"note", gt, "b 9"}}), Keys{"a"});
    EXPECT_EQ(where({{"note", empty, "true"}}), (Keys{"b", "d"}));
    EXPECT_EQ(where({{"note", empty, "false"}}), (Keys{"a", "c"}));
    EXPECT_EQ(where({{"unknown", empty, "true"}}), (Keys{"a", "b", "c", "d"}));
    EXPECT_EQ(list({.collection = "fees", .sort = "amount", .descending = true, .limit = 1}),
              (Keys{"d", "c", "b", "a"}));
}

TEST_F(Filters, find_a_key_in_members_lists_and_nested_members) {
    put("a", R"({"lines":[{"product":"x"},{"product":"x"}],"payer":"x","tags":["y","z"]})");
    put("b", R"({"lines":[{"product":"y"}],"payer":"y","tags":["z"]})");
    put("c", R"({"lines":[],"tags":[]})");
    EXPECT_EQ(where({{"payer", refers, "y"}}), Keys{"b"});
    EXPECT_EQ(where({{"tags", refers, "z"}}), (Keys{"a", "b"}));
    EXPECT_EQ(where({{"tags", refers, "z"}, {"tags", refers, "y"}}), Keys{"a"});
    EXPECT_EQ(where({{"lines.product", refers, "x"}}), Keys{"a"});
    EXPECT_EQ(where({{"tags", empty, "true"}}), Keys{"c"});
    put("a", std::nullopt);
    put("c", R"({"lines":[{"product":"x"}],"tags":["z"]})");
    EXPECT_EQ(where({{"tags", refers, "z"}}), (Keys{"b", "c"}));
    EXPECT_EQ(where({{"lines.product", refers, "x"}}), Keys{"c"});
}

TEST_F(Filters, use_the_current_form_after_an_upgrade_and_after_its_reversal) {
    put("a", R"({"note":"cash","payer":"Zoe"})");
    EXPECT_EQ(where({{"payer", eq, "Zoe"}}), Keys{"a"});
    index.describe(1, base::parse_json(R"({"singular":"fee","schema":{"type":"object","properties":{
        "member":{"type":"string"},"place":{"type":"string"}}},"was":{"member":["person","payer"]},
        "removed":["note"],"defaults":{"place":"Oslo"}})")
                          .value());
    put("b", R"({"member":"Yan","place":"Rome"})");
    EXPECT_EQ(where({{"member", eq, "Zoe"}, {"place", eq, "Oslo"}}), Keys{"a"});
    EXPECT_EQ(list({.collection = "fees", .sort = "member"}), (Keys{"b", "a"}));
    EXPECT_EQ(list({.collection = "fees", .search = "oslo"}), Keys{"a"});
    EXPECT_EQ(list({.collection = "fees", .search = "cash"}), Keys{});
    EXPECT_FALSE(read_members(database, 1).contains("payer"));
    index.describe(1, base::parse_json(kFees).value());
    EXPECT_EQ(list({.collection = "fees", .search = "oslo"}), Keys{});
    EXPECT_EQ(list({.collection = "fees", .filters = {{"payer", eq, "Zoe"}}, .search = "cash"}),
              Keys{"a"});
}

TEST_F(Filters, agree_with_a_plain_model_while_thousands_of_records_change) {
    std::mt19937 random{1};  // NOLINT(cert-msc32-c,cert-msc51-cpp): the test must repeat
    const auto draw = [&](unsigned count) { return static_cast<std::int64_t>(random() % count); };
    const auto decimal = [](std::int64_t cents) {
        return contract::write_decimal(cents, 2).value();
    };
    std::map<std::string, std::pair<std::int64_t, std::int64_t>> model;  // cents and rank
    for (std::int64_t round = 0; round < 6; ++round) {
        // The values drift, so that runs of sort keys fill and become empty.
        for (int i = 0; i < 5'000; ++i) {
            const auto key = std::to_string(draw(6'000));
            const auto [cents, rank] = model[key] = {draw(300) - (round * 150), draw(40)};
            put(key, base::write_json(Json::object({{"amount", decimal(cents)}, {"rank", rank}})));
            if (draw(8) != 0) continue;
            put(key, std::nullopt);
            model.erase(key);
        }
        const auto low = draw(60) - (round * 150);
        const auto rank = round % 2 == 0 ? draw(40) : -1;
        const auto high = round % 3 == 2 ? low + 3 : low + 400;
        Conditions filters{{"amount", ge, decimal(low)}, {"amount", lt, decimal(high)}};
        if (rank >= 0) filters.push_back({"rank", ne, std::to_string(rank)});
        Keys expected;
        for (const auto& [key, values] : model)
            if (values.first >= low && values.first < high && values.second != rank)
                expected.push_back(key);
        EXPECT_EQ(list({.collection = "fees", .filters = filters, .limit = 40}), expected);
        std::ranges::sort(expected, std::greater{}, [&](const std::string& key) {
            return std::pair{model.at(key).first, ids.at(key)};
        });
        EXPECT_EQ(list({.collection = "fees",
                        .filters = filters,
                        .sort = "amount",
                        .descending = true,
                        .limit = 500}),
                  expected);
    }
    EXPECT_GT(database.find_integer("SELECT count(*) FROM sort_counts"), 4);
}

TEST_F(Filters, continue_keys_that_exceed_a_page) {
    const auto key_of = [](int number) {
        return std::to_string(number) + std::string(1 << 16, '-');
    };
    for (int number = 10; number < 50; ++number) put(key_of(number), "{}");
    index.write();
    const auto first = read_keys({database, 1}, {.collection = "fees"}).value();
    const auto rest = read_keys({database, 1}, {.collection = "fees", .after = first.next}).value();
    EXPECT_EQ(first.total, 40);
    ASSERT_EQ(first.rows.size(), 32U);
    ASSERT_EQ(rest.rows.size(), 8U);
    EXPECT_TRUE(rest.rows[0].key == key_of(42) && rest.next.empty());
}

TEST_F(Filters, fill_a_page_whose_records_come_after_many_that_do_not_pass) {
    for (int rank = 10'000; rank < 13'500; ++rank) {
        const auto key = std::to_string(rank);
        put(key, base::write_json(Json::object({{"note", key}, {"rank", rank}})));
    }
    for (const char* member : {"note", "rank"}) {
        const auto keys =
            list({.collection = "fees", .filters = {{member, ge, "11000"}}, .limit = 30});
        ASSERT_EQ(keys.size(), 2'500U);
        EXPECT_EQ(keys.front(), "11000");
        const Conditions few{{member, in, "[10002,10001,13499,12000]"}};
        EXPECT_EQ(list({.collection = "fees", .filters = few, .descending = true, .limit = 1}),
                  (Keys{"13499", "12000", "10002", "10001"}));
        const api::RecordQuery second{
            .collection = "fees", .filters = few, .offset = 2, .limit = 1};
        EXPECT_EQ(read_page({database, 1}, second).value().rows.at(0).key, "12000");
    }
}

}  // namespace

}  // namespace read_model
