// SPDX-License-Identifier: Apache-2.0
// The contract machine has a single instruction.  It consists of three cells at pc, which are
// loaded into the registers A, B and C:
//
//     mem[B] -= mem[A];  if mem[B] <= 0 goto C, else pc += 3
//
// All other operations are sequences of this subtraction.  If the cell Z contains 0, `Z Z L` jumps
// to L, and `x Z; Z y; Z Z` adds x to y.
//
// Negative addresses are ports.  Through them, a program reads records, emits events and so on.  If
// A is a port, its value is *added* to mem[B].  If B is a port, it *receives* mem[A], and the
// machine does not branch.  So reading a port takes two instructions (clear, add), and writing to
// it takes one.
//
// The operands of an instruction are fixed addresses.  Without ports, a program would have to
// change its own code to follow a pointer or to return from a function.  Instead, one port accesses
// the cell at a computed address, and another one answers `jump`: the machine then continues at the
// address that the port received.
//
// Section 7 of docs/SPEC.md defines the machine exactly.  The numbers in this file are its rules.
#pragma once
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

#include "oisc/traces.hpp"

namespace oisc {

/// The variants of the machine.  Contracts use `contract`, which has many ports.  The others run
/// published programs, which have a terminal at port -1 and end if pc becomes negative.
///   esolang: otherwise like contracts; input is added and can branch
///   howerj:  addresses are unsigned, pc is a word; input replaces the cell and does not branch
enum class Dialect { contract, esolang, howerj };

enum class Halt { done, refused, out_of_gas, trapped };

/// The answer of a port.  Only `out` may answer `jump`: the machine continues at the received word.
enum class PortAnswer { ok, jump, refused, out_of_gas, trapped };

struct RunResult {
    Halt halt = Halt::done;
    std::int64_t pc = 0;     // address of the instruction that ended the run
    std::int64_t where = 0;  // if trapped, the address or port that caused it
};

/// The memory of the machine.  A port may change at most one cell each time, and only with `store`.
template <class Word>
struct Memory {
    std::vector<Word> cells;
    std::int64_t code = 0;          // cells [0, code) are read-only
    std::int64_t last_stored = -1;  // cell that a port has just changed, or -1

    void store(std::int64_t at, Word value) {
        cells[static_cast<std::size_t>(at)] = value;
        last_stored = at;
    }
};

constexpr Halt halt_of(PortAnswer answer) {
    if (answer == PortAnswer::refused) return Halt::refused;
    return answer == PortAnswer::out_of_gas ? Halt::out_of_gas : Halt::trapped;
}

/// Returns how a run ends that branches from `pc` to an address without an instruction (7.9, 7.12).
template <Dialect dialect>
constexpr RunResult halt_after_branch(std::int64_t pc, std::int64_t to) {
    if (dialect == Dialect::contract ? to == -1 : to < 0) return {Halt::done, pc, 0};
    return {Halt::trapped, pc, to};
}

template <Dialect dialect, class Word>
constexpr std::int64_t address_of(Word operand) {
    if constexpr (dialect == Dialect::howerj) {
        if (operand != -1) return static_cast<std::int64_t>(std::make_unsigned_t<Word>(operand));
    }
    return operand;
}

/// Used in place of `Traces` while the machine runs without traces.
struct NoTraces {
    static constexpr bool enabled = false;
};

/// Executes instructions one by one, as SPEC 7 defines them.  Returns the result when the run ends.
/// Returns nullopt when the gas for instructions has been used down to `floor`.  Gas that ports
/// charge does not count for this limit.
template <Dialect dialect, class Word, class Ports, class AnyTraces>
std::optional<RunResult> interpret(Memory<Word>& memory, std::int64_t& pc, std::int64_t& gas,
                                   std::int64_t floor, Ports& ports, AnyTraces& traces) {
    using Bits = std::make_unsigned_t<Word>;
    constexpr bool input_replaces = dialect == Dialect::howerj;
    const auto gas_at_start = gas;
    auto& cells = memory.cells;
    const auto size = static_cast<std::int64_t>(cells.size());
    const auto cell = [&](std::int64_t address) -> Word& {
        return cells[static_cast<std::size_t>(address)];
    };
    // Not `at + 2 < size`, because a C cell can contain the largest word, and the sum would
    // overflow.
    const auto is_code = [&](std::int64_t at) { return at >= 0 && at <= size - 3; };
    const auto on_store = [&]([[maybe_unused]] std::int64_t at) {
        if constexpr (AnyTraces::enabled) traces.on_store(at);
    };
    std::int64_t gas_before_port = gas;
    const auto after_port = [&](PortAnswer answer) {
        floor = std::max(floor - std::exchange(gas_before_port, gas) + gas, std::int64_t{0});
        if (AnyTraces::enabled && memory.last_stored >= 0)
            on_store(std::exchange(memory.last_stored, -1));
        return answer;
    };
    [[maybe_unused]] bool may_start_trace = true;  // after a branch or a port
    while (true) {
        if (!is_code(pc)) return RunResult{Halt::trapped, pc, pc};  // 7.1
        if constexpr (AnyTraces::enabled) {
            if (traces.has_trace(pc)) {
                auto gas_for_traces = gas - floor;
                const auto exit = traces.run(pc, gas_for_traces);
                gas = floor + gas_for_traces;
                if (!is_code(exit.to)) return halt_after_branch<dialect>(exit.from, exit.to);
                pc = exit.to;
                may_start_trace = true;
            }
            if (may_start_trace && !traces.has_trace(pc))
                traces.count_visit(pc, gas_at_start - gas);
        }
        if (gas <= floor) {  // 7.2
            if (gas < 1) return RunResult{Halt::out_of_gas, pc, 0};
            return std::nullopt;
        }
        gas_before_port = --gas;
        const auto a = address_of<dialect>(cell(pc));  // 7.3
        const auto b = address_of<dialect>(cell(pc + 1));
        std::int64_t next = cell(pc + 2);
        Word value{};
        if (a >= 0) {  // 7.4
            if (a >= size) return RunResult{Halt::trapped, pc, a};
            value = cell(a);
        } else if (const auto answer = after_port(ports.in(a, value, gas));
                   answer != PortAnswer::ok) {
            return RunResult{halt_of(answer), pc, a};  // 7.5
        }
        bool taken = false;
        if (input_replaces && a < 0) {  // 7.15
            if (b >= size || (b < memory.code && b != -1)) return RunResult{Halt::trapped, pc, b};
            if (b >= 0) {
                cell(b) = value;
                on_store(b);
            }
        } else if (b < 0) {  // 7.6
            const auto answer = after_port(ports.out(b, value, gas));
            taken = answer == PortAnswer::jump;
            if (!taken && answer != PortAnswer::ok) return RunResult{halt_of(answer), pc, b};
            next = value;
        } else {  // 7.7
            if (b >= size || b < memory.code) return RunResult{Halt::trapped, pc, b};
            const auto before = static_cast<Bits>(cell(b));
            const auto operand = static_cast<Bits>(value);
            cell(b) =
                static_cast<Word>(static_cast<Bits>(a < 0 ? before + operand : before - operand));
            taken = cell(b) <= 0;  // 7.8
            on_store(b);
        }
        if constexpr (AnyTraces::enabled) {
            traces.count_branch(pc, taken);
            may_start_trace = (taken && next != pc + 3) || a < 0 || b < 0;
        }
        if (!taken) {
            next = pc + 3;                                       // 7.10
            if (input_replaces) next = static_cast<Word>(next);  // 7.16
            if (!input_replaces || next >= 0) {
                pc = next;
                continue;
            }
        }
        if (!is_code(next)) return halt_after_branch<dialect>(pc, next);
        pc = next;
    }
}

/// Runs a program from `entry` until it ends.  Subtracts what it has used from `gas`.  `Ports` must
/// have `PortAnswer in(std::int64_t port, Word& value, std::int64_t& gas)` and `PortAnswer
/// out(std::int64_t port, Word value, std::int64_t& gas)`.  Both subtract their price from `gas`
/// before they do anything else.
template <Dialect dialect = Dialect::contract, class Word, class Ports>
RunResult run(Memory<Word>& memory, std::int64_t entry, std::int64_t& gas, Ports& ports,
              const TraceOptions& options = {}) {
    using Address = std::conditional_t<dialect == Dialect::howerj && sizeof(Word) < 8,
                                       std::make_unsigned_t<Word>, Word>;
    auto warm_up = std::max(options.warm_up + static_cast<std::int64_t>(memory.cells.size() / 8),
                            std::int64_t{0});
    const auto gas_at_start = gas;
    auto pc = entry;
    std::optional<Traces<Word, Address>> traces;
    while (true) {
        NoTraces no_traces;
        const auto floor = gas > warm_up ? gas - warm_up : 0;
        if (const auto end = interpret<dialect>(memory, pc, gas, floor, ports, no_traces))
            return *end;
        if (!traces)
            traces.emplace(memory.cells, memory.code, options);
        else
            traces->reset();
        for (bool worthwhile = true; worthwhile;) {
            const auto before = gas;
            const auto until = gas > options.window ? gas - options.window : 0;
            if (const auto end = interpret<dialect>(memory, pc, gas, until, ports, *traces))
                return *end;
            worthwhile = traces->end_window(before - gas);
        }
        // Traces cost more than they save for this program.  It continues without them for at least
        // as many instructions as it has executed so far, so traces are tried only a few times.
        warm_up = gas_at_start - gas;
    }
}

}  // namespace oisc
