// SPDX-License-Identifier: Apache-2.0
// Runs programs of tests/oisc on the machine and, for comparison, on the plain interpreter of
// tests/oisc/plain_interpreter.hpp.  This includes loading and output.
#include <benchmark/benchmark.h>

#include <limits>
#include <string>

#include "base/assert.hpp"
#include "oisc/classic.hpp"
#include "tests/oisc/plain_interpreter.hpp"
#include "tests/oisc/terminal.hpp"
#include "tests/source_tree.hpp"

namespace {

using benchmark::State;
using oisc::Dialect;

std::vector<std::int64_t> image(const std::string& name) {
    const auto text = source_tree::read("tests/oisc/" + name + ".dec");
    return oisc::read_classic(text, 64, oisc::Format::text).value();
}

/// Finds the prime numbers up to this limit.
std::vector<std::int64_t> sieve(std::int64_t limit) {
    auto cells = image("sieve");
    cells.back() = limit;
    return cells;
}
/// Runs the sieve on an interpreter that is itself a program of the machine.
std::vector<std::int64_t> self_sieve() {
    auto cells = image("self");
    const auto guest = sieve(2'000);
    cells.insert(cells.end(), guest.begin(), guest.end());
    return cells;
}

using Interpreter = oisc::RunResult(oisc::Memory<std::int64_t>&, std::int64_t&, oisc::Terminal&);

// Not inlined, because the code of one changes how fast the other one is.
[[gnu::noinline]] oisc::RunResult machine(oisc::Memory<std::int64_t>& memory, std::int64_t& gas,
                                          oisc::Terminal& terminal) {
    return oisc::run<Dialect::esolang>(memory, 0, gas, terminal);
}
[[gnu::noinline]] oisc::RunResult plain_interpreter(oisc::Memory<std::int64_t>& memory,
                                                    std::int64_t& gas, oisc::Terminal& terminal) {
    return oisc::run_plain<Dialect::esolang>(memory, 0, gas, terminal);
}

void run(State& state, const std::vector<std::int64_t>& cells, Interpreter& interpreter) {
    constexpr auto kGas = std::numeric_limits<std::int64_t>::max();
    double steps = 0;
    for (auto _ : state) {
        oisc::Memory<std::int64_t> memory{cells, 0};
        memory.cells.resize(65'536);
        oisc::Terminal terminal;
        auto gas = kGas;
        const auto end = interpreter(memory, gas, terminal);
        JOT_ASSERT(end.halt == oisc::Halt::done && terminal.output.ends_with('\n'));
        steps += static_cast<double>(kGas - gas);
    }
    state.counters["rate"] = benchmark::Counter(steps, benchmark::Counter::kIsRate);
}

void oisc_sieve(State& state) { run(state, sieve(60'000), machine); }
void oisc_sieve_plain(State& state) { run(state, sieve(60'000), plain_interpreter); }
void oisc_self(State& state) { run(state, self_sieve(), machine); }
void oisc_self_plain(State& state) { run(state, self_sieve(), plain_interpreter); }
BENCHMARK(oisc_sieve);
BENCHMARK(oisc_sieve_plain);
BENCHMARK(oisc_self);
BENCHMARK(oisc_self_plain);

}  // namespace
