// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstdint>
#include <span>
#include <vector>

namespace oisc {

/// Decides when traces are used.  Tests use lower values than programs.
struct TraceOptions {
    // Number of instructions before traces are used, plus one for every eight cells of memory,
    // because preparing the tables takes time in proportion to the memory.
    std::int64_t warm_up = 4'096;
    std::uint8_t hot_visits = 16;  // visits before a trace is built; at most 254
    // Cost of adding one instruction to a trace, in executed instructions.
    std::int64_t build_cost = 100;
    // Number of instructions after which it is checked whether traces save time.
    std::int64_t window = 32'768;
};

/// What an operation of a trace does.  `M[x]` is the cell at the address that the word x contains.
enum class Opcode : std::uint8_t {
    set,                 // *b = k
    add_constant,        // *b += k
    copy,                // *b = k + *a
    negate,              // *b = k - *a
    add,                 // *b += k + *a
    subtract,            // *b += k - *a
    sum,                 // *b = k + *a + *a2
    difference,          // *b = k + *a - *a2
    negated_sum,         // *b = k - *a - *a2
    load,                // *b = k, then *b -= M[*a]
    sub_load,            // *b -= M[*a]
    sub_store,           // M[*b] -= *a
    sub_load_store,      // M[*b] -= M[*a]
    add_constants,       // *b2 += k2, then *b += k
    add_then_sub_store,  // *b += k - *a2, then M[*b] -= *a
    check,               // nothing but the condition below
    exit,                // leaves the trace
    interpret,           // leaves the trace; the interpreter executes the instruction at pc
};

/// When the trace is left after an operation.  The condition applies to the value that the
/// operation has stored, or to *b for `check`.
enum class ExitIf : std::uint8_t {
    never,
    le,        // <= 0: go on at `to`
    gt,        // > 0: go on at `to`
    indirect,  // <= 0 (for `exit` always): go on at the address in *a
};

constexpr int kind_of(Opcode opcode, ExitIf exit_if = ExitIf::never) {
    return (static_cast<int>(opcode) * 4) + static_cast<int>(exit_if);
}

/// One operation of a trace.  `Opcode` and `ExitIf` define the meaning of its members.
template <class Word>
struct Operation {
    std::uint8_t kind = 0;       // an opcode and a condition, see `kind_of`
    std::int16_t remaining = 0;  // instructions of the trace after this operation
    Word k = 0;
    Word* b = nullptr;
    const Word* a = nullptr;
    const Word* a2 = nullptr;
    Word* b2 = nullptr;
    Word k2 = 0;
    std::int64_t pc = 0;
    std::int64_t to = 0;
};

/// The operations that replace the instructions from `start` on.
template <class Word>
struct Trace {
    std::int64_t start = 0;
    std::int64_t steps = 0;  // number of instructions that it replaces
    std::vector<Operation<Word>> ops;
};

// Marks of a cell.
inline constexpr std::uint8_t kWritten = 1;  // the cell was changed, so it is not a constant
inline constexpr std::uint8_t kAssumed = 2;  // a trace depends on the value of the cell
inline constexpr std::uint8_t kTracked = 4;  // a trace has stored a constant here and uses it
// The two highest bits are a counter of a branch at this cell.  It goes up if the branch is taken
// and down if not.
inline constexpr std::uint8_t kBranchTaken = 64;
inline constexpr std::uint8_t kMostlyTaken = 128;
inline constexpr std::uint8_t kBranchTakenMax = 192;

/// The memory of the machine with what is known about its cells.
template <class Word, class Address>
struct TracedMemory {
    std::span<Word> cells;
    std::int64_t code = 0;   // cells [0, code) are never written
    std::int64_t limit = 0;  // operands from this address on are not cells
    std::vector<std::uint8_t> marks;
    std::array<Word, 8> temporaries{};  // used when cells swap their values

    [[nodiscard]] std::int64_t size() const { return static_cast<std::int64_t>(cells.size()); }
    [[nodiscard]] Word& cell(std::int64_t at) const { return cells[static_cast<std::size_t>(at)]; }
    std::uint8_t& mark(std::int64_t at) { return marks[static_cast<std::size_t>(at)]; }
    [[nodiscard]] std::uint8_t mark(std::int64_t at) const {
        return marks[static_cast<std::size_t>(at)];
    }
    [[nodiscard]] std::int64_t operand(std::int64_t at) const { return address(cell(at)); }
    static std::int64_t address(Word word) {
        return static_cast<std::int64_t>(static_cast<Address>(word));
    }
    [[nodiscard]] bool readable(std::int64_t at) const { return at >= 0 && at < limit; }
    [[nodiscard]] bool writable(std::int64_t at) const { return at >= code && at < limit; }
    [[nodiscard]] bool is_code(std::int64_t at) const { return at >= 0 && at <= size() - 3; }
};

}  // namespace oisc
