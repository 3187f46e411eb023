// SPDX-License-Identifier: Apache-2.0
// Compares totals and groups with a plain model, which knows no sort keys.
#include "read_model/totals.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>
#include <random>

#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "read_model/records_fixture.hpp"

namespace read_model {

namespace {

using base::Json;
using Words = std::vector<std::string>;

/// `amount` was `price`, and `rank` has a default.  `bonus` and `mood` are private.
std::string describe_totalled_fees() {
    const auto sealed = [](const std::string& plain) {
        return base::write_json(contract::private_schema(base::parse_json(plain).value()));
    };
    return R"({"singular":"fee","was":{"amount":["price"]},"defaults":{"rank":7},
        "schema":{"type":"object","properties":{"amount":{"type":"string","format":"decimal:3"},
        "day":{"type":"string","format":"date"},"at":{"type":"string","format":"instant"},
        "rank":{"type":"integer"},"kind":{"type":"string"},"paid":{"type":"boolean"},
        "payer":{"type":"string","format":"ref:people"},"tags":{"type":"array"},"bonus":)" +
           sealed(R"({"type":"string","format":"decimal:1"})") + R"(,"mood":)" +
           sealed(R"({"type":"string"})") + "}}}";
}

struct TotalledFees : testing::Test, RecordsFixture {
    TotalledFees() : RecordsFixture{describe_totalled_fees().c_str()} {}

    std::expected<api::Totals, api::QueryRefusal> total(const api::TotalsQuery& query,
                                                        bool is_reader = false) {
        return with_sort_keys([&] {
            auto copy = terms;
            return read_totals({database, 1, is_reader ? &copy : nullptr}, query,
                               [&copy] { copy = {}; });
        });
    }
    api::MemberTotals add_up(const std::string& member, const Words& values) {
        for (const auto& [key, text] : std::map{texts}) put(key, std::nullopt);
        for (int key = 0; const auto& value : values)
            put(std::to_string(key++), "{\"" + member + "\":" + value + '}');
        const auto totals = total({.of = {member}});
        refusal = totals ? "" : totals.error().type ? totals.error().type->code : "bad_request";
        return totals ? totals->all.members.at(0) : api::MemberTotals{};
    }
    /// Returns each value with the size of its group.
    std::string list_groups(const std::string& group, std::int64_t minutes = 0) {
        const auto totals = total({.group = api::Grouping::parse(group), .zone = {minutes}});
        if (!totals) return totals.error().detail;
        std::string text;
        for (const auto& one : totals->groups)
            text += base::write_json(one.value) + '=' + std::to_string(one.count) + ' ';
        return text;
    }

    PrivateCollection terms{{}, {}, true};
    std::string_view refusal;
};

TEST_F(TotalledFees, get_the_sort_keys_of_all_their_members_in_one_pass) {
    put("a", R"({"amount":"1.500","kind":"late","rank":2})");
    put("deleted", R"({"amount":"4.000","kind":"early","rank":3})");
    put("deleted", std::nullopt);
    api::TotalsQuery query{.of = {"amount", "rank"}};
    query.group = api::Grouping::parse("kind");
    const auto totals = total(query).value();
    EXPECT_EQ(totals.groups.size(), 1);
    EXPECT_EQ(totals.all.members.at(0).sum, Json{"1.500"});
    EXPECT_EQ(totals.all.members.at(1).sum, Json{2});
    EXPECT_EQ(sorting_passes, 1);
}

TEST_F(TotalledFees, round_the_halves_of_a_mean_away_from_zero) {
    EXPECT_EQ(add_up("amount", {R"("0.001")", R"("0.002")"}).mean, Json{"0.002"});
    EXPECT_EQ(add_up("amount", {R"("-0.001")", R"("-0.002")"}).mean, Json{"-0.002"});
    EXPECT_EQ(add_up("amount", {R"("-0.001")", R"("0.000")", R"("0.000")"}).mean, Json{"0.000"});
    EXPECT_EQ(add_up("rank", {"1", "2", "2"}), (api::MemberTotals{3, 0, 5, "1.67", 1, 2}));
    EXPECT_EQ(add_up("amount", {}), (api::MemberTotals{0, 0, "0.000"}));
    EXPECT_EQ(add_up("day", {}), api::MemberTotals{});
}

TEST_F(TotalledFees, refuse_a_sum_that_overflows_but_not_one_that_comes_back) {
    const std::string most = R"("999999999999999.999")";
    const std::string least = R"("-999999999999999.999")";
    Words values(20, most);
    add_up("amount", values);
    EXPECT_EQ(refusal, "total_overflow");
    values.insert(values.end(), 19, least);
    EXPECT_EQ(add_up("amount", values).sum, Json{"999999999999999.999"});
    add_up("amount", {least, R"("-0.001")"});
    EXPECT_EQ(refusal, "total_overflow");
    EXPECT_EQ(add_up("rank", {"9007199254740990", "1"}).sum, Json{base::kJsonIntegerMax});
    add_up("rank", {"9007199254740991", "1"});
    EXPECT_EQ(refusal, "total_overflow");
}

TEST_F(TotalledFees, refuse_values_that_do_not_fit_instead_of_leaving_them_out) {
    for (const auto& [member, value] : {std::pair{"kind", "1"},
                                        {"amount", R"("0.0001")"},
                                        {"rank", R"("x")"},
                                        {"day", "5"},
                                        {"rank", "[1]"}}) {
        add_up(member, {value});
        EXPECT_EQ(refusal, "bad_request") << member << ' ' << value;
    }
    EXPECT_TRUE(list_groups("tags").contains("cannot make groups"));
    EXPECT_TRUE(list_groups("rank").contains("cannot make groups"));
    EXPECT_TRUE(list_groups("month:kind").contains("no months"));
    EXPECT_TRUE(list_groups("mood").contains("is private"));
    EXPECT_FALSE(total({.of = Words(api::kTotalledMembersMax + 1, "amount")}));
}

TEST_F(TotalledFees, limit_the_number_of_groups) {
    for (std::size_t i = 0; i < api::kGroupsMax; ++i)
        put(std::to_string(i), R"({"rank":)" + std::to_string(i) + '}');
    EXPECT_EQ(total({.group = {{"rank"}}}).value().groups.size(), api::kGroupsMax);
    put("more", R"({"rank":-1})");
    EXPECT_EQ(total({.group = {{"rank"}}}).error().type.value().code, "too_many_groups");
}

TEST_F(TotalledFees, group_as_the_filters_select) {
    put("a", "{\"kind\":\"Zo\u00eb\",\"payer\":\"Zo\u00eb\",\"at\":\"2026-12-31T23:30:00Z\"}");
    put("b", "{\"kind\":\"Zoe\u0308\",\"payer\":\"Zoe\u0308\",\"at\":\"9999-12-31T23:30:00Z\"}");
    put("c", R"({"kind":""})");
    put("d", R"({"kind":"Zoe"})");
    put("e", "{}");
    EXPECT_EQ(list_groups("kind"), "\"Zoe\"=1 \"Zo\u00eb\"=2 null=2 ");
    EXPECT_EQ(list_groups("payer"), "\"Zo\u00eb\"=1 \"Zoe\u0308\"=1 null=3 ");
    EXPECT_EQ(list_groups("month:at"), R"("2026-12"=1 "9999-12"=1 null=3 )");
    EXPECT_EQ(list_groups("year:at", 60), R"("2027"=1 "9999"=1 null=3 )");
}

/// A record of the model.  Each member is a whole number, from which its JSON follows.
struct ModelFee {
    std::map<std::string, std::int64_t> values;
    bool is_readable = true;
    Words erased = {};

    [[nodiscard]] std::optional<std::int64_t> find(const std::string& member,
                                                   bool is_reader) const {
        if (!values.contains(member) || lacks(member, is_reader)) return std::nullopt;
        return values.at(member);
    }
    [[nodiscard]] bool lacks(const std::string& member, bool is_reader) const {
        return (member == "bonus" || member == "mood") && values.contains(member) &&
               !(is_reader && is_readable);
    }
};

Json write_model_value(const std::string& member, std::int64_t value) {
    if (member == "amount") return contract::write_decimal(value, 3).value();
    if (member == "bonus") return contract::write_decimal(value, 1).value();
    if (member == "day") return contract::write_date(value).value();
    if (member == "at") return contract::write_instant(value).value();
    if (member == "paid") return value == 1;
    return member == "rank" ? Json{value} : Json{'k' + std::to_string(value)};
}

api::MemberTotals add_up_model(const std::vector<const ModelFee*>& fees, const std::string& member,
                               bool is_reader) {
    api::MemberTotals totals;
    std::vector<std::int64_t> values;
    for (const auto* fee : fees) {
        if (const auto value = fee->find(member, is_reader)) values.push_back(*value);
        totals.lacking += fee->lacks(member, is_reader) ? 1 : 0;
        totals.missing += std::ranges::count(fee->erased, member);
        totals.erased += std::ranges::count(fee->erased, member);
    }
    totals.count = std::ssize(values);
    const auto sum = std::accumulate(values.begin(), values.end(), std::int64_t{0});
    const bool is_number = member != "day" && member != "at";
    if (is_number) totals.sum = write_model_value(member, sum);
    if (values.empty()) return totals;
    totals.min = write_model_value(member, std::ranges::min(values));
    totals.max = write_model_value(member, std::ranges::max(values));
    const auto scaled = std::abs(sum) * (member == "rank" ? 100 : member == "bonus" ? 10 : 1);
    const auto mean = ((2 * scaled) + totals.count) / (2 * totals.count);
    if (is_number)
        totals.mean =
            contract::write_decimal(sum < 0 ? -mean : mean, member == "amount" ? 3 : 2).value();
    return totals;
}

struct RandomFees : TotalledFees {
    std::int64_t draw(std::int64_t count) {
        return static_cast<std::int64_t>(random() % static_cast<std::uint64_t>(count));
    }
    std::int64_t draw_value(const std::string& member) {
        if (member == "amount") return draw(2'000'000'000'000) - 1'000'000'000'000;
        if (member == "bonus" || member == "rank") return draw(200) - 100;
        if (member == "day") return 20'000 + draw(900);
        if (member == "at") return ((20'000 + (30 * draw(30))) * 86'400) + draw(3 * 86'400);
        return draw(member == "paid" ? 2 : 12);
    }

    void change_random_record() {
        const auto key = std::to_string(draw(400));
        ModelFee fee{{{"rank", 7}}, draw(4) > 0};
        auto stored = Json::object();
        PrivateTerms own;
        own.exists = true;
        own.has_own = !fee.is_readable;
        for (const std::string member :
             {"amount", "at", "bonus", "day", "kind", "mood", "paid", "payer", "rank"}) {
            const bool is_private = member == "bonus" || member == "mood";
            if (draw(5) == 0) {
                if (is_private && draw(2) == 0)
                    stored.set(fee.erased.emplace_back(member), Json::Array{});
                continue;
            }
            const auto value = write_model_value(member, fee.values[member] = draw_value(member));
            if (is_private)
                own.add_sort_key(member,
                                 sort_key_of(&value, member == "bonus" ? &registers::kDecimalType
                                                                       : &registers::kTextType));
            stored.set(member == "amount" && draw(2) == 0 ? "price" : member,
                       is_private ? contract::sealed_value(std::string(43, 'A')) : value);
        }
        const bool is_deleted = draw(8) == 0;
        put(key, is_deleted ? std::nullopt : std::optional{base::write_json(stored)});
        terms.loaded.resize(ids.size());
        terms.loaded[static_cast<std::size_t>(ids.at(key) - kRecordsPerCollection)] =
            is_deleted ? PrivateTerms{} : own;
        model[key] = fee;
        if (is_deleted) model.erase(key);
    }

    /// Adds a random filter to the query, and removes from `keys` what it refuses.
    void add_random_filter(api::RecordQuery& query, bool is_reader, Words& keys) {
        using enum registers::Operator;
        const std::string member = std::array{"amount", "at", "day", "kind", "rank", "bonus"}.at(
            static_cast<std::size_t>(draw(is_reader ? 6 : 5)));
        const auto op = std::array{eq, ne, lt, ge, empty}.at(static_cast<std::size_t>(draw(5)));
        const auto limit = draw_value(member);
        const auto json = write_model_value(member, limit);
        const auto text = json.string() != nullptr ? *json.string() : base::write_json(json);
        query.filters.push_back({member, op, op == empty ? "true" : text});
        std::erase_if(keys, [&](const std::string& key) {
            const auto& fee = model.at(key);
            if (std::ranges::contains(fee.erased, member) || fee.lacks(member, is_reader))
                return true;
            const auto value = fee.find(member, is_reader);
            if (!value) return op != ne && op != empty;
            return op == empty || (op == eq && value != limit) || (op == ne && value == limit) ||
                   (op == lt && value >= limit) || (op == ge && value < limit);
        });
    }

    /// Returns the order of the group of a record, and its value.
    static std::pair<std::int64_t, Json> find_group(const ModelFee& fee,
                                                    const api::TotalsQuery& query, bool is_reader) {
        const auto& [member, period] = query.group.value();
        const auto value = fee.find(member, is_reader);
        if (!value) return {INT64_MAX, {}};
        if (period == api::Grouping::Period::none)
            return {*value, write_model_value(member, *value)};
        const auto day = member == "at" ? (*value + (60 * query.zone.minutes)) / 86'400 : *value;
        const auto date = contract::write_date(day).value();
        if (period == api::Grouping::Period::year) return {std::stoi(date), date.substr(0, 4)};
        return {(12 * std::stoi(date)) + std::stoi(date.substr(5)), date.substr(0, 7)};
    }

    void compare(const api::TotalsQuery& query, bool is_reader, const Words& keys) {
        const auto expect = [&](const api::GroupTotals& found,
                                const std::vector<const ModelFee*>& fees) {
            EXPECT_EQ(found.count, std::ssize(fees));
            for (std::size_t i = 0; i < query.of.size(); ++i)
                EXPECT_EQ(found.members.at(i), add_up_model(fees, query.of[i], is_reader))
                    << query.of[i];
        };
        const auto totals = total(query, is_reader).value();
        std::vector<const ModelFee*> all;
        std::map<std::int64_t, std::vector<const ModelFee*>> groups;
        for (const auto& key : keys) {
            all.push_back(&model.at(key));
            if (query.group)
                groups[find_group(*all.back(), query, is_reader).first].push_back(all.back());
        }
        expect(totals.all, all);
        ASSERT_EQ(totals.groups.size(), groups.size());
        for (auto found = totals.groups.begin(); const auto& [order, fees] : groups) {
            expect(*found, fees);
            // The API reveals a private value with the help of the key.
            const bool is_sealed = contract::digest_in(found->value) != nullptr;
            EXPECT_EQ(is_sealed ? find_group(model.at(found->key), query, true).second
                                : found->value,
                      find_group(*fees[0], query, is_reader).second);
            EXPECT_EQ(found->lacking, std::ranges::count_if(fees, [&](const ModelFee* fee) {
                          return fee->lacks(query.group->member, is_reader);
                      }));
            ++found;
        }
    }

    std::mt19937_64 random{51};  // NOLINT(cert-msc32-c,cert-msc51-cpp): the test must repeat
    std::map<std::string, ModelFee> model;
};

TEST_F(RandomFees, agree_with_a_plain_model) {
    const Words groupings{"",    "kind",      "payer",    "paid",     "rank",    "amount",
                          "day", "month:day", "year:day", "month:at", "year:at", "mood"};
    for (int round = 0; round < 240 && !HasFailure(); ++round) {
        SCOPED_TRACE(round);
        for (int i = round == 0 ? 500 : 3; i > 0; --i) change_random_record();
        const bool is_reader = draw(2) == 0;
        const auto choice = draw(std::ssize(groupings) - (is_reader ? 0 : 1));
        api::TotalsQuery query{
            .group = api::Grouping::parse(groupings.at(static_cast<std::size_t>(choice))),
            .zone = {draw(1'681) - 840}};
        for (const char* member : {"amount", "at", "bonus", "day", "rank"})
            if (draw(3) > 0) query.of.emplace_back(member);
        Words keys;
        const bool names_keys = draw(5) == 0;  // so few records are read one by one
        for (const auto& [key, fee] : model)
            if (!names_keys || keys.empty() || draw(60) == 0) keys.push_back(key);
        if (names_keys) query.records.keys = keys;
        for (auto count = draw(3); count > 0; --count)
            add_random_filter(query.records, is_reader, keys);
        compare(query, is_reader, keys);
    }
}

}  // namespace

}  // namespace read_model
