// SPDX-License-Identifier: Apache-2.0
// Calls that test each port: its results and its traps.
#include <algorithm>
#include <set>
#include <stdexcept>

#include "calls.hpp"
#include "contract/ports_fixture.hpp"

namespace vectors {

using namespace contract;

namespace {

/// Returns the same move several times.
Moves times(int n, const Move& move) { return Moves(static_cast<std::size_t>(n), move); }

PortCases at_limits() {
    // Afterwards PTR is the handle of lists that are nested to depth 24.
    Moves deep{{LIST, PTR}};
    for (int i = 0; i < 24; ++i) deep = deep + Moves{{LIST, X}, {PTR, PUSH}, {R, PTR}};
    return {
        {"the longest key",
         put_at("notes", Json{kLongestKey}) + Moves{{Json{kLongestKey}, HAS}} + kEmitNumber, "1"},
        {"the longest reason for a refusal",
         {{Json{kLongestMessage}, FAIL}},
         "refused: " + kLongestMessage},
        {"a key beyond ASCII",
         put_at("notes", "Zo\xC3\xAB/1") + Moves{{"Zo\xC3\xAB/1", HAS}} + kEmitNumber, "1"},
        {"depth 24", deep + Moves{{"notes", X}, {"k", Y}, {R, PUT}, {"t", X}, {1, EMIT}},
         "\"notes\""},
        {"depth 25", deep + Moves{{LIST, X}, {PTR, PUSH}}, "trap"},
        {"64 events", Moves{{"t", X}} + times(64, {"d", EMIT}), "\"d\""},
        {"65 events", Moves{{"t", X}} + times(65, {"d", EMIT}), "trap"},
        // The text of the record has two quotes.
        {"a record of 16,384 bytes",
         Moves{{"notes", X}, {"k", Y}, {Json{std::string(16'382, 'v')}, PUT}}, "-"},
        {"a record of 16,385 bytes",
         Moves{{"notes", X}, {"k", Y}, {Json{std::string(16'383, 'v')}, PUT}}, "trap"},
        {"the last write to a record counts",
         put_at("notes", "k") + Moves{{2, STK}, {"w", PUT}, {"k", GET}} + kEmitResult, "\"w\""},
        {"pushes words endlessly", {{1, STK}, {0, JMP}}, "trap"},
        {"makes numbers endlessly", {{7, MKINT}, {0, JMP}}, "trap"},
        {"doubles a string endlessly",
         {{"0123456789abcdef", PTR}, {PTR, X}, {PTR, CAT}, {R, PTR}, {3, JMP}},
         "trap"},
        {"writes endlessly", {{"notes", X}, {"k", Y}, {"v", PUT}, {6, JMP}}, "out of gas"},
        {"a refusal drops records and events",
         put_at("notes", "k") + Moves{{"t", X}, {"d", EMIT}, {"no", FAIL}}, "refused: no"},
        {"a trap drops records and events",
         put_at("notes", "k") + Moves{{"t", X}, {"d", EMIT}, {0, EMIT}}, "trap"},
        {"an erasure leaves the record",
         put_at("notes", "gone") + erase_at("notes", erasure_of(1, 1)) + Moves{{"gone", HAS}} +
             kEmitNumber,
         "1"},
        {"an erasure with a third member",
         erase_at("notes", R"({"members":["a"],"more":1,"owner":""})"), "trap"},
        {"erasing 64 code points in 65 bytes",
         erase_at("notes", R"({"owner":"","members":["\u00eb)" + std::string(63, 'm') + "\"]}"),
         "trap"},
        {"an erasure with an empty key",
         {{"notes", X}, {"", Y}, {json(erasure_of(1, 1)), ERASE}},
         "trap"},
        {"makes instants endlessly", {{7, MKINSTANT}, {0, JMP}}, "trap"},
        {"reading NEW sets R", {{NEW, PTR}, {"t", X}, {R, EMIT}}, "{}"},
        {"reading LIST sets R", {{LIST, PTR}, {"t", X}, {R, EMIT}}, "[]"},
        {"MEM reads the cell at PTR", {{4, PTR}, {MEM, MKINT}, {"t", X}, {R, EMIT}}, "-18"},
    };
}

void require_all_ports(const PortCases& cases, VectorFiles& out) {
    std::set<std::int64_t> used;
    for (const auto& c : cases)
        for (const auto& [from, to] : c.moves) {
            used.insert(to);
            if (const auto* port = std::get_if<Port>(&from))
                used.insert(static_cast<std::int64_t>(*port));
        }
    for (const auto& row : latest_port_list().rows())
        if (!used.contains(static_cast<std::int64_t>(row.port)))
            out.report_error("no call uses port " + std::string{row.name});
}

/// List 2 gives the organisation the handle n + 3, which moves those of all results.
void add_list_ports(VectorFiles& out) {
    const auto add = [&](const std::string& name, std::int64_t list, const Moves& moves,
                         const char* expected) {
        auto image = make_function(moves).image;
        image.ports = list;
        add_call(out, "list " + std::to_string(list) + ": " + name, payload_of(image), expected,
                 1'000'000, false);
    };
    const auto first_result = Moves{{7, MKINT}} + kEmitNumber;
    const Moves endless{{7, MKINT}, {0, JMP}};
    add("the handle of the first result", 1, first_result, "4");
    add("the handle of the first result", 2, first_result, "5");
    add("handle n + 3", 2, {{"t", X}, {4, EMIT}}, "\"alpha\"");
    add("makes numbers endlessly", 2, endless, "trap");
    add("reads ORGANISATION", 1, {{ORGANISATION, X}}, "trap");
    for (const auto& row : latest_port_list().rows())
        if (row.first_list > 1 && row.writable())
            add("writes " + std::string{row.name}, row.first_list - 1,
                {{1, X}, {1, Y}, {1, row.port}}, "trap");
    add("handle n + 3", 3, {{"t", X}, {4, EMIT}}, "\"alpha\"");
    add("makes dates endlessly", 2, {{7, MKDATE}, {0, JMP}}, "trap");
    add("reads HELD", 2, {{HELD, X}}, "trap");
    add("writes ORGANISATION", 2, {{1, ORGANISATION}}, "trap");
}

}  // namespace

void add_ports(VectorFiles& out) {
    PortCases all;
    const auto add = [&all](const PortCases& cases, bool trap = false) {
        for (const auto& c : cases) all.push_back({c.name, c.moves, trap ? "trap" : c.expected});
    };
    add(context_port_cases(base::text(key("alice").id())));
    for (const auto& cases :
         {number_port_cases(), value_port_cases(), record_port_cases(), date_port_cases(),
          decimal_port_cases(), scale_port_cases(), key_port_cases(), trail_port_cases()})
        add(cases);
    for (const auto& cases : {context_port_traps(), number_port_traps(), value_port_traps(),
                              record_port_traps(), format_port_traps(), trail_port_traps()})
        add(cases, true);
    add(at_limits());
    for (const auto& [name, moves, expected] : all) {
        const auto function = make_function(moves);
        const auto& constants = function.image.constants;
        const bool reads = std::ranges::any_of(constants, [](const Json& c) {
            return c == Json{"things"} || c == Json{"secret"} || c == Json{kRegisteredWallet} ||
                   c == Json{kRevokedWallet};
        });
        add_call(out, name, payload_of(function.image), expected, 1'000'000,
                 reads || function.image.ports == 3);
    }
    require_all_ports(all, out);
    add_list_ports(out);
}

}  // namespace vectors
