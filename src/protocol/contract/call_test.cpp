// SPDX-License-Identifier: Apache-2.0
// Calls as a whole: their gas, their changes, their limits.
#include <random>

#include <gtest/gtest.h>

#include "contract/ports_fixture.hpp"
#include "contract/values.hpp"

namespace contract {

TEST(Call, returns_changes_and_events_only_if_it_succeeds) {
    const Moves writes{{"notes", X}, {"k", Y}, {"v", PUT}, {"t", X}, {"d", EMIT}};
    const auto applied = run(writes);
    EXPECT_EQ(applied.status, Status::applied);
    EXPECT_EQ(applied.diff, (RecordDiff{{{"notes", "k"}, R"("v")"}}));
    EXPECT_EQ(applied.events, (std::vector<Event>{{0, "t", Json{"d"}}}));
    EXPECT_EQ(run({{"things", X}, {"a", DEL}}).diff, (RecordDiff{{{"things", "a"}, std::nullopt}}));
    for (const auto& end : {Move{"no", FAIL}, Move{1, ARGS}}) {
        const auto failed = run(writes + Moves{end});
        EXPECT_NE(failed.status, Status::applied);
        EXPECT_TRUE(failed.diff.empty());
        EXPECT_TRUE(failed.events.empty());
        EXPECT_GT(failed.gas, applied.gas);
    }
}

TEST(Call, runs_out_of_gas_with_any_limit_below_what_it_needs) {
    const auto records = sample_records();
    for (const auto& c : all_port_cases()) {
        const auto function = make_function(c.moves);
        const auto unlimited = call(function, sample_call(), records);
        for (std::int64_t gas = 0; gas < unlimited.gas; ++gas) {
            const auto result = call(function, sample_call(gas), records);
            ASSERT_EQ(result.status, Status::out_of_gas) << c.name << ": " << gas;
            ASSERT_EQ(result.gas, gas) << c.name;
            ASSERT_TRUE(result.diff.empty() && result.events.empty()) << c.name;
        }
        const auto enough = call(function, sample_call(unlimited.gas), records);
        EXPECT_EQ(enough.status, unlimited.status) << c.name;
        EXPECT_EQ(enough.gas, unlimited.gas) << c.name;
    }
}

TEST(Call, charges_for_loading_and_for_bytes) {
    EXPECT_EQ(run({}).gas, 20 + 1 + 1);  // 4 cells and 1 instruction
    const auto put = [](std::size_t length) {
        return run({{"notes", X}, {"k", Y}, {Json{std::string(length, 'v')}, PUT}}).gas;
    };
    EXPECT_EQ(put(6 + 800) - put(6), 64 * 100) << "8 gas per byte";
    auto function = make_function({});
    const auto small = call(function, sample_call(), sample_records()).gas;
    function.cells += 800;
    EXPECT_EQ(call(function, sample_call(), sample_records()).gas - small, 100);
    // HAS costs the same for every record, because it does not read the text.
    auto records = sample_records();
    const auto has = [&] {
        return call(make_function({{"things", X}, {"a", HAS}}), sample_call(), records).gas;
    };
    const auto gas = has();
    records.texts[{"things", "a"}] = base::write_json(std::string(80'000, 'v'));
    EXPECT_EQ(has(), gas);
    // GET and EMIT charge for the text or for the size of the value, whichever is more.
    const auto get = [&](const Json& value) {
        records.texts[{"things", "a"}] = base::write_json(value);
        return call(make_function({{"things", X}, {"a", GET}}), sample_call(), records).gas;
    };
    const auto emit = [&](const Json& value) { return run({{"", X}, {value, EMIT}}).gas; };
    const auto ones = Json{Json::Array(1'000, Json{1})};  // its size is 32 + 8 * 1,000
    EXPECT_EQ(get(ones) - get(Json{0}), 8 * 1'003);
    EXPECT_EQ(emit(ones) - emit(Json{0}), 64 * 1'003);
    const Json quotes{std::string(1'000, '"')};  // its text has 2,002 bytes
    EXPECT_EQ(get(quotes) - get(Json{0}), 8 * 250);
    EXPECT_EQ(emit(quotes) - emit(Json{0}), 64 * 250);
}

TEST(Values, have_the_text_length_of_their_json) {
    for (const auto& value :
         {Json::object({{"a\n", Json::Array{Json{true}, Json{-12}, Json{}}}}), Json::object(),
          Json{Json::Array()}, Json{false}, Json{"\"\\\x01学"}, Json{0}})
        EXPECT_EQ(text_length(value), static_cast<std::int64_t>(base::write_json(value).size()));
}

TEST(Call, traps_if_it_stores_or_emits_a_value_nested_deeper_than_24_levels) {
    for (const int depth : {24, 25}) {
        Json nested{1};
        for (int i = 0; i < depth; ++i) nested = Json::Array{nested};
        for (const auto& moves :
             {Moves{{"notes", X}, {"k", Y}, {nested, PUT}}, Moves{{"t", X}, {nested, EMIT}}}) {
            const auto result = run(moves);
            EXPECT_EQ(result.status, depth == 24 ? Status::applied : Status::trapped);
            EXPECT_EQ(result.trap.contains("deeper than 24"), depth == 25) << result.trap;
        }
    }
}

TEST(Call, has_the_same_result_each_time_for_random_programs) {
    std::mt19937_64 random{9};
    const auto& rows = latest_port_list().rows();
    std::map<Status, int> seen;
    for (int round = 0; round < 20'000; ++round) {
        Moves moves;
        for (std::uint64_t i = 2 + random() % 12; i > 0; --i) {
            const Port to = random() % 40 == 0 ? static_cast<Port>(-(random() % 40))
                                               : rows[random() % rows.size()].port;
            switch (random() % 6) {
                case 0: moves.push_back({R, to}); break;
                case 1: moves.push_back({rows[random() % rows.size()].port, to}); break;
                case 2: moves.push_back({static_cast<std::int64_t>(random() % 12), to}); break;
                case 3: moves.push_back({random() % 2 == 0 ? "things" : "notes", X}); break;
                case 4: moves.push_back({random() % 2 == 0 ? "a" : "id", to}); break;
                default: moves.push_back({ARGS, X}); break;
            }
        }
        const auto gas = static_cast<std::int64_t>(random() % 2'000);
        const auto first = run(moves, gas), second = run(moves, gas);
        ASSERT_EQ(first.status, second.status);
        ASSERT_EQ(first.gas, second.gas);
        ASSERT_EQ(first.pc, second.pc);
        ASSERT_EQ(first.diff, second.diff);
        ASSERT_LE(first.gas, gas);
        ++seen[first.status];
    }
    EXPECT_EQ(seen.size(), 4U) << "each status must occur";
}

}  // namespace contract
