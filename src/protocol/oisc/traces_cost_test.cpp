// SPDX-License-Identifier: Apache-2.0
// Programs for which work on traces is expensive.  These tests count this work and do not measure
// time.  bench/traces.cpp searches for worse programs and measures them.
#include <gtest/gtest.h>

#include "tests/oisc/plain_interpreter.hpp"

namespace oisc {

namespace {

struct NoPorts {
    static PortAnswer in(std::int64_t, std::int64_t&, std::int64_t&) { return PortAnswer::trapped; }
    static PortAnswer out(std::int64_t, std::int64_t, std::int64_t&) { return PortAnswer::trapped; }
};

/// Appends instructions to a program.
struct ProgramWriter {
    std::vector<std::int64_t> cells;
    [[nodiscard]] std::int64_t at() const { return static_cast<std::int64_t>(cells.size()); }
    void op(std::int64_t a, std::int64_t b) { op(a, b, at() + 3); }
    void op(std::int64_t a, std::int64_t b, std::int64_t c) {
        cells.insert(cells.end(), {a, b, c});
    }
    std::int64_t& operator[](std::int64_t at) { return cells[static_cast<std::size_t>(at)]; }
};

/// Returns a program that first causes traces that depend on about 9,000 cells, and then changes
/// these cells one after the other.
std::vector<std::int64_t> image_that_patches_itself() {
    constexpr std::int64_t Z = 3, m = 4, n = 5, b = 6, a = 7, z = 8, k = 9, l = 10, e = 11;
    ProgramWriter w{std::vector<std::int64_t>(12)};
    w[m] = -1, w[n] = -520, w[b] = 521, w[a] = std::int64_t{1} << 40, w[k] = -17, w[l] = 18;
    const auto first = w.at();
    for (int i = 0; i < 1'450; ++i) {
        w.op(m, n, w.at());
        w.op(b, n);
    }
    const auto jump = w.at();
    w.op(Z, Z, 0);
    const auto second = w.at();
    w[0] = Z, w[1] = Z, w[2] = second;
    for (int i = 0; i < 62; ++i) {
        const auto start = w.at();
        for (int j = 0; j < 64; ++j) w.op(z, a, 0);
        w.op(m, k, start);
        w.op(l, k);
    }
    w[e] = second + 1 - w.at();
    w.op(Z, Z, first);
    const auto patch = w.at();
    w[jump + 2] = patch;
    w.op(z, second);
    w.op(m, patch + 1);
    w.op(m, e, patch);
    w.op(Z, Z, -1);
    return w.cells;
}

void expect_same_as_plain_interpreter(const std::vector<std::int64_t>& image, std::int64_t gas) {
    Memory<std::int64_t> memory{image, 0}, plain_memory{image, 0};
    NoPorts ports;
    auto left = gas, plain_left = gas;
    const auto end = run(memory, 0, left, ports);
    const auto expected = run_plain(plain_memory, 0, plain_left, ports);
    EXPECT_EQ(end.halt, expected.halt);
    EXPECT_EQ(end.pc, expected.pc);
    EXPECT_EQ(left, plain_left);
    EXPECT_EQ(memory.cells, plain_memory.cells);
}

}  // namespace

TEST(TracesCost, is_below_the_cost_of_execution_for_an_image_that_patches_itself) {
    const auto image = image_that_patches_itself();
    Memory<std::int64_t> memory{image, 0};
    Traces<std::int64_t, std::int64_t> traces{memory.cells, 0, {}};
    NoPorts ports;
    constexpr std::int64_t kGas = 2'000'000;
    std::int64_t pc = 0, gas = kGas;
    const auto end = interpret<Dialect::contract>(memory, pc, gas, 0, ports, traces);
    ASSERT_TRUE(end && end->halt == Halt::done);
    const auto executed = kGas - gas;
    EXPECT_GT(executed, 800'000);
    EXPECT_GT(traces.work().eviction_steps, 1'000);
    EXPECT_LT(traces.work().eviction_steps, executed / 50);
    EXPECT_LT(traces.work().build_cost, executed);
    expect_same_as_plain_interpreter(image, kGas);
}

TEST(TracesCost, is_noticed_if_traces_are_entered_but_execute_nothing) {
    Memory<std::int64_t> memory{{3, 3, 0, 0}, 0};  // an endless loop of one instruction
    Traces<std::int64_t, std::int64_t> traces{memory.cells, 0, {}};
    NoPorts ports;
    std::int64_t pc = 0, gas = 100'000;
    EXPECT_FALSE(interpret<Dialect::contract>(memory, pc, gas, 50'000, ports, traces));
    EXPECT_TRUE(traces.has_trace(0));
    EXPECT_TRUE(traces.end_window(50'000));
    for (int i = 0; i < 100'000; ++i) {
        std::int64_t too_little = 0;
        traces.run(0, too_little);
    }
    EXPECT_FALSE(traces.end_window(50'000));
    traces.reset();
    EXPECT_FALSE(traces.has_trace(0));
    EXPECT_TRUE(traces.end_window(50'000));
}

TEST(TracesCost, is_bounded_if_cells_swap_their_values) {
    // c and d swap their values.  b needs the old value of c, but neither of them needs b.
    constexpr std::int64_t k = 30, b = 31, t = 32, c = 33, d = 34, one = 35, n = 36, Z = 37;
    ProgramWriter w;
    for (const auto& [from, to] : std::vector<std::pair<std::int64_t, std::int64_t>>{
             {k, b}, {t, t}, {c, t}, {c, c}, {d, c}, {b, c}, {d, d}, {t, d}})
        w.op(from, to);
    w.op(one, n, -1);
    w.op(Z, Z, 0);
    w.cells.insert(w.cells.end(), {5, 7, 1, 11, 13, 1, 20'000, 0});
    expect_same_as_plain_interpreter(w.cells, 1'000'000);
}

}  // namespace oisc
