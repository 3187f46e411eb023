// SPDX-License-Identifier: Apache-2.0
// For tests: programs that are lists of moves, and what they run on.
#pragma once
#include <algorithm>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "contract/contract.hpp"
#include "contract/ports.hpp"

namespace contract {

using base::Json;
using enum Port;

inline constexpr auto kMin = std::numeric_limits<std::int64_t>::min();
inline constexpr auto kMax = std::numeric_limits<std::int64_t>::max();

/// An instruction that writes a word to a port.  The word comes from another port, or is a number,
/// or the handle of a JSON constant.
struct Move {
    std::variant<Port, std::int64_t, Json> from;
    std::int64_t to;
    Move(Port source, Port port) : from{source}, to{static_cast<std::int64_t>(port)} {}
    Move(std::int64_t number, Port port) : from{number}, to{static_cast<std::int64_t>(port)} {}
    Move(int number, Port port) : Move{std::int64_t{number}, port} {}
    Move(const char* text, Port port) : from{Json{text}}, to{static_cast<std::int64_t>(port)} {}
    Move(Json json, Port port) : from{std::move(json)}, to{static_cast<std::int64_t>(port)} {}
};
using Moves = std::vector<Move>;

struct PortCase {
    std::string name;
    Moves moves;
    std::string expected;  // result_text(); if the last move traps, a part of the reason
};
using PortCases = std::vector<PortCase>;

/// The ports that the moves use, also those that do not exist.
inline std::vector<std::int64_t> used_ports(const Moves& moves) {
    std::vector<std::int64_t> ports;
    for (const auto& [from, to] : moves) {
        ports.push_back(to);
        if (const auto* port = std::get_if<Port>(&from))
            ports.push_back(static_cast<std::int64_t>(*port));
    }
    return ports;
}

/// A function that executes the moves and ends as done.  Its memory contains the instructions and
/// then the words that they move.  It is made for the first list that has all its ports.
inline Function make_function(const Moves& moves) {
    Function function;
    auto& image = function.image;
    const auto end = static_cast<std::int64_t>(3 * moves.size());
    std::vector<std::int64_t> data{0};
    const auto cell = [&](std::int64_t word) {
        data.push_back(word);
        return end + 2 + static_cast<std::int64_t>(data.size());
    };
    for (const auto& [from, to] : moves) {
        std::int64_t operand = 0;
        if (const auto* port = std::get_if<Port>(&from))
            operand = static_cast<std::int64_t>(*port);
        else if (const auto* number = std::get_if<std::int64_t>(&from))
            operand = cell(*number);
        else
            operand = (image.constants.push_back(std::get<Json>(from)),
                       cell(static_cast<std::int64_t>(image.constants.size())));
        image.cells.insert(image.cells.end(), {operand, to, 0});
    }
    image.cells.insert(image.cells.end(), {end + 3, end + 3, -1});
    image.code = end + 3;
    image.cells.insert(image.cells.end(), data.begin(), data.end());
    for (const auto port : used_ports(moves))
        if (const auto* row = latest_port_list().find(port))
            image.ports = std::max(image.ports, row->first_list);
    function.ports = port_list(image.ports);
    function.cells = static_cast<std::int64_t>(image.cells.size());
    function.collections = {"notes", "things"};
    return function;
}

struct Records : RecordView {
    std::map<RecordKey, std::string> texts;
    [[nodiscard]] std::optional<std::string_view> get(const RecordKey& key) const override {
        const auto at = texts.find(key);
        if (at == texts.end()) return std::nullopt;
        return at->second;
    }
};

inline const std::string kRegisteredWallet(43, 'M');
inline const std::string kRevokedWallet(43, 'R');

inline Records sample_records() {
    Records records;
    records.texts[{"things", "a"}] = R"({"n":7,"name":"学生"})";
    records.texts[{"secret", "a"}] = "1";
    records.texts[{"wallets", kRegisteredWallet}] = R"({"name":"bob","roles":["revoked"]})";
    records.texts[{"wallets", kRevokedWallet}] = R"({"name":"eve","revoked":7,"roles":[]})";
    records.texts[{"roles", "organisation.alpha"}] = R"({"name":",\"suspended\":7","staff":1})";
    records.texts[{"roles", "organisation.beta"}] = R"({"name":"Beta","staff":1,"suspended":7})";
    return records;
}

inline Call sample_call(std::int64_t gas = 1'000'000) {
    static const Json action = Json::object({{"action", "f"}, {"id", "S1"}});
    static const std::vector<std::string> roles{"registrar"};
    return {&action, {}, roles, {12}, {1'700'000'000}, gas, 64 * 1024, "alpha"};
}

inline CallResult run(const Moves& moves, std::int64_t gas = 1'000'000) {
    return call(make_function(moves), sample_call(gas), sample_records());
}

/// The data of the last event as JSON, "-" if there is none, or how the call failed.
inline std::string result_text(const Moves& moves) {
    const auto result = run(moves);
    if (result.status == Status::trapped) return "trap: " + result.trap;
    if (result.status == Status::refused) return "refused: " + result.message;
    if (result.status == Status::out_of_gas) return "out of gas";
    return result.events.empty() ? "-" : base::write_json(result.events.back().data);
}

inline Moves operator+(Moves first, const Moves& then) {
    first.insert(first.end(), then.begin(), then.end());
    return first;
}
/// Emits an event with the value in R, or with the number in R.
inline const Moves kEmitResult{{"shown", X}, {R, EMIT}};
inline const Moves kEmitNumber = Moves{{R, MKINT}} + kEmitResult;
inline Moves slice(const char* text, std::int64_t from, std::int64_t count) {
    return {{text, X}, {from, Y}, {count, SLICE}};
}
inline Moves binary(std::int64_t x, std::int64_t v, Port port) { return Moves{{x, X}, {v, port}}; }

}  // namespace contract
