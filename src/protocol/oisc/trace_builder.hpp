// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <limits>
#include <optional>
#include <type_traits>

#include "oisc/trace.hpp"

namespace oisc {

/// Builds a trace: follows the program from one address along its usual path and records what it
/// computes.  traces.cpp explains the idea.
template <class Word, class Address>
class TraceBuilder {
  public:
    explicit TraceBuilder(TracedMemory<Word, Address>& memory) : memory_{memory} {
        trace_.ops.reserve(64);
        assumed_.reserve(256);
        visited_.reserve(64);
    }

    /// Builds the trace.  Returns false if the path changes a cell that was assumed to be constant.
    /// This is known for the next attempt, which can succeed.
    bool build(std::int64_t start, int steps_max) {
        trace_.start = pc_ = start;
        for (auto progress = Progress::more; progress == Progress::more;) {
            if (pc_ == start) visited_.clear();  // unrolls short loops
            if (!memory_.is_code(pc_) || steps_ == steps_max || visited(pc_))
                progress = exit_to(pc_, pc_);
            else
                progress = add_instruction();
            if (progress == Progress::retry) return false;
        }
        for (auto& op : trace_.ops) op.remaining = static_cast<std::int16_t>(steps_ - op.remaining);
        trace_.steps = steps_;
        fuse();
        return true;
    }
    Trace<Word>& trace() { return trace_; }
    /// The number of instructions that were followed so far.
    [[nodiscard]] int steps() const { return steps_; }
    /// The cells whose values the trace assumes.
    [[nodiscard]] const std::vector<std::int64_t>& assumed() const { return assumed_; }
    /// The cells that the trace changes and whose addresses are constant.
    [[nodiscard]] const std::vector<std::int64_t>& stores() const { return stores_; }

  private:
    using Bits = std::make_unsigned_t<Word>;
    enum class Progress { more, done, retry };
    struct Term {
        const Word* at = nullptr;
        bool minus = false;
        bool operator==(const Term&) const = default;
    };
    /// The constant k plus or minus the values of cells.  Results have at most two cells.
    struct Sum {
        Word k = 0;
        int size = 0;
        std::array<Term, 4> terms{};
    };
    struct PendingStore {
        std::int64_t cell = 0;
        Sum sum;
    };
    struct KnownValue {
        std::int64_t cell = 0;
        Word value = 0;
    };
    static constexpr std::size_t kPendingStoresMax = 6;

    static Word wrap(Bits bits) { return static_cast<Word>(bits); }
    static Bits bits(Word word) { return static_cast<Bits>(word); }

    static std::optional<Sum> difference(Sum sum, const Sum& less) {
        sum.k = wrap(static_cast<Bits>(bits(sum.k) - bits(less.k)));
        for (int i = 0; i < less.size; ++i) {
            const auto* const end = sum.terms.begin() + sum.size;
            const auto found = std::find(sum.terms.begin(), sum.terms.begin() + sum.size,
                                         less.terms[static_cast<std::size_t>(i)]);
            if (found != end) {
                *found = sum.terms[static_cast<std::size_t>(--sum.size)];
            } else {
                auto term = less.terms[static_cast<std::size_t>(i)];
                term.minus = !term.minus;
                sum.terms[static_cast<std::size_t>(sum.size++)] = term;
            }
        }
        const bool twice = sum.size == 2 && sum.terms[0].at == sum.terms[1].at;
        if (sum.size > 2 || twice) return std::nullopt;
        return sum;
    }

    void assume(std::int64_t at) {
        if (at < memory_.code) return;
        memory_.mark(at) |= kAssumed;
        assumed_.push_back(at);
    }
    [[nodiscard]] bool is_written(std::int64_t at) const {
        return (memory_.mark(at) & kWritten) != 0;
    }
    [[nodiscard]] bool visited(std::int64_t pc) const {
        return std::ranges::find(visited_, pc) != visited_.end();
    }
    PendingStore* pending_store(std::int64_t cell) {
        const auto found = std::ranges::find(pending_stores_, cell, &PendingStore::cell);
        return found == pending_stores_.end() ? nullptr : &*found;
    }
    const KnownValue* known_value(std::int64_t cell) {
        const auto found = std::ranges::find(known_values_, cell, &KnownValue::cell);
        return found == known_values_.end() ? nullptr : &*found;
    }
    void forget_value(std::int64_t cell) {
        std::erase_if(known_values_, [&](const KnownValue& f) { return f.cell == cell; });
    }
    /// Merges frequent pairs of operations into one.
    void fuse() {
        static constexpr Word kZero = 0;
        const auto is = [](const Operation<Word>& op, Opcode opcode) {
            return op.kind == kind_of(opcode);
        };
        auto last = trace_.ops.begin();
        for (auto op = last + 1; op != trace_.ops.end(); ++op) {
            const bool adds_constant = is(*last, Opcode::add_constant);
            if (adds_constant && op->kind / 4 == static_cast<int>(Opcode::add_constant)) {
                op->kind = static_cast<std::uint8_t>(op->kind + kind_of(Opcode::add_constants) -
                                                     kind_of(Opcode::add_constant));
                op->b2 = last->b;
                op->k2 = last->k;
            } else if ((adds_constant || is(*last, Opcode::subtract)) &&
                       is(*op, Opcode::sub_store) && op->b == last->b) {
                op->kind = static_cast<std::uint8_t>(kind_of(Opcode::add_then_sub_store));
                op->a2 = adds_constant ? &kZero : last->a;
                op->k = last->k;
            } else {
                ++last;
            }
            *last = *op;
        }
        trace_.ops.erase(last + 1, trace_.ops.end());
    }
    /// Returns the value of a cell at this point of the trace: a constant if it is known, otherwise
    /// a sum.
    Sum value_of(std::int64_t cell) {
        if (const auto* later = pending_store(cell)) return later->sum;
        if (const auto* known = known_value(cell)) return {known->value, 0, {}};
        if (is_written(cell)) return {0, 1, {Term{&memory_.cell(cell), false}}};
        assume(cell);
        return {memory_.cell(cell), 0, {}};
    }

    Operation<Word>& emit(Opcode opcode, std::int64_t pc) {
        Operation<Word> op;
        op.kind = static_cast<std::uint8_t>(kind_of(opcode));
        op.remaining = static_cast<std::int16_t>(steps_);
        op.pc = pc;
        return trace_.ops.emplace_back(op);
    }
    Progress exit_to(std::int64_t from, std::int64_t to) {
        flush();
        emit(Opcode::exit, from).to = to;
        return Progress::done;
    }

    void store(Word* b, const Sum& sum) {
        auto [one, two] = std::pair{sum.terms[0], sum.terms[1]};
        if (sum.size == 2 && (two == Term{b, false} || (one.minus && !two.minus)))
            std::swap(one, two);
        const bool own = sum.size > 0 && one == Term{b, false};
        auto opcode = Opcode::set;
        if (sum.size == 1)
            opcode = own ? Opcode::add_constant : one.minus ? Opcode::negate : Opcode::copy;
        if (sum.size == 2 && own) opcode = two.minus ? Opcode::subtract : Opcode::add;
        if (sum.size == 2 && !own)
            opcode = one.minus ? Opcode::negated_sum : two.minus ? Opcode::difference : Opcode::sum;
        auto& op = emit(opcode, pc_);
        op.k = sum.k;
        op.b = b;
        op.a = own ? two.at : one.at;
        op.a2 = two.at;
    }
    void store(const PendingStore& entry) {
        auto* const b = &memory_.cell(entry.cell);
        const auto* known = known_value(entry.cell);
        const auto& sum = entry.sum;
        if (sum.size == 0 && known != nullptr && known->value == sum.k) return;
        if (sum.size == 1 && sum.k == 0 && sum.terms[0] == Term{b, false}) return;
        forget_value(entry.cell);
        if (sum.size == 0) known_values_.push_back({entry.cell, sum.k});
        store(b, sum);
    }
    [[nodiscard]] bool old_value_needed(const PendingStore& entry) const {
        return std::ranges::any_of(pending_stores_, [&](const PendingStore& other) {
            const auto* const at = &memory_.cell(entry.cell);
            return &other != &entry &&
                   std::any_of(other.sum.terms.begin(), other.sum.terms.begin() + other.sum.size,
                               [&](const Term& term) { return term.at == at; });
        });
    }
    /// Emits all pending stores.  A cell is stored after all others that need its old value, and
    /// `last` is stored as late as possible.
    void flush(std::int64_t last = -1) {
        std::size_t temporaries_used = 0;
        while (!pending_stores_.empty()) {
            const auto free = [&](const PendingStore& p) {
                return p.cell != last && !old_value_needed(p);
            };
            auto next = std::ranges::find_if(pending_stores_, free);
            if (next == pending_stores_.end())
                next = std::ranges::find_if(pending_stores_,
                                            [&](const auto& p) { return !old_value_needed(p); });
            if (next != pending_stores_.end()) {
                store(*next);
                pending_stores_.erase(next);
                continue;
            }
            // Some cells need each other's old values.  A temporary for one of them breaks the
            // cycle.  Then another cell has its turn, because the first one may be outside the
            // cycle.
            auto& temporary = memory_.temporaries[temporaries_used++];
            store(&temporary, pending_stores_.front().sum);
            pending_stores_.front().sum = {0, 1, {Term{&temporary, false}}};
            std::ranges::rotate(pending_stores_, pending_stores_.begin() + 1);
        }
    }

    Progress add_instruction() {
        const auto pc = pc_;
        const bool indirect_a = is_written(pc), indirect_b = is_written(pc + 1),
                   indirect_c = is_written(pc + 2);
        const auto a = memory_.operand(pc), b = memory_.operand(pc + 1);
        const bool unsupported =
            (!indirect_a && !memory_.readable(a)) || (!indirect_b && !memory_.writable(b)) ||
            (!indirect_b && b >= pc && b <= pc + 2) || (indirect_b && indirect_c) ||
            pc > std::int64_t{std::numeric_limits<Word>::max()} - 3;
        if (unsupported) {
            flush();
            emit(Opcode::interpret, pc);
            return Progress::done;
        }
        visited_.push_back(pc);
        if (!indirect_a) assume(pc);
        if (!indirect_b) assume(pc + 1);
        if (!indirect_c) assume(pc + 2);
        if (!indirect_b) {
            memory_.mark(b) |= kWritten;
            stores_.push_back(b);
            const bool assumed_before = (memory_.mark(b) & kAssumed) != 0;
            if (assumed_before && std::ranges::find(assumed_, b) != assumed_.end())
                return Progress::retry;
        }
        ++steps_;
        if (indirect_a || indirect_b) {
            add_indirect(a, indirect_a, b, indirect_b);
            return add_branch(b, indirect_c, std::nullopt, true);
        }
        auto result = difference(value_of(b), value_of(a));
        if (!result) {
            flush();
            result = difference(value_of(b), value_of(a));
        }
        if (pending_store(b) == nullptr) pending_stores_.push_back({b, {}});
        pending_store(b)->sum = *result;
        const bool known = result->size == 0;
        const auto progress =
            add_branch(b, indirect_c, known ? std::optional{result->k} : std::nullopt, false);
        if (progress == Progress::more && pending_stores_.size() >= kPendingStoresMax) flush();
        return progress;
    }

    /// Adds an instruction with an operand in a cell that was changed.  Such an operand is known
    /// only when the trace runs.
    void add_indirect(std::int64_t a, bool indirect_a, std::int64_t b, bool indirect_b) {
        std::optional<Word> begin;  // value of b, if it is known
        if (!indirect_b) {
            auto* const later = pending_store(b);
            if (later != nullptr && later->sum.size == 0) {
                begin = later->sum.k;
                pending_stores_.erase(pending_stores_.begin() + (later - pending_stores_.data()));
            } else if (later == nullptr && known_value(b) != nullptr) {
                begin = known_value(b)->value;
            }
        }
        flush();
        auto& op = emit(indirect_a ? (indirect_b ? Opcode::sub_load_store
                                      : begin    ? Opcode::load
                                                 : Opcode::sub_load)
                                   : Opcode::sub_store,
                        pc_);
        op.k = begin.value_or(0);
        op.a = &memory_.cell(indirect_a ? pc_ : a);
        op.b = &memory_.cell(indirect_b ? pc_ + 1 : b);
        if (!indirect_b)
            forget_value(b);
        else
            for (const auto& known : known_values_) memory_.mark(known.cell) |= kTracked;
    }

    /// Adds the branch of an instruction that has changed b.  `result` is the new value if it is
    /// known.  `stored` means that the value is in memory already, and not a pending store.
    Progress add_branch(std::int64_t b, bool indirect_c, std::optional<Word> result, bool stored) {
        const auto pc = pc_;
        const std::int64_t c = memory_.cell(pc + 2);
        pc_ = pc + 3;
        if ((!indirect_c && c == pc + 3) || (result && *result > 0)) return Progress::more;
        if (result && !indirect_c) {
            if (!memory_.is_code(c)) return exit_to(pc, c);
            pc_ = c;
            return Progress::more;
        }
        const auto before = trace_.ops.size();
        flush(b);
        if (result) {  // and indirect_c: a jump to the address in a cell
            auto& op = emit(Opcode::exit, pc);
            op.kind = static_cast<std::uint8_t>(kind_of(Opcode::exit, ExitIf::indirect));
            op.a = &memory_.cell(pc + 2);
            return Progress::done;
        }
        const bool mostly_taken = memory_.mark(pc) >= kMostlyTaken;
        const bool can_check_result =
            stored || (trace_.ops.size() > before && trace_.ops.back().b == &memory_.cell(b));
        if (!can_check_result || indirect_c) {
            auto& check = emit(Opcode::check, pc);
            check.b = &memory_.cell(b);
            check.a = &memory_.cell(pc + 2);
        }
        auto& op = trace_.ops.back();
        const bool taken = mostly_taken && !indirect_c && memory_.is_code(c);
        op.kind = static_cast<std::uint8_t>(op.kind + static_cast<int>(indirect_c ? ExitIf::indirect
                                                                       : taken    ? ExitIf::gt
                                                                                  : ExitIf::le));
        op.pc = pc;
        op.remaining = static_cast<std::int16_t>(steps_);
        op.to = taken ? pc + 3 : c;
        if (taken) pc_ = c;
        return indirect_c && mostly_taken ? exit_to(pc_, pc_) : Progress::more;
    }

    TracedMemory<Word, Address>& memory_;
    Trace<Word> trace_;
    std::vector<PendingStore> pending_stores_;  // computed from the current values in memory
    std::vector<KnownValue> known_values_;      // constants that the trace has stored
    std::vector<std::int64_t> assumed_;
    std::vector<std::int64_t> stores_;
    std::vector<std::int64_t> visited_;
    std::int64_t pc_ = 0;
    int steps_ = 0;
};

}  // namespace oisc
