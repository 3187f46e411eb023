// SPDX-License-Identifier: Apache-2.0
// Measures a change of one record, with the new state root, for different numbers of records.  Next
// to it, measures only the hashes that every tree of this depth needs.  Also measures the seeds
// of trails, which a switch to protocol version 3 computes for all records.
#include <benchmark/benchmark.h>

#include <bit>
#include <map>
#include <string>

#include "ledger/state.hpp"
#include "ledger/trails/block_trails.hpp"

namespace {

ledger::RecordKey key(std::int64_t n) { return {"things", "K" + std::to_string(n)}; }

/// Creates each state only once, because the benchmark library calls a function several times.
const ledger::State& state_of(std::int64_t records) {
    static std::map<std::int64_t, ledger::State> states;
    const auto [at, is_new] = states.try_emplace(records);
    if (!is_new) return at->second;
    contract::RecordDiff all;
    for (std::int64_t n = 0; n < records; ++n)
        all[key(n)] = R"({"department":"CS","id":"S001","name":"John Doe"})";
    return at->second = at->second.with(all);
}

void rate(benchmark::State& bench) {
    bench.counters["rate"] =
        benchmark::Counter(static_cast<double>(bench.iterations()), benchmark::Counter::kIsRate);
}

void state_change(benchmark::State& bench) {
    const auto records = bench.range(0);
    const auto& state = state_of(records);
    std::int64_t n = 0;
    for (auto _ : bench) {
        n = (n + 7'919) % records;
        benchmark::DoNotOptimize(state.with({{key(n), std::to_string(n)}}).state_root());
    }
    rate(bench);
}

void state_change_hashes(benchmark::State& bench) {
    // The key, the text, the leaf, and an inner node for each level of a balanced tree.
    const auto hashes = 3 + std::bit_width(static_cast<std::uint64_t>(bench.range(0)));
    std::string data(65, '\x01');
    for (auto _ : bench)
        for (auto i = hashes; i > 0; --i) data.replace(1, 32, base::view(base::sha256(data)));
    rate(bench);
}

void trail_seeds(benchmark::State& bench) {
    const auto& state = state_of(bench.range(0));
    while (bench.KeepRunningBatch(bench.range(0))) {
        ledger::ValidationCache cache;
        ledger::Overlay changes{&state};
        ledger::BlockTrails{state, {1}, {}}.begin({}, {}, "", changes, cache);
    }
    rate(bench);
}

}  // namespace

BENCHMARK(state_change)->Unit(benchmark::kMicrosecond)->Arg(1'000)->Arg(100'000)->Arg(1'000'000);
BENCHMARK(state_change_hashes)
    ->Unit(benchmark::kMicrosecond)
    ->Arg(1'000)
    ->Arg(100'000)
    ->Arg(1'000'000);
BENCHMARK(trail_seeds)->Unit(benchmark::kMicrosecond)->Arg(1'000'000);
