// SPDX-License-Identifier: Apache-2.0
// An interpreter needs seven to eleven cycles of the processor for one subtraction, because it must
// load three words to know which cells it needs.  But programs have loops, and the effect of a
// sequence such as `a Z; Z b; Z Z` can be computed in advance: b += a.
//
// So if a program often reaches an address, a trace is built there.  It replaces up to 64
// instructions along the path that the program usually takes.  TraceBuilder follows this path and
// computes symbolically:
//   - The new value of each changed cell is a sum of at most two cells and a constant.
//   - Cells that were never changed are constants, and so are the operands in them.
//   - Jumps disappear.  Z is zero before and after, so it is neither read nor written.
// What remains are a few operations on fixed cells.  If the program leaves the usual path at a
// branch, it leaves the trace.
//
// Traces change only the speed.  Memory, gas and the order of port calls stay the same:
//   - A trace assumes that some cells keep their values: its own instructions and constants.  These
//     cells are marked.  A store to a marked cell removes the traces that depend on it.  After that
//     the cell no longer counts as a constant, so this happens only once per cell.  If the address
//     of a store is known only when the trace runs, the operation first checks the mark.
//   - Operands in changed cells are read when their instruction is due, after all earlier stores.
//     So traces also work for programs that modify their own code.
//   - The gas for the whole trace is subtracted when it is entered.  An early exit gives the rest
//     back.  If there is not enough gas for the whole trace, the interpreter executes the
//     instructions one by one.  It also executes everything unusual: ports, traps, instructions
//     that change themselves, and stores to marked cells.  A trace ends before such an instruction.
//
// An attacker pays for executed instructions, but not for the work on traces.  His program could
// modify itself, leave each trace at once, or execute new code all the time.  So this work is
// measured and compared with the number of executed instructions:
//   - A store to a cell takes constant time for each trace that depends on the cell.
//   - A trace is built only while building has cost at most half of what was executed.
//   - After each window of instructions, the cost of all work is estimated, including the cost of
//     entering traces.  If it is too high, the machine continues without traces for as many
//     instructions as it has executed so far (machine.hpp).
// No program takes more than three times as long as without traces.  bench/traces.cpp searches for
// one that does.  Calls with only a few thousand instructions never use traces.
#include "oisc/traces.hpp"

#include <algorithm>

#include "oisc/trace_builder.hpp"

namespace oisc {

template <class Word, class Address>
Traces<Word, Address>::Traces(std::span<Word> cells, std::int64_t code, const TraceOptions& options)
    : options_{options},
      memory_{cells,
              code,
              static_cast<std::int64_t>(cells.size()),
              std::vector<std::uint8_t>(cells.size()),
              {}},
      visits_(cells.size()),
      trace_at_(cells.size()),
      dependents_{cells.size()} {
    // If addresses are unsigned, the largest word still means -1, which is a port.
    if constexpr (std::is_unsigned_v<Address> && sizeof(Address) < 8)
        memory_.limit = std::min<std::int64_t>(memory_.limit, std::numeric_limits<Address>::max());
}

template <class Word, class Address>
void Traces<Word, Address>::build(std::int64_t pc) {
    if (traces_.size() == kTracesMax) clear();
    for (int attempt = 0; attempt < 8; ++attempt) {
        TraceBuilder<Word, Address> builder{memory_};
        const bool built = builder.build(pc, kStepsMax);
        work_.build_cost += options_.build_cost * (kBuildOverhead + builder.steps());
        for (const auto cell : builder.stores()) on_store(cell);
        if (!built) continue;
        if (builder.trace().steps < 2) break;
        const auto number = static_cast<std::uint16_t>(traces_.size());
        for (const auto cell : builder.assumed()) dependents_.add(cell, number);
        builder.trace().ops.shrink_to_fit();
        traces_.push_back(std::move(builder.trace()));
        trace_at_[index(pc)] = static_cast<std::uint16_t>(number + 1);
        return;
    }
    visits_[index(pc)] = kNeverBuild;
}

template <class Word, class Address>
void Traces<Word, Address>::evict(std::int64_t address) {
    memory_.mark(address) &= static_cast<std::uint8_t>(~kAssumed);
    work_.eviction_steps += dependents_.remove(address, [&](std::uint16_t number) {
        const auto start = index(traces_[number].start);
        if (trace_at_[start] != number + 1) return;  // removed before
        traces_[number].ops = {};
        trace_at_[start] = 0;
        visits_[start] = 0;
    });
}

/// Estimates the time of all work.  The unit is half of the time that the interpreter needs for one
/// instruction without traces.  The weights were measured with bench/traces.cpp and rounded up.
template <class Word, class Address>
bool Traces<Word, Address>::end_window(std::int64_t executed) {
    executed_ += executed;
    const auto outside = executed_ - work_.traced_instructions;
    const auto cost = (kCostOutside * outside) + (kCostInside * work_.traced_instructions) +
                      (kCostPerEntry * work_.traces_entered) + (2 * work_.build_cost);
    return cost <= kCostMax * executed_;
}

template <class Word, class Address>
void Traces<Word, Address>::reset() {
    clear();
    executed_ = 0;
    work_ = {};
}

template <class Word, class Address>
void Traces<Word, Address>::clear() {
    traces_.clear();
    dependents_.clear();
    std::ranges::fill(trace_at_, std::uint16_t{0});
    std::ranges::fill(visits_, std::uint8_t{0});
    for (auto& mark : memory_.marks) mark &= static_cast<std::uint8_t>(~kAssumed);
}

template <class Word, class Address>
bool Traces<Word, Address>::resolve(const Word* operand, std::int64_t& address) const {
    address = memory_.address(*operand);
    return static_cast<std::uint64_t>(address) < static_cast<std::uint64_t>(memory_.limit);
}

/// Executes an operation whose cells are fixed.  Returns the stored value.
template <class Word, class Address>
template <Opcode opcode>
[[gnu::always_inline]] inline Word Traces<Word, Address>::execute(const Operation<Word>& op) const {
    using Bits = std::make_unsigned_t<Word>;
    const auto bits = [](Word word) { return static_cast<std::uint64_t>(static_cast<Bits>(word)); };
    auto sum = bits(op.k);
    if constexpr (opcode == Opcode::add_constants)
        *op.b2 = static_cast<Word>(bits(*op.b2) + bits(op.k2));
    if constexpr (opcode == Opcode::add_constant || opcode == Opcode::add_constants)
        sum += bits(*op.b);
    if constexpr (opcode == Opcode::copy) sum += bits(*op.a);
    if constexpr (opcode == Opcode::negate) sum -= bits(*op.a);
    if constexpr (opcode == Opcode::add) sum += bits(*op.b) + bits(*op.a);
    if constexpr (opcode == Opcode::subtract) sum += bits(*op.b) - bits(*op.a);
    if constexpr (opcode == Opcode::sum) sum += bits(*op.a) + bits(*op.a2);
    if constexpr (opcode == Opcode::difference) sum += bits(*op.a) - bits(*op.a2);
    if constexpr (opcode == Opcode::negated_sum) sum -= bits(*op.a) + bits(*op.a2);
    return *op.b = static_cast<Word>(sum);
}

/// Executes an operation that reads or writes a cell through a pointer.  Returns false without
/// executing the instruction if the interpreter must do it.
template <class Word, class Address>
template <Opcode opcode>
[[gnu::always_inline]] inline bool Traces<Word, Address>::execute_indirect(
    const Operation<Word>& op, Word& result) const {
    using Bits = std::make_unsigned_t<Word>;
    const Word* a = op.a;
    Word* b = op.b;
    std::int64_t address = 0;
    // These stores belong to earlier instructions, so they are done even if this instruction is
    // left to the interpreter.
    if constexpr (opcode == Opcode::load) *b = op.k;
    if constexpr (opcode == Opcode::add_then_sub_store)
        *b = static_cast<Word>(static_cast<Bits>(*b) + static_cast<Bits>(op.k) -
                               static_cast<Bits>(*op.a2));
    if constexpr (opcode != Opcode::sub_store && opcode != Opcode::add_then_sub_store) {
        if (!resolve(op.a, address)) return false;
        a = &memory_.cell(address);
    }
    if constexpr (opcode == Opcode::sub_store || opcode == Opcode::sub_load_store ||
                  opcode == Opcode::add_then_sub_store) {
        if (!resolve(op.b, address) || address < memory_.code) return false;
        if ((memory_.mark(address) & (kAssumed | kTracked)) != 0) return false;
        b = &memory_.cell(address);
    }
    *b = static_cast<Word>(static_cast<Bits>(static_cast<Bits>(*b) - static_cast<Bits>(*a)));
    result = *b;
    return true;
}

// Each operation has its own jump to the next one, so that the processor can predict each jump
// separately.  This needs labels as values, an extension of g++ and clang++, so -Wpedantic is off
// for these lines.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wpedantic"
#define JOT_LABELS(opcode) &&opcode##_never, &&opcode##_le, &&opcode##_gt, &&exit_trace
#define JOT_NEXT                     \
    do {                             \
        goto* kLabels[(++op)->kind]; \
    } while (false)
#define JOT_OPERATION(opcode)                                      \
    opcode##_never : execute<Opcode::opcode>(*op);                 \
    JOT_NEXT;                                                      \
    opcode##_le : if (execute<Opcode::opcode>(*op) > 0) JOT_NEXT;  \
    goto exit_trace;                                               \
    opcode##_gt : if (execute<Opcode::opcode>(*op) <= 0) JOT_NEXT; \
    from = op->to;                                                 \
    goto exit_trace;
#define JOT_INDIRECT_OPERATION(opcode)                                                      \
    opcode##_never : if (!execute_indirect<Opcode::opcode>(*op, result)) goto not_executed; \
    JOT_NEXT;                                                                               \
    opcode##_le : if (!execute_indirect<Opcode::opcode>(*op, result)) goto not_executed;    \
    if (result > 0) JOT_NEXT;                                                               \
    goto exit_trace;                                                                        \
    opcode##_gt : if (!execute_indirect<Opcode::opcode>(*op, result)) goto not_executed;    \
    if (result <= 0) JOT_NEXT;                                                              \
    from = op->to;                                                                          \
    goto exit_trace;

template <class Word, class Address>
TraceExit Traces<Word, Address>::run(std::int64_t pc, std::int64_t& gas) {
    // In the order of Opcode, with one entry for each value of ExitIf.
    static const void* const kLabels[] = {JOT_LABELS(set),
                                          JOT_LABELS(add_constant),
                                          JOT_LABELS(copy),
                                          JOT_LABELS(negate),
                                          JOT_LABELS(add),
                                          JOT_LABELS(subtract),
                                          JOT_LABELS(sum),
                                          JOT_LABELS(difference),
                                          JOT_LABELS(negated_sum),
                                          JOT_LABELS(load),
                                          JOT_LABELS(sub_load),
                                          JOT_LABELS(sub_store),
                                          JOT_LABELS(sub_load_store),
                                          JOT_LABELS(add_constants),
                                          JOT_LABELS(add_then_sub_store),
                                          &&exit_trace,
                                          &&check_le,
                                          &&check_gt,
                                          &&check_indirect,
                                          &&exit_trace,
                                          &&exit_trace,
                                          &&exit_trace,
                                          &&exit_indirect,
                                          &&interpret};
    Word result{};
    TraceExit end{pc, pc};
    std::int64_t gas_left = gas, entered = 0, from = -1;
    const Operation<Word>* op = nullptr;
    const Trace<Word>* trace = &traces_[trace_at_[index(pc)] - 1U];
enter:
    ++entered;
    if (gas_left < trace->steps) goto done;
    gas_left -= trace->steps;
    op = trace->ops.data();
    from = -1;
    goto* kLabels[op->kind];

    JOT_OPERATION(set)
    JOT_OPERATION(add_constant)
    JOT_OPERATION(copy)
    JOT_OPERATION(negate)
    JOT_OPERATION(add)
    JOT_OPERATION(subtract)
    JOT_OPERATION(sum)
    JOT_OPERATION(difference)
    JOT_OPERATION(negated_sum)
    JOT_INDIRECT_OPERATION(load)
    JOT_INDIRECT_OPERATION(sub_load)
    JOT_INDIRECT_OPERATION(sub_store)
    JOT_INDIRECT_OPERATION(sub_load_store)
    JOT_OPERATION(add_constants)
    JOT_INDIRECT_OPERATION(add_then_sub_store)
check_le:
    if (*op->b > 0) JOT_NEXT;
    goto exit_trace;
check_gt:
    if (*op->b <= 0) JOT_NEXT;
    from = op->to;
    goto exit_trace;
check_indirect:
    if (*op->b > 0) JOT_NEXT;
exit_indirect:
    end.to = *op->a;
    goto continue_at;
exit_trace:
    end.to = op->to;
continue_at:
    end.from = from < 0 ? op->pc : from;
    gas_left += op->remaining;
    if (memory_.is_code(end.to) && has_trace(end.to)) {
        trace = &traces_[trace_at_[index(end.to)] - 1U];
        end.from = end.to;
        goto enter;
    }
done:
    add_work(entered, gas - gas_left);
    gas = gas_left;
    return end;
not_executed:
    ++gas_left;
interpret:
    gas_left += op->remaining;
    end = {op->pc, op->pc};
    goto done;
}

#undef JOT_LABELS
#undef JOT_NEXT
#undef JOT_OPERATION
#undef JOT_INDIRECT_OPERATION
#pragma GCC diagnostic pop

template class Traces<std::int16_t, std::int16_t>;
template class Traces<std::int16_t, std::uint16_t>;
template class Traces<std::int32_t, std::int32_t>;
template class Traces<std::int32_t, std::uint32_t>;
template class Traces<std::int64_t, std::int64_t>;

}  // namespace oisc
