// SPDX-License-Identifier: Apache-2.0
// Calls that test the instruction of the machine and its gas.  make_ports.cpp tests the ports.
#include "calls.hpp"

#include "base/base64url.hpp"
#include "functions.hpp"
#include "network.hpp"
#include "oisc/image.hpp"

namespace vectors {

using contract::CallResult;
using contract::Status;

namespace {

constexpr std::int64_t kHeight = 12;
const std::vector<std::string> kRoles{"registrar"};

Json records_json(const std::map<contract::RecordKey, std::string>& texts) {
    auto records = Json::object();
    for (const auto& [key, text] : texts) records.set(key.collection + '/' + key.key, json(text));
    return records;
}

Json outcome_json(const CallResult& outcome, const contract::Records& before) {
    auto after = before.texts;
    for (const auto& [key, text] : outcome.diff) {
        if (text)
            after[key] = *text;
        else
            after.erase(key);
    }
    Json::Array events;
    for (const auto& event : outcome.events)
        events.push_back(Json::object({{"action", 0}, {"data", event.data}, {"text", event.text}}));
    auto json = Json::object({{"events", Json(std::move(events))},
                              {"gas", outcome.gas},
                              {"records", records_json(after)},
                              {"status", static_cast<int>(outcome.status)}});
    if (outcome.status != Status::applied) json.set("pc", outcome.pc);
    if (outcome.status == Status::refused) json.set("message", outcome.message);
    return json;
}

/// Returns the result as the parameter `expected` of add_call describes it.
std::string describe_result(const CallResult& outcome) {
    switch (outcome.status) {
        case Status::refused: return "refused: " + outcome.message;
        case Status::out_of_gas: return "out of gas";
        case Status::trapped: return "trap";
        case Status::applied: break;
    }
    return outcome.events.empty() ? "-" : base::write_json(outcome.events.back().data);
}

}  // namespace

CallResult add_call(VectorFiles& out, const std::string& name, const Json& payload,
                    const std::string& expected, std::int64_t gas, bool records) {
    const auto function = contract::parse_function(payload, {});
    if (!function)
        throw std::runtime_error{name + ": invalid function, " + function.error().detail};
    const auto action = Json::object({{"action", "f"}, {"id", "S1"}});
    const base::WalletId caller{key("alice").id().hash};
    const auto before = records ? contract::sample_records() : contract::Records{};
    contract::Call call{&action,   caller,   kRoles,
                        {kHeight}, {kStart}, std::min(gas, function->gas_max)};
    if (function->image.ports >= 2) call.organisation = "alpha";
    const auto outcome = contract::call(*function, call, before);
    if (describe_result(outcome) != expected)
        out.report_error(name + ": expected " + expected + ", but the result is " +
                         describe_result(outcome) + ' ' + outcome.trap);
    auto vector = Json::object({{"action", action},
                                {"caller", base::text(caller)},
                                {"function", payload},
                                {"gas", gas},
                                {"height", kHeight},
                                {"outcome", outcome_json(outcome, before)},
                                {"records", records_json(before.texts)},
                                {"roles", Json(Json::Array(kRoles.begin(), kRoles.end()))},
                                {"time", kStart}});
    if (!call.organisation.empty()) vector.set("organisation", std::string{call.organisation});
    out.add("calls.json", name, kValid, std::move(vector));
    return outcome;
}

Json payload_of(const oisc::Image& image, std::int64_t cells) {
    auto payload = function_of("f", image, 1'000'000);
    payload.set("params", json(R"({"additionalProperties":false,"properties":)"
                               R"({"id":{"type":"string"}},"type":"object"})"));
    if (cells > 0) payload.set("cells", cells);
    return payload;
}

namespace {

using Cells = std::vector<std::int64_t>;
constexpr auto kMin = contract::kMin;
constexpr auto kMax = contract::kMax;

struct Program {
    const char* name;
    Cells cells;
    std::int64_t code;
    const char* expected;
    std::int64_t entry = 0;
    bool self_modifying = false;
    std::int64_t memory = 0;  // cells of the function; 0 for as many as the image has
};

oisc::Image image_of(const Program& program) {
    oisc::Image image;
    image.cells = program.cells;
    image.code = program.code;
    image.entry = program.entry;
    image.self_modifying = program.self_modifying;
    return image;
}

constexpr std::int64_t kFail =
    -27;  // the port FAIL; the programs reach it if they take the wrong branch

std::vector<Program> programs() {
    return {
        {"branches at zero", {6, 6, -1, 7, kFail, 0, 0, 1}, 6, "-"},
        {"branches below zero", {6, 7, -1, 8, kFail, 0, 1, 0, 1}, 6, "-"},
        {"goes on above zero", {6, 7, -1, 8, kFail, 0, -1, 0, 1}, 6, "refused: no"},
        {"wraps below the lowest number", {6, 7, -1, 8, kFail, 0, 1, kMin, 1}, 6, "refused: no"},
        {"wraps above the highest number", {6, 7, -1, 8, kFail, 0, -1, kMax, 1}, 6, "-"},
        {"the lowest number minus itself", {6, 6, -1, 7, kFail, 0, kMin, 1}, 6, "-"},
        {"a port is added", {-10, 6, -1, 7, kFail, 0, -12, 1}, 6, "-"},
        {"a port is added, above zero", {-10, 6, -1, 7, kFail, 0, -11, 1}, 6, "refused: no"},
        {"starts at its entry", {9, kFail, 0, 8, 8, -1, 0, 0, 0, 1}, 6, "-", 3},
        {"a branch to the last instruction", {9, 9, 6, 10, kFail, 0, 9, 9, -1, 0, 1}, 9, "-"},
        {"a branch to -2", {3, 3, -2, 0}, 3, "trap"},
        {"a branch to the lowest number", {3, 3, kMin, 0}, 3, "trap"},
        {"a branch to an address after the last instruction", {3, 3, 2, 0}, 3, "trap"},
        {"a branch to the last address", {4, 4, 1, 0, -1}, 3, "trap"},
        {"runs past the end", {3, 4, 0, -1, 0}, 3, "trap"},
        {"entry too close to the end for an instruction", {0, 0, -1, 0}, 3, "trap", 2},
        {"fewer than three cells", {0}, 0, "trap"},
        {"zeros are an instruction", {0}, 0, "out of gas", 0, false, 3},
        {"reads past the end", {4, 3, 0, 0}, 3, "trap"},
        {"reads the largest address", {kMax, 3, 0, 0}, 3, "trap"},
        {"writes past the end", {3, 4, 0, 0}, 3, "trap"},
        {"writes its code", {3, 2, 0, 0}, 3, "trap"},
        {"writes its code, self-modifying", {6, 2, -1, 7, kFail, 0, 1, 1}, 6, "-", 0, true},
        {"changes what it branches to",
         {9, 5, 3, 11, 11, -5, 10, kFail, 0, -4, 1, 0},
         9,
         "-",
         0,
         true},
        {"no code is protected", {6, 2, -1, 7, kFail, 0, 1, 1}, 0, "-"},
        {"memory is zero beyond the image", {9, 7, -1, 6, kFail, 0, 1}, 6, "-", 0, false, 10},
        {"the last cell of its memory", {10, 9, -1, 6, kFail, 0, 1}, 6, "trap", 0, false, 10},
        {"reads an unknown port", {-3, 3, 0, 0}, 3, "trap"},
        {"reads the lowest address", {kMin, 3, 0, 0}, 3, "trap"},
        {"writes an unknown port", {3, -15, 0, 0}, 3, "trap"},
        {"reads a write-only port", {-13, 3, 0, 0}, 3, "trap"},
        {"writes a read-only port", {3, -8, 0, 0}, 3, "trap"},
        {"a write to a port does not branch", {6, -4, -2, 7, 7, -1, -1, 0}, 6, "-"},
        {"reads before it writes", {-99, 99, 0, 0}, 3, "trap"},
        {"an endless loop", {3, 3, 0, 0}, 3, "out of gas"},
    };
}

void add_programs(VectorFiles& out) {
    for (const auto& program : programs()) {
        auto image = image_of(program);
        image.constants = {"no"};
        add_call(out, program.name, payload_of(image, program.memory), program.expected, 100'000,
                 false);
    }
}

/// A program that writes a record, with exactly enough gas and with less.
void add_limits(VectorFiles& out) {
    const contract::Moves moves{{"notes", contract::X}, {"k", contract::Y}, {"v", contract::PUT}};
    const auto function = contract::make_function(moves);
    const auto payload = payload_of(function.image);
    // Loading 17 cells and 3 constants, 4 instructions, and PUT with a value of 9 bytes, which
    // count as two times 8.
    const std::int64_t needed = 20 + 3 + 4 + (4'000 + 2 * 64);
    const auto with = [&](const char* name, const char* expected, std::int64_t gas) {
        return add_call(out, name, payload, expected, gas, false);
    };
    const auto outcome = with("gas: exactly enough", "-", needed);
    if (outcome.gas != needed) out.report_error("gas: it costs " + std::to_string(outcome.gas));
    with("gas: more than enough", "-", needed + 1);
    with("gas: one less", "out of gas", needed - 1);
    with("gas: not enough for the port", "out of gas", needed - 2);
    with("gas: ends before the third instruction", "out of gas", 20 + 3 + 2);
    with("gas: enough to load only", "out of gas", 23);
    with("gas: one less than needed to load", "out of gas", 22);
    with("gas: none", "out of gas", 0);
    auto small = payload;
    small.set("gas_max", needed - 1);
    add_call(out, "gas: the function's gas_max", small, "out of gas", 1'000'000, false);
    auto large = payload;
    large.set("cells", 17 + 8);
    if (add_call(out, "gas: eight cells more", large, "-", 1'000'000, false).gas != needed + 1)
        out.report_error("eight cells more cost one more");
}

}  // namespace

void add_calls(VectorFiles& out) {
    add_programs(out);
    add_limits(out);
    add_ports(out);
}

}  // namespace vectors
