// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <span>
#include <vector>

#include "oisc/dependents.hpp"
#include "oisc/trace.hpp"

namespace oisc {

/// How traces were left: the program continues at `to`, where there is no trace.  `from` is the
/// instruction that branched there.
struct TraceExit {
    std::int64_t from = 0;
    std::int64_t to = 0;
};

/// Speeds up the instructions that a program executes often, without any other effect.  traces.cpp
/// explains how.  The interpreter reports each instruction that it executes itself, and each cell
/// that changes.  `Address` is the type of a word as an address: `Word`, or the unsigned type of
/// the same size.
template <class Word, class Address>
class Traces {
  public:
    static constexpr bool enabled = true;

    /// Takes time in proportion to the number of cells.  Requires: the cells are not moved in
    /// memory.
    Traces(std::span<Word> cells, std::int64_t code, const TraceOptions& options);
    Traces(const Traces&) = delete;
    Traces& operator=(const Traces&) = delete;

    [[nodiscard]] bool has_trace(std::int64_t pc) const { return trace_at_[index(pc)] != 0; }
    /// Executes the trace at `pc`, and others that follow.  It may execute nothing, so the
    /// interpreter must execute one instruction afterwards.  Requires: has_trace(pc).
    TraceExit run(std::int64_t pc, std::int64_t& gas);

    /// Called before the interpreter executes the instruction at `pc` after a branch.  `executed`
    /// is the number of instructions in this window.  Builds a trace if the address was visited
    /// often.
    void count_visit(std::int64_t pc, std::int64_t executed) {
        auto& visits = visits_[index(pc)];
        if (visits < options_.hot_visits) ++visits;
        if (visits == options_.hot_visits && work_.build_cost <= (executed_ + executed) / 2)
            build(pc);
    }
    /// Ends a window of `executed` instructions.  Returns false if traces have cost too much so
    /// far.  Then the machine must continue without them.
    [[nodiscard]] bool end_window(std::int64_t executed);
    /// Removes all traces and starts measuring again.  Must be called after instructions that were
    /// executed without this object.
    void reset();

    /// The work on traces so far.
    struct Work {
        std::int64_t build_cost = 0;           // in executed instructions, see TraceOptions
        std::int64_t traces_entered = 0;       // entries into traces
        std::int64_t traced_instructions = 0;  // instructions that traces have executed
        std::int64_t eviction_steps = 0;       // entries of Dependents that were checked
    };
    [[nodiscard]] const Work& work() const { return work_; }
    /// Must be called for each branch that the interpreter executes.
    void count_branch(std::int64_t pc, bool taken) {
        auto& mark = memory_.mark(pc);
        if (taken && mark < kBranchTakenMax) mark += kBranchTaken;
        if (!taken && mark >= kBranchTaken) mark -= kBranchTaken;
    }
    /// Must be called after each change of a cell.  Removes the traces that depend on the cell.
    void on_store(std::int64_t address) {
        if ((memory_.mark(address) & kAssumed) != 0) evict(address);
        memory_.mark(address) |= kWritten;
    }

  private:
    static constexpr std::uint8_t kNeverBuild = 255;  // a trace is not useful there
    static constexpr std::size_t kTracesMax = 4'096;
    static constexpr int kStepsMax = 64;

    static constexpr int kBuildOverhead = 6;  // cost of a build in addition to its instructions
    // Unit: half of the time that the interpreter needs for one instruction without traces.
    static constexpr std::int64_t kCostOutside = 3;   // an instruction outside of traces
    static constexpr std::int64_t kCostInside = 1;    // an instruction in a trace
    static constexpr std::int64_t kCostPerEntry = 8;  // entering and leaving a trace
    static constexpr std::int64_t kCostMax = 4;       // limit for each executed instruction

    static std::size_t index(std::int64_t at) { return static_cast<std::size_t>(at); }
    void add_work(std::int64_t entered, std::int64_t executed) {
        work_.traces_entered += entered;
        work_.traced_instructions += executed;
    }
    void build(std::int64_t pc);
    void evict(std::int64_t address);
    void clear();
    bool resolve(const Word* operand, std::int64_t& address) const;
    template <Opcode opcode>
    Word execute(const Operation<Word>& op) const;
    template <Opcode opcode>
    bool execute_indirect(const Operation<Word>& op, Word& result) const;

    TraceOptions options_;
    TracedMemory<Word, Address> memory_;
    std::vector<std::uint8_t> visits_;
    std::vector<std::uint16_t> trace_at_;  // per cell: 1 + index of its trace, or 0
    std::vector<Trace<Word>> traces_;
    Dependents dependents_;
    std::int64_t executed_ = 0;  // instructions in all windows that have ended
    Work work_;
};

}  // namespace oisc
