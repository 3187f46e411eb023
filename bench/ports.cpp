// SPDX-License-Identifier: Apache-2.0
// jotchain-bench-ports: nanoseconds per gas of each port at several sizes, beside the machine's own
// instruction.  The rule that the prices follow: no port costs a peer more than three times as much
// per gas.  What a call leaves behind (a state with its roots, the text of a receipt) counts with
// the port that caused it.  Exit code 1 when a port breaks the rule.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <functional>
#include <iterator>

#include "base/assert.hpp"
#include "contract/moves_fixture.hpp"
#include "contract/values.hpp"
#include "ledger/state.hpp"

namespace {

using namespace contract;
using base::Json;
using enum contract::Port;

constexpr double kRule = 3;
constexpr std::int64_t kGas = 1'000'000'000;
constexpr int kRecords = 20'000;
constexpr std::int64_t kMadePerCall = 800'000;  // bytes, below what a call may make

// What is asked about.

struct Shape {
    const char* name;
    std::function<Json(std::size_t)> make;  // of about so many bytes of size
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
Json chain(int depth) {
    Json value{Json::Array()};
    for (int i = 0; i < depth; ++i) value = Json{Json::Array(1, value)};
    return value;
}

const Shape kText{"text", [](std::size_t n) { return Json{std::string(n, 'a')}; }};
const Shape kWide{"wide", [](std::size_t n) {
                      std::string text;
                      while (text.size() + 3 <= n) text += "学";
                      return Json{text};
                  }};
const Shape kEscapes{"escapes", [](std::size_t n) { return Json{std::string(n, '\x01')}; }};
const Shape kOnes{"[1,1,…]", [](std::size_t n) { return list(n, Json{1}); }};
const Shape kArrays{"[[],[],…]", [](std::size_t n) { return list(n, chain(0)); }};
const Shape kChains{"[[[[…]]]]", [](std::size_t n) { return list(n, chain(20)); }};
const Shape kObjects{"[{},{},…]", [](std::size_t n) { return list(n, Json::object({{"a", 1}})); }};
constexpr std::size_t kMemberSize = 31;
const Shape kMembers{"{m:1,…}", [](std::size_t n) { return members(n / kMemberSize); }};

// How a port is asked: what comes first, and what is repeated.

struct Case {
    Port port;
    const char* shape;
    std::size_t size;
    Json value;  // record things/big
    Moves first;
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
    const auto add = [&](Port port, const Moves& first, std::function<Moves(int)> repeated) {
        cases.push_back({port, "", 0, Json{1}, first, std::move(repeated), 1'000});
    };
    for (const Port port : {ADD, SUB, MUL, DIV, MOD, LT, EQ, AND, OR, XOR, SHL, SHR})
        add(port, {{7, X}, {5, Y}}, always({{Y, port}}));
    for (const Port port : {X, Y, PTR}) add(port, {}, always({{R, port}}));
    for (const Port port : {R, ARGS, CALLER, HEIGHT, TIME, NEW, LIST})
        add(port, {}, always({{port, Y}}));
    add(MEM, {{2, PTR}}, always({{MEM, X}}));
    add(STK, {}, always({{R, STK}, {STK, X}}));
    add(JMP, {}, [](int i) { return Moves{{3 * (i + 1), JMP}}; });
    add(MKINT, {{5, Y}}, always({{Y, MKINT}}));
    add(MKBOOL, {{5, Y}}, always({{Y, MKBOOL}}));
    add(INT, {{5, MKINT}, {R, Y}}, always({{Y, INT}}));
    add(BOOL, {{5, MKBOOL}, {R, Y}}, always({{Y, BOOL}}));
    add(ROLE, {{Json{std::string(64, 'r')}, Y}}, always({{Y, ROLE}}));
    add(HAS, {{"things", X}}, [](int i) { return Moves{{Json{key(i)}, HAS}}; });
    add(GET, {{"things", X}}, [](int i) { return Moves{{Json{key(i)}, GET}}; });
    add(DEL, {{"things", X}}, [](int i) { return Moves{{Json{key(i)}, DEL}}; });
    add(PUT, {{"things", X}, {"v", PTR}}, [](int i) {
        return Moves{{Json{key(i)}, Y}, {PTR, PUT}};
    });
    add(EMIT, {{"t", X}, {"v", Y}}, always({{Y, EMIT}}));
    cases.back().times = 60;
    return cases;
}

std::vector<Case> sized_cases(std::size_t size) {
    std::vector<Case> cases;
    const auto add = [&](Port port, const Shape& shape, const Moves& first,
                         std::function<Moves(int)> repeated, int most = 1'000) {
        auto value = shape.make(size);
        const auto made = std::max(size_of(value), port == TEXT ? text_length(value) : 0) + 200;
        const bool makes = port == GET || port == TEXT || port == PUSH || port == SET ||
                           port == CAT || port == SLICE || port == SHA256;
        const auto fits = makes ? static_cast<int>(kMadePerCall / made) - 2 : most;
        cases.push_back({port, shape.name, size, std::move(value), first, std::move(repeated),
                         std::clamp(fits, 1, most)});
    };
    const auto join = [](const Moves& a, const Moves& b) { return a + b; };
    const Shape all[] = {kText, kWide, kEscapes, kOnes, kArrays, kChains, kObjects, kMembers};
    for (const Shape& shape : all) {
        add(GET, shape, {{"things", X}, {"big", Y}}, always({{Y, GET}}));
        add(HAS, shape, {{"things", X}, {"big", Y}}, always({{Y, HAS}}));
        add(
            PUT, shape, join(kBigToPtr, {{"things", X}}),
            [](int i) {
                return Moves{{Json{key(i)}, Y}, {PTR, PUT}};
            },
            100);
        add(SAME, shape, join(kBigToY, kBigToX), always({{Y, SAME}}));
        add(LEN, shape, kBigToY, always({{Y, LEN}}));
        add(TEXT, shape, kBigToY, always({{Y, TEXT}}));
        add(EMIT, shape, join(kBigToY, {{"t", X}}), always({{Y, EMIT}}), 60);
        add(PUSH, shape, join(kBigToY, {{LIST, X}}), always({{Y, PUSH}}));
        add(SET, shape, join(kBigToPtr, {{NEW, X}, {"m", Y}}), always({{PTR, SET}}));
    }
    for (const Shape& shape : {kOnes, kArrays, kChains, kObjects}) {
        add(PUSH, shape, join(kBigToX, {{"v", Y}}), always({{Y, PUSH}}));
        add(ITEM, shape, kBigToX, [](int i) { return Moves{{i, ITEM}}; });
    }
    add(SET, kMembers, join(kBigToX, {{"m", Y}, {"v", PTR}}), always({{PTR, SET}}));
    add(FIELD, kMembers, kBigToX, [size](int i) {
        const auto which = static_cast<std::size_t>(i) * 7919 % (size / kMemberSize + 1);
        return Moves{{Json{"m" + std::to_string(100'000 + which)}, FIELD}};
    });
    add(FIELD, kText, join(kBigToPtr, {{ARGS, X}}), always({{PTR, FIELD}}));
    add(ROLE, kText, kBigToY, always({{Y, ROLE}}));
    for (const Shape& shape : {kText, kWide}) {
        add(SHA256, shape, kBigToY, always({{Y, SHA256}}));
        add(CAT, shape, join(kBigToX, {{"v", Y}}), always({{Y, CAT}}));
        const auto points =
            static_cast<std::int64_t>(base::code_points(*shape.make(size).string()));
        add(SLICE, shape, join(kBigToX, {{0, Y}}), always({{points, SLICE}}));
        add(SLICE, shape, join(kBigToX, {{points, Y}}), always({{0, SLICE}}));
    }
    return cases;
}

// Measuring.

struct Cost {
    double ns = 0;
    double gas = 0;
};

/// The least time of several runs, and the gas of one.
Cost cost(const Function& function, const ledger::State& state) {
    using Clock = std::chrono::steady_clock;
    Cost best{1e18, 0};
    auto asked = call_of(kGas);
    const auto until = Clock::now() + std::chrono::milliseconds{20};
    do {
        const auto start = Clock::now();
        {
            const ledger::Overlay view{&state};
            const auto outcome = call(function, asked, view);
            if (outcome.status != Status::applied)
                std::fprintf(stderr, "%s\n", outcome.trap.c_str());
            JOT_ASSERT(outcome.status == Status::applied);
            best.gas = static_cast<double>(outcome.gas);
            std::size_t told = 0;
            for (const auto& event : outcome.events) told += base::write_json(event.data).size();
            const auto after = state.with(outcome.diff);
            JOT_ASSERT(told < 100'000'000 && after.state_root() != base::Hash{});
        }
        const std::chrono::duration<double, std::nano> took = Clock::now() - start;
        best.ns = std::min(best.ns, took.count());
    } while (Clock::now() < until);
    return best;
}

Cost cost(const Case& asked, const ledger::State& records) {
    const auto state = records.with({{{"things", "big"}, base::write_json(asked.value)}});
    auto moves = asked.first;
    const auto idle = cost(program(moves), state);
    for (int i = 0; i < asked.times; ++i) {
        auto more = asked.repeated(i);
        std::ranges::move(more, std::back_inserter(moves));
    }
    const auto busy = cost(program(moves), state);
    return {(busy.ns - idle.ns) / asked.times, (busy.gas - idle.gas) / asked.times};
}

/// The machine's own instruction: two subtractions and a jump each time round.
double machine() {
    Function function;
    function.image.cells = {9, 11, -1, 9, 12, 6, 10, 10, 0, 1, 0, 100'000, 0};
    function.image.code = 9;
    function.cells = 13;
    const auto spent = cost(function, ledger::State{}.with({{{"things", "k"}, "1"}}));
    return spent.ns / spent.gas;
}

}  // namespace

int main() {
    RecordDiff diff;
    for (int i = 0; i < kRecords; ++i) diff[{"things", "k" + std::to_string(i)}] = "1";
    const auto records = ledger::State{}.with(diff);
    const double own = machine();
    std::printf("the machine's own instruction: %.2f ns, 1 gas\n\n", own);
    std::puts("port    value          bytes        gas           ns   ns/gas    ratio");
    auto cases = small_cases();
    for (const std::size_t size : {64, 1'024, 16'384, 65'536})
        std::ranges::move(sized_cases(size), std::back_inserter(cases));
    std::ranges::stable_sort(cases, {}, [](const Case& c) { return -static_cast<int>(c.port); });
    int broken = 0;
    for (const auto& c : cases) {
        auto [ns, gas] = cost(c, records);
        // Another process may have been in the way: what breaks the rule must do so four times.
        for (int again = 0; again < 3 && ns / gas / own > kRule; ++again)
            ns = std::min(ns, cost(c, records).ns);
        const double ratio = ns / gas / own;
        const auto pad = std::string(12 - base::code_points(c.shape), ' ');
        std::printf("%-7s %s%s%8zu %10.0f %12.0f %8.2f %8.2f%s\n",
                    find_port(static_cast<std::int64_t>(c.port))->name.data(), c.shape, pad.c_str(),
                    c.size, gas, ns, ns / gas, ratio, ratio > kRule ? "  breaks the rule" : "");
        broken += ratio > kRule ? 1 : 0;
    }
    std::printf("\n%zu cases, %d break the rule: at most %.0f times the machine's own\n",
                cases.size(), broken, kRule);
    return broken > 0 ? 1 : 0;
}
