// SPDX-License-Identifier: Apache-2.0
// A simple formula over the columns of one row, and its text in a source.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "design/member.hpp"

namespace design {

/// An exact number, or a day.
struct Quantity {
    std::int64_t units = 0;  // of the last decimal, or the days since 1970
    int decimals = 0;
    bool is_date = false;

    /// Reads a number such as -1.5, with at most 9 decimals.
    static std::optional<Quantity> parse(std::string_view text);
};

enum class Operator : std::uint8_t {
    number,
    column,
    add,
    subtract,
    multiply,
    divide,      // with 9 decimals
    round,       // to the decimals in parts[1], which is a number from 0 to 9
    add_months,  // as EDATE does
};

struct Formula {
    Operator what = Operator::number;
    std::vector<Formula> parts = {};  // two, except for a number and a column
    Quantity number = {};
    std::size_t column = 0;
};

/// Returns the columns that a formula reads, each once.
std::vector<std::size_t> list_inputs(const Formula& formula);

/// Rounds the result if a quotient would otherwise give it 9 decimals or more.
void round_quotients(Formula& formula, std::size_t decimals);

/// Computes what a contract would.  Returns nothing if an input is absent, or the contract traps.
std::optional<Quantity> evaluate(const Formula& formula,
                                 std::span<const std::optional<Quantity>> columns);

struct WrittenFormula {
    std::string source;
    Kind kind = Kind::integer;  // or decimal, or date
    std::size_t decimals = 0;
};

/// Returns nothing if the types of the members do not suit the formula.
std::optional<WrittenFormula> write_formula(const Formula& formula,
                                            std::span<const Member> columns);

}  // namespace design
