// SPDX-License-Identifier: Apache-2.0
// Formulas as the users of spreadsheets write them: `Amount - SUM(Payments.Amount)`.
#pragma once
#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "design/formulas/scope.hpp"

namespace design {

inline constexpr std::size_t kFormulaCharactersMax = 2'000;

/// A function or an operator.  The first row of an operation says how it is written.
struct FormulaWord {
    lang::Operation operation;
    std::string_view english;
    std::string_view german = {};  // empty for an operator
};
std::span<const FormulaWord> list_formula_words();
std::string name_operation(lang::Operation operation, const FormulaScope& scope);

/// A label with one of these needs brackets.
inline constexpr std::string_view kFormulaSigns = "+-*/=<>,;\"[]";
bool is_word_byte(char byte);

/// Throws tables::ImportError.  `message` has `{}` for the subject, and then for the detail.
[[noreturn]] void refuse_formula(const char* code, const char* message,
                                 const std::string& subject = {}, const std::string& detail = {});
/// Refuses a function that a register lacks, and says what to write instead.
[[noreturn]] void refuse_function(const std::string& name, const FormulaScope& scope);

/// `NOT(ISBLANK(x))` becomes `exists(x)`.
lang::Term negate_condition(const lang::Term& condition);

/// Throws tables::ImportError or lang::FormulaMistake.  It does not check the types.
lang::Term read_notation(std::string_view formula, const FormulaScope& scope,
                         const std::string& collection);
/// Requires: `check_formulas` has accepted the term.
std::string write_notation(const lang::Term& term, const FormulaScope& scope);

}  // namespace design
