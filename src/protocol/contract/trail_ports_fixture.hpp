// SPDX-License-Identifier: Apache-2.0
// For tests: the ports of list 3.  The test vectors contain the same cases.
#pragma once
#include <cstdint>
#include <string>
#include <utility>

#include "contract/moves_fixture.hpp"

namespace contract {

inline Moves erase_at(const char* collection, const std::string& argument) {
    return {{collection, X}, {"gone", Y}, {*base::parse_json(argument), ERASE}};
}

/// The argument of ERASE with this number of members, each of this size.
inline std::string erasure_of(int members, std::size_t bytes) {
    const Json::Array names(static_cast<std::size_t>(members), Json{std::string(bytes, 'm')});
    return base::write_json(Json::object({{"members", names}, {"owner", ""}}));
}

inline PortCases trail_port_cases() {
    PortCases cases{
        {"an erasure for a missing record",
         erase_at("notes", R"({"members":["a",""],"owner":"alpha"})"), "-"},
        {"an erasure leaves R",
         binary(2, 3, ADD) + erase_at("notes", erasure_of(256, 1)) + kEmitNumber, "5"},
        {"an erasure of the longest name", erase_at("notes", erasure_of(1, 64)), "-"},
        {"an organisation", Moves{{"alpha", HASORG}} + kEmitNumber, "1"},
        {"a suspended organisation", Moves{{"beta", HASORG}} + kEmitNumber, "0"},
        {"an unknown organisation", Moves{{"gamma", HASORG}} + kEmitNumber, "0"},
        {"an organisation without an id", Moves{{"", HASORG}} + kEmitNumber, "0"},
        {"a key that no node holds", Moves{{HELD, MKINT}} + kEmitResult, "0"},
    };
    for (const auto& [text, seconds] :
         {std::pair<const char*, std::int64_t>{"1970-01-01T00:00:00Z", 0},
          {"1969-12-31T23:59:59Z", -1},
          {"2027-03-01T09:30:12Z", 1'803'893'412},
          {"0001-01-01T00:00:00Z", -62'135'596'800},
          {"9999-12-31T23:59:59Z", 253'402'300'799}}) {
        cases.push_back({std::string{"the seconds until "} + text,
                         Moves{{text, INSTANT}} + kEmitNumber, std::to_string(seconds)});
        cases.push_back({"the instant of second " + std::to_string(seconds),
                         Moves{{seconds, MKINSTANT}} + kEmitResult, base::quote_json(text)});
    }
    return cases;
}

inline PortCases trail_port_traps() {
    PortCases cases{
        {"erasing in an undeclared collection", erase_at("secret", erasure_of(1, 1)),
         "does not declare"},
        {"an erasure without an owner", erase_at("notes", R"({"members":["a"]})"), "exactly"},
        {"an erasure that is a list", erase_at("notes", R"(["a"])"), "exactly"},
        {"an erasure whose owner is no name",
         erase_at("notes", R"({"members":["a"],"owner":"Alpha"})"), "neither a name"},
        {"erasing a number", erase_at("notes", R"({"members":[1],"owner":""})"), "1 to 256"},
        {"erasing no member", erase_at("notes", erasure_of(0, 1)), "1 to 256"},
        {"erasing 257 members", erase_at("notes", erasure_of(257, 1)), "1 to 256"},
        {"erasing a name of 65 bytes", erase_at("notes", erasure_of(1, 65)), "64 bytes"},
        {"a number as an organisation", {{Json{5}, HASORG}}, "not a string"},
        {"writing HELD", {{1, HELD}}, "cannot be written"},
        {"the seconds of a number", {{Json{5}, INSTANT}}, "not a string"},
        {"a second before the year 1", {{std::int64_t{-62'135'596'801}, MKINSTANT}}, "1 to 9999"},
        {"a second after the year 9999", {{std::int64_t{253'402'300'800}, MKINSTANT}}, "1 to 9999"},
        {"the smallest number as an instant", {{kMin, MKINSTANT}}, "1 to 9999"},
    };
    for (const char* text :
         {"2027-03-01", "2027-03-01T24:00:00Z", "2027-03-01T09:60:00Z", "2016-12-31T23:59:60Z",
          "2027-02-29T09:30:00Z", "2027-03-01 09:30:00Z", "2027-03-01T09:30:00z",
          "2027-03-01T09:30:00+00:00", "2027-03-01T-9:30:00Z"})
        cases.push_back(
            {std::string{text} + " is no instant", {{text, INSTANT}}, "not an instant"});
    return cases;
}

}  // namespace contract
