// SPDX-License-Identifier: Apache-2.0
// For tests: the ports for dates, decimals and keys.  The test vectors contain the same cases.
#pragma once
#include <string>
#include <utility>

#include "contract/moves_fixture.hpp"

namespace contract {

inline constexpr std::int64_t kMostUnits = 999'999'999'999'999'999;

inline Moves with_decimals(std::int64_t decimals, Move move) {
    return {{decimals, Y}, std::move(move)};
}
inline Moves scaled(std::int64_t x, std::int64_t y, std::int64_t v) {
    return {{x, X}, {y, Y}, {v, SCALE}};
}
inline Moves key_of_json(const std::string& text) { return {{*base::parse_json(text), KEY}}; }
/// Emits 1 if R is this number, which may have more than 53 bits.
inline Moves emit_whether(std::int64_t number) { return Moves{{R, X}, {number, EQ}} + kEmitNumber; }

inline PortCases date_port_cases() {
    PortCases cases;
    for (const auto& [date, days] : {std::pair{"1970-01-01", 0},
                                     {"1969-12-31", -1},
                                     {"2000-02-29", 11'016},
                                     {"2024-12-31", 20'088},
                                     {"2100-03-01", 47'541},
                                     {"0001-01-01", -719'162},
                                     {"9999-12-31", 2'932'896}}) {
        cases.push_back({std::string{"the days until "} + date, Moves{{date, DATE}} + kEmitNumber,
                         std::to_string(days)});
        cases.push_back({"the date of day " + std::to_string(days),
                         Moves{{days, MKDATE}} + kEmitResult, base::quote_json(date)});
    }
    return cases;
}

inline PortCases decimal_port_cases() {
    struct Case {
        const char* text;
        std::int64_t decimals;
        std::int64_t units;
    };
    PortCases cases;
    for (const auto& [text, decimals, units] : {Case{"0.0", 1, 0},
                                                {"1.50", 2, 150},
                                                {"-0.005", 3, -5},
                                                {"99999999999999999.9", 1, kMostUnits},
                                                {"-9.99999999999999999", 17, -kMostUnits},
                                                {"0.00000000000000001", 17, 1}}) {
        cases.push_back({std::string{"the units of "} + text,
                         with_decimals(decimals, {text, DECIMAL}) + emit_whether(units), "1"});
        cases.push_back({std::string{"the decimal "} + text,
                         with_decimals(decimals, {units, MKDECIMAL}) + kEmitResult,
                         base::quote_json(text)});
    }
    return cases;
}

inline PortCases scale_port_cases() {
    return {
        {"scaling rounds a half up", scaled(5, 3, 10) + kEmitNumber, "2"},
        {"scaling rounds a negative half down", scaled(-5, 3, 10) + kEmitNumber, "-2"},
        {"scaling by a negative divisor", scaled(25, 1, -10) + kEmitNumber, "-3"},
        {"scaling three negative numbers", scaled(-7, -2, -10) + kEmitNumber, "-1"},
        {"scaling rounds a third down", scaled(4, 1, 3) + kEmitNumber, "1"},
        {"scaling rounds two thirds up", scaled(5, 1, 3) + kEmitNumber, "2"},
        {"scaling has a product of 126 bits", scaled(kMax, kMax, kMax) + emit_whether(kMax), "1"},
        {"scaling the smallest number", scaled(kMin, kMin, kMin) + emit_whether(kMin), "1"},
    };
}

inline PortCases key_port_cases() {
    const std::string longest(124, 'k');
    return {
        {"the key of two parts", key_of_json(R"(["a/b",7])") + kEmitResult, R"("[\"a/b\",7]")"},
        {"the key of no parts", key_of_json("[]") + kEmitResult, R"("[]")"},
        {"JSON escapes a line feed in a key", key_of_json(R"(["\n"])") + kEmitResult,
         R"("[\"\\n\"]")"},
        {"a key of 128 bytes", key_of_json("[\"" + longest + "\"]") + kEmitResult,
         R"("[\")" + longest + R"(\"]")"},
        {"a key of 129 bytes is hashed", key_of_json("[\"" + longest + "k\"]") + kEmitResult,
         R"("2d08b9aeb282b74af783da31cb8f1a68455e2fe71bd2bfe13992427b2e2ce242")"},
        {"a key with DEL is hashed", key_of_json("[\"\x7F\"]") + kEmitResult,
         R"("2366f354a28f19c40b4994ae5a341137807c954180c52cbc9d56a75722dcdeed")"},
    };
}

inline PortCases format_port_traps() {
    PortCases cases{
        {"the days of a number", {{Json{5}, DATE}}, "not a string"},
        {"the days of no value", {{0, DATE}}, "does not exist"},
        {"a day before the year 1", {{-719'163, MKDATE}}, "years 1 to 9999"},
        {"a day after the year 9999", {{2'932'897, MKDATE}}, "years 1 to 9999"},
        {"the smallest number as a day", {{kMin, MKDATE}}, "years 1 to 9999"},
        {"the largest number as a day", {{kMax, MKDATE}}, "years 1 to 9999"},
        {"the units of a number", with_decimals(1, {Json{5}, DECIMAL}), "not a string"},
        {"reading 0 decimals", with_decimals(0, {"1.", DECIMAL}), "not a decimal"},
        {"reading 18 decimals", with_decimals(18, {"0.000000000000000001", DECIMAL}),
         "not a decimal"},
        {"reading the most decimals", with_decimals(kMax, {"1.0", DECIMAL}), "not a decimal"},
        {"writing 0 decimals", with_decimals(0, {1, MKDECIMAL}), "1 to 17"},
        {"writing 18 decimals", with_decimals(18, {1, MKDECIMAL}), "1 to 17"},
        {"writing 19 digits", with_decimals(1, {kMostUnits + 1, MKDECIMAL}), "18 digits"},
        {"writing 19 negative digits", with_decimals(1, {-kMostUnits - 1, MKDECIMAL}), "18 digits"},
        {"the smallest number as a decimal", with_decimals(1, {kMin, MKDECIMAL}), "18 digits"},
        {"scaling by zero", scaled(1, 1, 0), "division by zero"},
        {"scaling above 64 bits", scaled(kMin, 1, -1), "does not fit"},
        {"scaling below 64 bits", scaled(kMin, 3, 2), "does not fit"},
        // The product is 2^64 - 1.
        {"rounding above 64 bits", scaled(4'294'967'295, 4'294'967'297, 2), "does not fit"},
        {"the key of a string", {{"a", KEY}}, "not an array"},
        {"the key of no value", {{0, KEY}}, "does not exist"},
    };
    for (const char* text :
         {"0000-12-31", "2027-02-29", "2100-02-29", "2027-04-31", "2027-13-01", "2027-00-01",
          "2027-01-00", "2027-3-01", "20270301", "2027-W09-1", "2027-03-01Z", "+027-03-01"})
        cases.push_back({std::string{text} + " is no date", {{text, DATE}}, "not a date"});
    for (const char* text : {"1", "1.5", "1.500", ".50", "01.50", "+1.50", "-0.00", "--1.50",
                             "1,50", "1.-5", "1_0.50", "10000000000000000.00"})
        cases.push_back({std::string{text} + " is no decimal with 2 decimals",
                         with_decimals(2, {text, DECIMAL}), "not a decimal"});
    return cases;
}

}  // namespace contract
