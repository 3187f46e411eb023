// SPDX-License-Identifier: Apache-2.0
// jotchain-bench-ports measures how long each port takes per gas, with values of several sizes and
// shapes.  Prices follow one rule: per gas, no port may take a node more than three times as long
// as the instruction of the machine.  The measurement includes what the call leaves behind: a new
// state with its hashes, and the JSON of events.  The exit code is 1 if a port breaks the rule.
// Arguments name the ports to measure; by default, it measures all.  With --once, it runs each
// case only once, and a ratio does not change the exit code.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <functional>
#include <iterator>
#include <set>

#include "base/assert.hpp"
#include "contract/moves_fixture.hpp"
#include "contract/values.hpp"
#include "ledger/state.hpp"

namespace {

using namespace contract;
using base::Json;
using enum contract::Port;

constexpr double kMaxRatio = 3;
constexpr std::int64_t kGas = 1'000'000'000;
constexpr int kRecords = 20'000;
constexpr std::int64_t kMadePerCall = 800'000;  // bytes; a call can make values of 1 MiB

const std::string kWallet(43, 'w');

/// At least as large as any record that the protocol allows for a wallet.
std::string wallet_record() {
    const Json::Array roles(16, Json{std::string(64, 'r')});
    const auto jwk = Json::object({{"e", "AQAB"}, {"kty", "RSA"}, {"n", std::string(683, 'n')}});
    return base::write_json(
        Json::object({{"jwk", jwk}, {"name", std::string(256, 'n')}, {"roles", roles}}));
}

// Values

struct Shape {
    const char* name;
    std::function<Json(std::size_t)> make;  // a value of approximately this size in bytes
};

Json list(std::size_t bytes, const Json& item) {
    const auto count = bytes / static_cast<std::size_t>(size_of(item));
    return Json{Json::Array(std::max<std::size_t>(count, 1), item)};
}
Json members(std::size_t count) {
    Json::Object all;
    for (std::size_t i = 0; i < count; ++i) all.push_back({"m" + std::to_string(100'000 + i), 1});
    return *Json::object_of(std::move(all));
}
Json nested_arrays(int depth) {
    Json value{Json::Array()};
    for (int i = 0; i < depth; ++i) value = Json{Json::Array(1, value)};
    return value;
}

const Shape kText{"text", [](std::size_t n) { return Json{std::string(n, 'a')}; }};
const Shape kWideText{"wide text", [](std::size_t n) {
                          std::string text;
                          while (text.size() + 3 <= n) text += "学";
                          return Json{text};
                      }};
const Shape kEscapes{"escapes", [](std::size_t n) { return Json{std::string(n, '\x01')}; }};
const Shape kNumbers{"[1,1,…]", [](std::size_t n) { return list(n, Json{1}); }};
const Shape kArrays{"[[],[],…]", [](std::size_t n) { return list(n, nested_arrays(0)); }};
const Shape kNested{"[[[[…]]]]", [](std::size_t n) { return list(n, nested_arrays(20)); }};
const Shape kObjects{"[{},{},…]", [](std::size_t n) { return list(n, Json::object({{"a", 1}})); }};
constexpr std::size_t kMemberSize = 31;
const Shape kMembers{"{m:1,…}", [](std::size_t n) { return members(n / kMemberSize); }};
// PUT searches for digests and sorts them.
const Shape kBraces{"{{{{…", [](std::size_t n) { return Json{std::string(n, '{')}; }};
const Shape kDigests{"digests", [](std::size_t n) {
                         Json::Array digests;
                         for (std::size_t i = 0; i <= n / 64; ++i)
                             digests.push_back(
                                 Json::object({{"...", std::to_string(i * 7'919 % 100'003)}}));
                         return Json{std::move(digests)};
                     }};

// Programs

/// A program that executes `setup` once and then `repeated(0)`, `repeated(1)` and so on.
struct Case {
    Port port;
    const char* shape;
    std::size_t size;
    Json value;  // of the record "big" in the collection "things"
    Moves setup;
    std::function<Moves(int)> repeated;
    int times;
};

const Moves kBigToY{{"things", X}, {"big", GET}, {R, Y}};
const Moves kBigToX{{"things", X}, {"big", GET}, {R, X}};
const Moves kBigToPtr{{"things", X}, {"big", GET}, {R, PTR}};

std::function<Moves(int)> always(const Moves& moves) {
    return [moves](int) { return moves; };
}
std::string key(int i) { return "k" + std::to_string(i * 7 % kRecords); }

std::vector<Case> small_cases() {
    std::vector<Case> cases;
    const auto add = [&](Port port, const Moves& setup, std::function<Moves(int)> repeated) {
        cases.push_back({port, "", 0, Json{1}, setup, std::move(repeated), 1'000});
    };
    for (const Port port : {ADD, SUB, MUL, DIV, MOD, LT, EQ, AND, OR, XOR, SHL, SHR})
        add(port, {{7, X}, {5, Y}}, always({{Y, port}}));
    for (const Port port : {X, Y, PTR}) add(port, {}, always({{R, port}}));
    for (const Port port : {R, ARGS, CALLER, ORGANISATION, HELD, HEIGHT, TIME, NEW, LIST})
        add(port, {}, always({{port, Y}}));
    add(MEM, {{2, PTR}}, always({{MEM, X}}));
    add(STK, {}, always({{R, STK}, {STK, X}}));
    add(JMP, {}, [](int i) { return Moves{{3 * (i + 1), JMP}}; });
    add(MKINT, {{5, Y}}, always({{Y, MKINT}}));
    add(MKBOOL, {{5, Y}}, always({{Y, MKBOOL}}));
    add(INT, {{5, MKINT}, {R, Y}}, always({{Y, INT}}));
    add(BOOL, {{5, MKBOOL}, {R, Y}}, always({{Y, BOOL}}));
    add(DATE, {{"2028-12-31", Y}}, always({{Y, DATE}}));
    add(MKDATE, {{21'549, Y}}, always({{Y, MKDATE}}));
    add(DECIMAL, {{17, Y}, {"-9.99999999999999999", PTR}}, always({{PTR, DECIMAL}}));
    add(MKDECIMAL, {{17, Y}, {std::int64_t{-999'999'999'999'999'999}, PTR}},
        always({{PTR, MKDECIMAL}}));
    add(SCALE, {{kMax, X}, {kMax - 2, Y}, {kMax - 1, PTR}}, always({{PTR, SCALE}}));
    add(KEY, {{Json{Json::Array(1, "\x7F")}, Y}},
        always({{Y, KEY}}));  // the smallest that is hashed
    add(ROLE, {{Json{std::string(64, 'r')}, Y}}, always({{Y, ROLE}}));
    add(INSTANT, {{"2028-12-31T23:59:59Z", Y}}, always({{Y, INSTANT}}));
    add(MKINSTANT, {{1'861'919'999, Y}}, always({{Y, MKINSTANT}}));
    add(HASORG, {{"alpha", Y}}, always({{Y, HASORG}}));
    const auto erasure = Json::object({{"members", Json::Array{"name"}}, {"owner", "alpha"}});
    add(ERASE, {{"things", X}, {"k1", Y}, {erasure, PTR}}, always({{PTR, ERASE}}));
    add(WALLET, {{Json{kWallet}, Y}}, always({{Y, WALLET}}));
    add(HAS, {{"things", X}}, [](int i) { return Moves{{Json{key(i)}, HAS}}; });
    add(GET, {{"things", X}}, [](int i) { return Moves{{Json{key(i)}, GET}}; });
    add(DEL, {{"things", X}}, [](int i) { return Moves{{Json{key(i)}, DEL}}; });
    add(PUT, {{"things", X}, {"v", PTR}},
        [](int i) { return Moves{{Json{key(i)}, Y}, {PTR, PUT}}; });
    add(EMIT, {{"t", X}, {"v", Y}}, always({{Y, EMIT}}));
    cases.back().times = 60;  // a call can emit 64 events
    return cases;
}

std::vector<Case> sized_cases(std::size_t size) {
    std::vector<Case> cases;
    const auto add = [&](Port port, const Shape& shape, const Moves& setup,
                         std::function<Moves(int)> repeated, int times = 1'000) {
        auto value = shape.make(size);
        if (port == PUT && text_length(value) > sample_call(kGas).record_bytes_max) return;
        const bool makes_value = port == GET || port == TEXT || port == PUSH || port == SET ||
                                 port == CAT || port == SLICE || port == SHA256 || port == UNSET;
        if (makes_value) {
            const auto made = std::max(size_of(value), port == TEXT ? text_length(value) : 0) + 200;
            times = std::clamp(static_cast<int>(kMadePerCall / made) - 2, 1, times);
        }
        cases.push_back(
            {port, shape.name, size, std::move(value), setup, std::move(repeated), times});
    };
    for (const Shape& shape : {kText, kWideText, kEscapes, kNumbers, kArrays, kNested, kObjects,
                               kMembers, kBraces, kDigests}) {
        add(GET, shape, {{"things", X}, {"big", Y}}, always({{Y, GET}}));
        add(HAS, shape, {{"things", X}, {"big", Y}}, always({{Y, HAS}}));
        const auto put = [](int i) { return Moves{{Json{key(i)}, Y}, {PTR, PUT}}; };
        add(PUT, shape, kBigToPtr + Moves{{"things", X}}, put, 100);
        add(SAME, shape, kBigToY + kBigToX, always({{Y, SAME}}));
        add(LEN, shape, kBigToY, always({{Y, LEN}}));
        add(TEXT, shape, kBigToY, always({{Y, TEXT}}));
        add(EMIT, shape, kBigToY + Moves{{"t", X}}, always({{Y, EMIT}}), 60);
        add(PUSH, shape, kBigToY + Moves{{LIST, X}}, always({{Y, PUSH}}));
        add(SET, shape, kBigToPtr + Moves{{NEW, X}, {"m", Y}}, always({{PTR, SET}}));
        add(UNSET, shape, kBigToPtr + Moves{{NEW, X}, {"m", Y}, {PTR, SET}, {R, X}, {"a", Y}},
            always({{Y, UNSET}}));
        add(KEY, shape, kBigToY + Moves{{LIST, X}, {Y, PUSH}, {R, Y}}, always({{Y, KEY}}), 100);
    }
    for (const Shape& shape : {kNumbers, kArrays, kNested, kObjects}) {
        add(PUSH, shape, kBigToX + Moves{{"v", Y}}, always({{Y, PUSH}}));
        add(ITEM, shape, kBigToX, [](int i) { return Moves{{i, ITEM}}; });
    }
    add(SET, kMembers, kBigToX + Moves{{"m", Y}, {"v", PTR}}, always({{PTR, SET}}));
    add(UNSET, kMembers, kBigToX + Moves{{"m100000", Y}}, always({{Y, UNSET}}));
    add(FIELD, kMembers, kBigToX, [size](int i) {
        const auto member = static_cast<std::size_t>(i) * 7919 % (size / kMemberSize + 1);
        return Moves{{Json{"m" + std::to_string(100'000 + member)}, FIELD}};
    });
    add(FIELD, kText, kBigToPtr + Moves{{ARGS, X}}, always({{PTR, FIELD}}));
    add(ROLE, kText, kBigToY, always({{Y, ROLE}}));
    for (const Shape& shape : {kText, kWideText}) {
        add(SHA256, shape, kBigToY, always({{Y, SHA256}}));
        add(CAT, shape, kBigToX + Moves{{"v", Y}}, always({{Y, CAT}}));
        const auto length =
            static_cast<std::int64_t>(base::code_points(*shape.make(size).string()));
        add(SLICE, shape, kBigToX + Moves{{0, Y}}, always({{length, SLICE}}));
        add(SLICE, shape, kBigToX + Moves{{length, Y}}, always({{0, SLICE}}));
    }
    return cases;
}

// Measurement

struct Cost {
    double ns = 0;
    double gas = 0;
};

using Clock = std::chrono::steady_clock;

/// The gas of a call, and the shortest time of the calls that fit into `period`.
Cost measure(const Function& function, const ledger::State& state, Clock::duration period) {
    Cost best{1e18, 0};
    const auto request = sample_call(kGas);
    const auto until = Clock::now() + period;
    do {
        const auto start = Clock::now();
        {
            const ledger::Overlay records{&state};
            const auto result = call(function, request, records);
            if (result.status != Status::applied) std::fprintf(stderr, "%s\n", result.trap.c_str());
            JOT_ASSERT(result.status == Status::applied);
            best.gas = static_cast<double>(result.gas);
            std::size_t event_bytes = 0;
            for (const auto& event : result.events)
                event_bytes += base::write_json(event.data).size();
            const auto after = state.with(result.diff);
            // The results are used, so the compiler cannot remove their computation.
            JOT_ASSERT(event_bytes < 100'000'000 && after.state_root() != base::Hash{});
        }
        const std::chrono::duration<double, std::nano> time = Clock::now() - start;
        best.ns = std::min(best.ns, time.count());
    } while (Clock::now() < until);
    return best;
}

/// The cost of one repetition.
Cost measure(const Case& c, const ledger::State& records, Clock::duration period) {
    const auto state = records.with({{{"things", "big"}, base::write_json(c.value)}});
    auto moves = c.setup;
    const auto setup = measure(make_function(moves), state, period);
    for (int i = 0; i < c.times; ++i) moves = std::move(moves) + c.repeated(i);
    const auto total = measure(make_function(moves), state, period);
    return {(total.ns - setup.ns) / c.times, (total.gas - setup.gas) / c.times};
}

/// The time per gas of a loop that uses no ports.
double measure_instruction(Clock::duration period) {
    Function function;
    function.image.cells = {9, 11, -1, 9, 12, 6, 10, 10, 0, 1, 0, 100'000, 0};
    function.image.code = 9;
    function.cells = 13;
    const auto cost = measure(function, ledger::State{}.with({{{"things", "k"}, "1"}}), period);
    return cost.ns / cost.gas;
}

}  // namespace

int main(int argc, char** argv) {
    RecordDiff diff;
    for (int i = 0; i < kRecords; ++i) diff[{"things", "k" + std::to_string(i)}] = "1";
    diff[{"wallets", kWallet}] = wallet_record();
    diff[{"roles", "organisation.alpha"}] = R"({"name":"Alpha","staff":1})";
    const auto records = ledger::State{}.with(diff);
    auto cases = small_cases();
    for (const std::size_t size : {64U, 1'024U, 16'384U, 65'536U})
        std::ranges::move(sized_cases(size), std::back_inserter(cases));
    std::ranges::stable_sort(cases, {}, [](const Case& c) { return -static_cast<int>(c.port); });

    int failed = 0;
    std::set<Port> measured{FAIL};  // it ends the call, so nobody can repeat it
    for (const auto& c : cases) measured.insert(c.port);
    for (const auto& row : latest_port_list().rows())
        if (!measured.contains(row.port)) {
            std::printf("no case measures port %s\n", row.name.data());
            ++failed;
        }

    std::set<std::string_view> chosen{argv + 1, argv + argc};
    const bool is_once = chosen.erase("--once") > 0;
    const std::chrono::milliseconds period{is_once ? 0 : 20};
    std::erase_if(cases, [&](const Case& c) {
        return !chosen.empty() && !chosen.contains(latest_port_list().find(c.port)->name);
    });
    const double instruction = measure_instruction(period);
    std::printf("one instruction of the machine: %.2f ns, 1 gas\n\n", instruction);
    std::puts("port      value          bytes        gas           ns   ns/gas    ratio");
    for (const auto& c : cases) {
        auto [ns, gas] = measure(c, records, period);
        // Another process may have disturbed the measurement, so a port fails only after four.
        for (int i = 0; i < 3 && !is_once && ns / gas / instruction > kMaxRatio; ++i)
            ns = std::min(ns, measure(c, records, period).ns);
        const double ratio = ns / gas / instruction;
        const bool is_too_cheap = !is_once && ratio > kMaxRatio;
        const auto padding = std::string(12 - base::code_points(c.shape), ' ');
        std::printf("%-9s %s%s%8zu %10.0f %12.0f %8.2f %8.2f%s\n",
                    latest_port_list().find(c.port)->name.data(), c.shape, padding.c_str(), c.size,
                    gas, ns, ns / gas, ratio, is_too_cheap ? "  too cheap" : "");
        failed += is_too_cheap ? 1 : 0;
    }
    std::printf("\n%zu cases, %d failed; the highest allowed ratio is %.0f\n", cases.size(), failed,
                kMaxRatio);
    return failed > 0 ? 1 : 0;
}
