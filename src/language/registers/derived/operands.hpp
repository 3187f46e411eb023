// SPDX-License-Identifier: Apache-2.0
// The values inside a formula, and the operations that need nothing but their operands.
#pragma once
#include <cstdint>
#include <span>
#include <string>

#include "lang/derived/term.hpp"
#include "registers/derived/evaluator.hpp"
#include "registers/derived/fraction.hpp"

namespace registers {

struct Operand {
    enum class State : std::uint8_t {
        present,
        empty,    // a cell that counts as 0, "" or false
        unknown,  // an empty date or `none`; so is all that is calculated from it
        marked,
    };
    /// A truth value is 0 or 1.  A date or a time is the days since 1970 in the contract's zone.
    Fraction number = {};
    std::string text = {};
    State state = State::present;
    Cause mark = Cause::invalid;

    static Operand of_number(const Fraction& number);
    static Operand of_truth(bool truth) { return {Fraction{truth ? 1 : 0}}; }
    static Operand of_mark(Cause mark) { return {.state = State::marked, .mark = mark}; }
    static Operand of_empty_cell(lang::TermType type);
    static Operand of_literal(const lang::Term& literal);
    static Operand of_cell(const Cell& cell, lang::TermType type, lang::UtcOffset offset);
    /// Rounds the value to the type.
    [[nodiscard]] Cell to_cell(lang::TermType type, lang::UtcOffset offset) const;

    [[nodiscard]] bool is_present() const { return state == State::present; }
    [[nodiscard]] bool is_unknown() const { return state == State::unknown; }
    [[nodiscard]] bool is_marked() const { return state == State::marked; }
    [[nodiscard]] bool is_true() const { return number.sign() != 0; }
};

/// Requires: no operand is marked, and the operation reads no record and skips no operand.  `least`
/// and `greatest` take two operands.
Operand apply_operation(lang::Operation operation, std::span<const Operand> operands);

}  // namespace registers
