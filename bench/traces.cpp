// SPDX-License-Identifier: Apache-2.0
// Searches for programs that the machine executes more slowly with traces than without, and prints
// the slowest.
//
// Anyone with the right role can register a function, and gas is charged by the instruction.  A
// program for which traces are expensive would therefore cost every node more time than the caller
// pays for.
//
// The search starts with random programs and with programs that each make one part of the work on
// traces expensive.  It then changes the slowest ones at random.
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <limits>
#include <random>
#include <string>
#include <string_view>
#include <vector>

#include "oisc/machine.hpp"

namespace {

using Cells = std::vector<std::int64_t>;

constexpr double kRatioMax = 3;            // the program fails if a ratio is higher
constexpr std::size_t kMemory = 65'536;    // cells, the limit for a function
constexpr std::int64_t kGas = 1'000'000;   // default limit for a transaction
constexpr std::int64_t kGasMin = 100'000;  // shorter runs cannot be measured
constexpr std::size_t kCandidates = 16;    // that are changed further

struct NoPorts {
    static oisc::PortAnswer in(std::int64_t, std::int64_t&, std::int64_t&) {
        return oisc::PortAnswer::ok;
    }
    static oisc::PortAnswer out(std::int64_t, std::int64_t, std::int64_t&) {
        return oisc::PortAnswer::ok;
    }
};

double cpu_seconds() {
    timespec now{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return static_cast<double>(now.tv_sec) + (static_cast<double>(now.tv_nsec) * 1e-9);
}

/// Returns the CPU time of one run in seconds, and in `gas` what it used.
double run_time(const Cells& image, const oisc::TraceOptions& options, std::int64_t& gas) {
    oisc::Memory<std::int64_t> memory{image, 0};
    memory.cells.resize(std::max(kMemory, image.size()));
    NoPorts ports;
    auto left = kGas;
    const auto start = cpu_seconds();
    oisc::run(memory, 0, left, ports, options);
    gas = kGas - left;
    return cpu_seconds() - start;
}

/// Returns the time with traces divided by the time without.  Other processes disturb single runs.
/// So both are measured in turn, and the shortest of `runs` runs counts.
double time_ratio(const Cells& image, int runs) {
    static constexpr oisc::TraceOptions kWithout{.warm_up =
                                                     std::numeric_limits<std::int64_t>::max() / 2};
    double with = 1e9, without = 1e9;
    for (int i = 0; i < runs; ++i) {
        std::int64_t gas = 0;
        without = std::min(without, run_time(image, kWithout, gas));
        if (gas < kGasMin) return 0;
        with = std::min(with, run_time(image, {}, gas));
    }
    return with / without;
}

/// Builds a program instruction by instruction.
struct Program {
    Cells cells;
    [[nodiscard]] std::int64_t at() const { return static_cast<std::int64_t>(cells.size()); }
    void op(std::int64_t a, std::int64_t b) { op(a, b, at() + 3); }
    void op(std::int64_t a, std::int64_t b, std::int64_t c) {
        cells.insert(cells.end(), {a, b, c});
    }
    std::int64_t& operator[](std::int64_t at) { return cells[static_cast<std::size_t>(at)]; }
};

class Search {
  public:
    explicit Search(std::uint64_t seed) : random_{seed} {}

    std::int64_t below(std::int64_t bound) {
        return static_cast<std::int64_t>(random_() % static_cast<std::uint64_t>(bound));
    }

    /// First makes the machine build traces that depend on many cells, then writes to these cells.
    Cells first_stores() {
        const auto pairs = 200 + below(1'400), stores = 8 + below(120), rounds = 20 + below(80);
        Program w{Cells(12)};
        constexpr std::int64_t Z = 3, m = 4, n = 5, b = 6, a = 7, z = 8, k = 9, l = 10, e = 11;
        w[m] = -1, w[n] = -520, w[b] = 521, w[a] = std::int64_t{1} << 40, w[k] = -17, w[l] = 18;
        const auto first = w.at();
        for (int i = 0; i < pairs; ++i) {
            w.op(m, n, w.at());
            w.op(b, n);
        }
        const auto jump = w.at();
        w.op(Z, Z, 0);
        const auto second = w.at();
        w[0] = Z, w[1] = Z, w[2] = second;
        for (int i = 0; i < rounds; ++i) {
            const auto start = w.at();
            for (int j = 0; j < stores; ++j) w.op(z, a, 0);
            w.op(m, k, start);
            w.op(l, k);
        }
        w[e] = second + 1 - w.at();
        w.op(Z, Z, first);
        const auto target = w.at();
        w[jump + 2] = target;
        w.op(z, second);
        w.op(m, target + 1);
        w.op(m, e, target);
        w.op(Z, Z, -1);
        return w.cells;
    }

    /// Loops that end as soon as the machine has built a trace for them.
    Cells short_loops() {
        Program w{Cells(12)};
        constexpr std::int64_t Z = 3, one = 4, count = 5, back = 6;
        const auto rounds = 14 + below(12), body = below(30), loops = 200 + below(600);
        w[one] = 1, w[count] = rounds, w[back] = -rounds;
        const auto begin = w.at();
        w[0] = Z, w[1] = Z, w[2] = begin;
        for (int i = 0; i < loops && w.at() < 60'000; ++i) {
            const auto top = w.at();
            for (int j = 0; j < body; ++j) w.op(7 + below(5), 7 + below(5));
            const auto end = w.at() + 6;
            w.op(one, count, end);
            w.op(Z, Z, top);
            w.op(back, count);
        }
        w.op(Z, Z, begin);
        return w.cells;
    }

    /// Branches that change their direction each time, so that a trace ends at the first one.
    Cells alternating_branches() {
        Program w{Cells(80)};
        constexpr std::int64_t Z = 3;
        const auto signs = 1 + below(40), branches = 1 + below(200);
        for (std::int64_t i = 0; i < 32; ++i) w[8 + i] = below(7) - 3;
        const auto begin = w.at();
        w[0] = Z, w[1] = Z, w[2] = begin;
        for (int i = 0; i < branches; ++i) {
            const auto skip = w.at() + (3 * (1 + below(3)));
            w.op(8 + below(32), 8 + below(signs), skip);
        }
        for (int i = 0; i < 3; ++i) w.op(Z, Z);
        w.op(Z, Z, begin);
        return w.cells;
    }

    /// Random instructions, mostly without jumps and with small numbers.
    Cells random_image() {
        const auto code = 3 * (2 + below(200)), size = code + 4 + below(60);
        const auto code_writes = below(2) == 0 ? 8 : 200;  // one in this many addresses is any cell
        const auto address = [&] {
            return below(code_writes) == 0 ? below(size) : code + below(size - code);
        };
        Cells cells(static_cast<std::size_t>(size));
        for (auto& cell : cells) cell = below(7) - 3;
        for (std::int64_t at = 0; at < code; at += 3) {
            const auto to = static_cast<std::size_t>(at);
            cells[to] = address();
            cells[to + 1] = below(4) == 0 ? cells[to] : address();
            cells[to + 2] = below(3) == 0 ? 3 * below(code / 3) : at + 3;
        }
        cells[static_cast<std::size_t>(code - 2)] = cells[static_cast<std::size_t>(code - 3)];
        cells[static_cast<std::size_t>(code - 1)] = 0;
        return cells;
    }

    /// Makes up to six random changes.
    Cells change(Cells cells) {
        const auto size = static_cast<std::int64_t>(cells.size());
        const auto random_cell = [&]() -> std::int64_t& {
            return cells[static_cast<std::size_t>(below(size))];
        };
        for (auto changes = 1 + below(6); changes > 0; --changes) {
            const auto kind = below(6);
            if (kind == 0) random_cell() = below(size);
            if (kind == 1) random_cell() += below(7) - 3;
            if (kind == 2) random_cell() = random_cell();
            if (kind == 3) random_cell() = 3 * below(size / 3);
            if (kind == 4) random_cell() = below(7) - 3;
            if (kind == 5) {  // copy a part of the program
                const auto length = std::min(size, 3 * (1 + below(20)));
                const auto from = below(size - length + 1), to = below(size - length + 1);
                const Cells part(cells.begin() + from, cells.begin() + from + length);
                std::ranges::copy(part, cells.begin() + to);
            }
        }
        return cells;
    }

  private:
    std::mt19937_64 random_;
};

struct Candidate {
    double ratio = 0;
    std::string family;
    Cells image;
};

/// Adds a candidate.  Keeps only the slowest ones, sorted.
void keep(std::vector<Candidate>& worst, Candidate candidate) {
    worst.push_back(std::move(candidate));
    std::ranges::stable_sort(worst, std::ranges::greater{}, &Candidate::ratio);
    if (worst.size() > kCandidates) worst.pop_back();
}

}  // namespace

/// Optional arguments: seconds to search, seed, file for the slowest program.  With --once in
/// place of the seconds, it measures one program of each family, and the exit code is 0.
int main(int count, char** arguments) {
    const bool is_once = count > 1 && std::string_view{arguments[1]} == "--once";
    const double seconds = count > 1 ? std::atof(arguments[1]) : 20;  // 0 for --once
    Search search{count > 2 ? std::strtoull(arguments[2], nullptr, 10) : 1};
    struct Family {
        const char* name;
        Cells (Search::*make)();
    };
    constexpr Family kFamilies[]{{"first stores", &Search::first_stores},
                                 {"short loops", &Search::short_loops},
                                 {"alternating branches", &Search::alternating_branches},
                                 {"random", &Search::random_image}};
    std::vector<Candidate> all;
    std::printf("time with traces / time without traces; the limit is %.0f\n", kRatioMax);
    int programs = 0;
    for (const auto& family : kFamilies) {
        std::vector<Candidate> worst;
        const auto until = cpu_seconds() + (seconds / static_cast<double>(std::size(kFamilies)));
        for (int i = 0; i == 0 || cpu_seconds() < until; ++i, ++programs) {
            const bool is_new = worst.size() < kCandidates || i % 4 == 0;
            auto image = is_new ? (search.*family.make)()
                                : search.change(worst[static_cast<std::size_t>(search.below(
                                                          static_cast<std::int64_t>(worst.size())))]
                                                    .image);
            const auto first = time_ratio(image, 1);
            if (worst.size() < kCandidates || first > worst.back().ratio) {
                const auto confirmed = time_ratio(image, 5);
                keep(worst, {confirmed, family.name, std::move(image)});
            }
        }
        for (auto& candidate : worst) candidate.ratio = time_ratio(candidate.image, 40);
        std::ranges::stable_sort(worst, std::ranges::greater{}, &Candidate::ratio);
        std::printf("%-18s %6.2f\n", family.name, worst.front().ratio);
        keep(all, std::move(worst.front()));
    }
    const auto& worst = all.front();
    std::printf("%d programs measured; slowest: %.2f (%s)%s\n", programs, worst.ratio,
                worst.family.c_str(), worst.ratio > kRatioMax ? ", above the limit" : "");
    if (count > 3) {
        std::FILE* const file = std::fopen(arguments[3], "w");
        for (const auto cell : worst.image) std::fprintf(file, "%ld ", cell);
        std::fclose(file);
    }
    return !is_once && worst.ratio > kRatioMax ? 1 : 0;
}
