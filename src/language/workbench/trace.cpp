// SPDX-License-Identifier: Apache-2.0
#include "workbench/trace.hpp"

#include <fmt/core.h>

#include "contract/formats.hpp"
#include "contract/port_handler.hpp"

namespace workbench {

using contract::PortHandler;
using contract::Word;
using Memory = oisc::Memory<Word>;

namespace {

constexpr std::size_t kValueBytesMax = 72;  // longer values are shortened

std::string shortened(std::string text) {
    if (text.size() <= kValueBytesMax) return text;
    std::size_t end = kValueBytesMax;
    while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
    return text.substr(0, end) + "…";
}

std::string trimmed(std::string_view line) {
    const auto from = line.find_first_not_of(" \t");
    return from == std::string_view::npos ? "" : std::string{line.substr(from)};
}

/// Interpreter for the machine (SPEC, section 7) that records each step.  It is simple and slow.  A
/// test compares it with the interpreter that nodes use.
class Stepper {
  public:
    Stepper(const lang::CompiledAction& action, std::string_view source, Detail detail,
            Trace& trace)
        : action_{action}, source_{source}, detail_{detail}, trace_{trace} {}

    oisc::RunResult run(Memory& memory, std::int64_t entry, std::int64_t& gas, PortHandler& ports) {
        memory_ = &memory;
        ports_ = &ports;
        before_ = values();
        const auto end = steps(entry, gas);
        leave_line(end.halt != oisc::Halt::done);
        return end;
    }

  private:
    oisc::RunResult steps(std::int64_t entry, std::int64_t& gas) {
        auto& cells = memory_->cells;
        const auto size = static_cast<std::int64_t>(cells.size());
        const auto cell = [&](std::int64_t at) -> Word& {
            return cells[static_cast<std::size_t>(at)];
        };
        for (std::int64_t pc = entry;;) {
            if (pc < 0 || pc > size - 3) return {oisc::Halt::trapped, pc, pc};
            if (gas < 1) return {oisc::Halt::out_of_gas, pc, 0};
            --gas;
            ++trace_.instructions;
            trace_.reached.insert(pc);
            enter_line(pc);
            const Word a = cell(pc);
            const Word b = cell(pc + 1);
            Word next = cell(pc + 2);
            Word value = 0;
            auto answer = oisc::PortAnswer::ok;
            if (a >= size) return {oisc::Halt::trapped, pc, a};
            if (a >= 0)
                value = cell(a);
            else
                answer = ports_->in(a, value, gas);
            if (answer != oisc::PortAnswer::ok) return {halt_of(answer), pc, a};
            bool taken = false;
            if (b < 0) {
                answer = ports_->out(b, value, gas);
                taken = answer == oisc::PortAnswer::jump;
                if (taken)
                    next = value;
                else if (answer != oisc::PortAnswer::ok)
                    return {halt_of(answer), pc, b};
            } else {
                if (b >= size || b < memory_->code) return {oisc::Halt::trapped, pc, b};
                const auto old = static_cast<std::uint64_t>(cell(b));
                const auto operand = static_cast<std::uint64_t>(value);
                cell(b) = static_cast<Word>(a < 0 ? old + operand : old - operand);
                taken = cell(b) <= 0;
            }
            show_instruction(pc, a, b, b < 0 ? value : cell(b), taken);
            if (!taken) {
                pc += 3;
            } else if (next == -1) {
                return {oisc::Halt::done, pc, 0};
            } else {
                if (next < 0 || next > size - 3) return {oisc::Halt::trapped, pc, next};
                pc = next;
            }
        }
    }

    static oisc::Halt halt_of(oisc::PortAnswer answer) {
        if (answer == oisc::PortAnswer::refused) return oisc::Halt::refused;
        return answer == oisc::PortAnswer::out_of_gas ? oisc::Halt::out_of_gas
                                                      : oisc::Halt::trapped;
    }

    void add_line(std::string line) {
        if (trace_.lines.size() < kTraceLinesMax) trace_.lines.push_back(std::move(line));
    }

    void show_instruction(std::int64_t pc, Word a, Word b, Word result, bool taken) {
        if (detail_ != Detail::instructions) return;
        const auto name = [](Word operand) {
            const auto* row = operand < 0 ? contract::latest_port_list().find(operand) : nullptr;
            return row != nullptr ? std::string{row->name} : std::to_string(operand);
        };
        add_line(fmt::format("{:>6}  A={:<7} B={:<7} C={:<6} writes {}{}", pc, name(a), name(b),
                             memory_->cells[static_cast<std::size_t>(pc) + 2], result,
                             taken ? ", jumps" : ""));
    }

    /// The cells of all variables.
    [[nodiscard]] std::vector<Word> values() const {
        std::vector<Word> values;
        values.reserve(action_.variables.size());
        for (const auto& variable : action_.variables)
            values.push_back(memory_->cells[static_cast<std::size_t>(variable.address)]);
        return values;
    }

    [[nodiscard]] std::string describe(const lang::VariableAddress& variable, Word word) const {
        const auto kind = variable.kind;
        if (kind == lang::Type::Kind::date) return contract::write_date(word).value_or("no date");
        if (kind == lang::Type::Kind::decimal)
            return contract::write_decimal(word, variable.decimals).value_or("more than 18 digits");
        if (kind == lang::Type::Kind::integer) return std::to_string(word);
        if (kind == lang::Type::Kind::boolean) return word > 0 ? "true" : "false";
        const auto* json = ports_->value(word);
        return json == nullptr ? "nothing" : shortened(base::write_json(*json));
    }

    /// Called before each instruction.
    void enter_line(std::int64_t pc) {
        if (const int line = action_.line_of(pc); line != line_) {
            leave_line();
            line_ = line;
            line_instructions_ = 0;
        }
        ++line_instructions_;
    }
    /// Adds the line that ends here, with the variables that it changed.
    void leave_line(bool has_stopped = false) {
        if (line_ == 0 || detail_ == Detail::nothing) return;
        const auto after = values();
        const auto text = trimmed(lang::line_of(source_, line_));
        // The instruction that returns from a function belongs to the line with its name, which the
        // trace shows where the function begins.
        const bool is_return = line_instructions_ == 1 &&
                               (text.starts_with("action ") || text.starts_with("function "));
        if (is_return && !trace_.lines.empty() && !has_stopped) return;
        std::string changes;
        for (std::size_t i = 0; i < after.size(); ++i) {
            const auto& variable = action_.variables[i];
            if (after[i] != before_[i] && !variable.function.starts_with("__"))
                changes += "\n         " + variable.name + " = " + describe(variable, after[i]);
        }
        before_ = after;
        // Generated functions have the lines of the rules that they check, and otherwise that of
        // their collection.  The trace shows only the rules, and none twice in a row.
        if (text.starts_with("collection ") && changes.empty() && !has_stopped) return;
        if (line_ == shown_line_ && detail_ == Detail::statements &&
            trace_.lines.size() < kTraceLinesMax)
            trace_.lines.back() += changes;
        else
            add_line(fmt::format("{:>5}  {}{}", line_, text, changes));
        shown_line_ = line_;
    }

    const lang::CompiledAction& action_;
    std::string_view source_;
    Detail detail_;
    Trace& trace_;
    Memory* memory_ = nullptr;
    PortHandler* ports_ = nullptr;
    std::vector<Word> before_;
    int line_ = 0;
    int shown_line_ = 0;
    int line_instructions_ = 0;  // that were executed since the program entered the line
};

}  // namespace

Trace trace(const lang::CompiledAction& action, std::string_view source,
            const contract::Function& function, const base::Json& json, const Caller& caller,
            const BlockContext& block, const contract::RecordView& before, Detail detail) {
    Trace trace;
    Stepper stepper{action, source, detail, trace};
    trace.report = call(function, json, caller, block, before,
                        [&](Memory& memory, std::int64_t entry, std::int64_t& gas,
                            PortHandler& ports) { return stepper.run(memory, entry, gas, ports); });
    return trace;
}

}  // namespace workbench
