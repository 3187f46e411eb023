// SPDX-License-Identifier: Apache-2.0
// Compares the machine with traces and the plain interpreter.  The programs are random; they have
// loops, modify themselves and use ports.  The gas can end anywhere.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <limits>
#include <random>

#include "tests/oisc/plain_interpreter.hpp"

namespace oisc {

namespace {

/// Port -1 counts, -2 costs gas, -3 jumps, -4 changes a cell, and -5 refuses.
template <class Word>
struct Ports {
    Memory<Word>* memory = nullptr;
    std::int64_t sum = 0;

    static PortAnswer charge(std::int64_t& gas) {
        if (gas < 7) return PortAnswer::out_of_gas;
        gas -= 7;
        return PortAnswer::ok;
    }
    PortAnswer in(std::int64_t port, Word& value, std::int64_t& gas) {
        value = static_cast<Word>(++sum % 5 - 2);
        if (port == -2) return charge(gas);
        return port < -4 ? PortAnswer::trapped : PortAnswer::ok;
    }
    PortAnswer out(std::int64_t port, Word value, std::int64_t& gas) {
        sum = (sum * 31 + value) % 1'000'003;
        if (port == -2) return charge(gas);
        if (port == -3) return PortAnswer::jump;
        if (port == -5) return PortAnswer::refused;
        if (port < -5) return PortAnswer::trapped;
        const auto data_cells = static_cast<std::int64_t>(memory->cells.size()) - memory->code;
        if (port == -4 && data_cells > 0)
            memory->store(memory->code + (std::abs(sum) % data_cells), static_cast<Word>(value));
        return PortAnswer::ok;
    }
};

class ProgramGenerator {
  public:
    explicit ProgramGenerator(std::uint64_t seed) : random_{seed} {}

    std::int64_t below(std::int64_t bound) {
        return static_cast<std::int64_t>(random_() % static_cast<std::uint64_t>(bound));
    }
    /// Returns a random program.  Most of its instructions do not branch, and use small numbers and
    /// nearby addresses.
    template <class Word>
    std::vector<Word> program() {
        const auto size = 12 + below(below(16) == 0 ? 900 : 90);
        code_ = 3 * (1 + below(size / 3 - 1));
        std::vector<std::int64_t> cells(static_cast<std::size_t>(size));
        for (auto& cell : cells) cell = below(8) == 0 ? below(size) : below(7) - 3;
        // Some programs change any cell, others mostly data.
        const auto anywhere = below(3) == 0 ? 4 : below(2) == 0 ? 40 : 400;
        const auto ports = below(2) == 0 ? 10 : 200;
        const auto address = [&] {
            if (below(ports) == 0) return -1 - below(6);
            if (below(anywhere) == 0) return below(size + 2);
            return size > code_ ? code_ + below(size - code_) : below(size);
        };
        for (std::int64_t at = 0; at + 3 <= code_;) {
            const auto write = [&](std::int64_t a, std::int64_t b, bool branches) {
                if (at + 3 > code_) return;
                cells[static_cast<std::size_t>(at)] = a;
                cells[static_cast<std::size_t>(at + 1)] = b;
                cells[static_cast<std::size_t>(at + 2)] = !branches        ? at + 3
                                                          : below(30) == 0 ? below(size + 2) - 1
                                                                           : 3 * below(code_ / 3);
                at += 3;
            };
            const auto kind = below(8);
            const auto x = address(), y = address(), z = address();
            if (kind == 0) write(x, x, below(2) == 0);
            if (kind > 2) write(x, y, below(3) == 0);
            if (kind == 1 || kind == 2) {
                if (kind == 1) write(y, y, false);
                write(x, z, false);
                write(z, y, false);
                write(z, z, below(3) == 0);
            }
        }
        std::vector<Word> words;
        for (const auto cell : cells)
            words.push_back(
                static_cast<Word>(below(200) == 0 ? static_cast<std::int64_t>(random_()) : cell));
        return words;
    }
    [[nodiscard]] std::int64_t code() const { return code_; }

  private:
    std::mt19937_64 random_;
    std::int64_t code_ = 0;
};

struct Totals {
    std::int64_t steps = 0;
    std::array<std::int64_t, 4> halts{};
};

/// Moves a program so that its code ends at the largest 16-bit address.
std::vector<std::int16_t> at_the_end(const std::vector<std::int16_t>& program, std::int64_t base) {
    std::vector<std::int16_t> cells(65'536);
    std::ranges::transform(program, cells.begin() + base, [&](std::int16_t cell) {
        const bool address = cell > 2 && cell < std::ssize(program) + 2;
        return static_cast<std::int16_t>(address ? cell + base : cell);
    });
    return cells;
}

template <Dialect dialect, class Word>
void compare(std::uint64_t seed, Totals& totals, bool at_end = false) {
    ProgramGenerator generator{seed};
    Memory<Word> memory{generator.program<Word>(), 0};
    const auto base = at_end ? 32'768 - generator.code() + generator.below(3) : 0;
    if constexpr (sizeof(Word) == 2)
        if (at_end) memory.cells = at_the_end(memory.cells, base);
    if (generator.below(3) == 0) memory.code = base + generator.below(generator.code() + 1);
    auto plain_memory = memory;
    Ports<Word> ports{&memory}, plain_ports{&plain_memory};
    const auto gas_limit = generator.below(4) == 0 ? generator.below(60) : generator.below(3'000);
    const auto entry = generator.below(3) == 0 ? generator.below(generator.code()) : 0;
    const auto start = base + entry;
    const TraceOptions options{-std::int64_t{1} << 20,
                               static_cast<std::uint8_t>(1 + generator.below(4)),
                               generator.below(4) == 0 ? 1 : 0, 1 + generator.below(2'000)};
    std::int64_t gas = gas_limit, plain_gas = gas_limit;
    const auto end = run<dialect>(memory, start, gas, ports, options);
    const auto expected = run_plain<dialect>(plain_memory, start, plain_gas, plain_ports);
    totals.steps += gas_limit - gas;
    ++totals.halts[static_cast<std::size_t>(end.halt)];
    const bool same = end.halt == expected.halt && end.pc == expected.pc &&
                      end.where == expected.where && gas == plain_gas &&
                      memory.cells == plain_memory.cells && ports.sum == plain_ports.sum;
    ASSERT_TRUE(same) << "seed " << seed << ", " << sizeof(Word) * 8 << " bits, dialect "
                      << static_cast<int>(dialect) << ": halt " << static_cast<int>(end.halt) << '/'
                      << static_cast<int>(expected.halt) << " pc " << end.pc << '/' << expected.pc
                      << " where " << end.where << '/' << expected.where << " gas " << gas << '/'
                      << plain_gas << " of " << gas_limit << " ports " << ports.sum << '/'
                      << plain_ports.sum;
}

constexpr std::uint64_t kPrograms = 12'000;  // in each width and dialect

template <Dialect dialect>
void compare_all() {
    Totals totals;
    for (std::uint64_t seed = 1; seed <= kPrograms && !testing::Test::HasFatalFailure(); ++seed) {
        compare<dialect, std::int16_t>(seed, totals);
        compare<dialect, std::int32_t>(seed, totals);
        compare<dialect, std::int64_t>(seed, totals);
        if (seed % 16 == 0) compare<dialect, std::int16_t>(seed, totals, true);
    }
    EXPECT_GT(totals.steps, 8'000'000);
    for (const auto seen : totals.halts) EXPECT_GT(seen, 100);
}

}  // namespace

TEST(Traces, agree_with_the_plain_interpreter_for_contracts) { compare_all<Dialect::contract>(); }
TEST(Traces, agree_with_the_plain_interpreter_in_esolang) { compare_all<Dialect::esolang>(); }
TEST(Traces, agree_with_the_plain_interpreter_in_howerj) { compare_all<Dialect::howerj>(); }

}  // namespace oisc
