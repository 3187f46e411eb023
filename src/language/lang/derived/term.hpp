// SPDX-License-Identifier: Apache-2.0
// The formula of a derived column as a tree, and its text in a source and in a description.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "lang/diagnostic.hpp"

namespace lang {

inline constexpr int kTermsMax = 256;  // values and operations of one formula
inline constexpr int kTermDepthMax = 64;

struct TermType {
    /// The letters are those of OperationRow::signatures.
    enum class Kind : char {
        number = 'n',
        date = 'd',
        time = 't',
        text = 's',
        boolean = 'b',
        blank = '-',  // `none`, which suits every type
        other = '?',  // such as a list or a file
    };
    Kind kind = Kind::blank;
    int decimals = 0;

    [[nodiscard]] bool is(Kind other) const { return kind == other; }
    bool operator==(const TermType&) const = default;
};

enum class Operation : std::uint8_t {
    literal,
    today,
    column,  // `text`
    follow,  // parts[1] in the record that the column parts[0] refers to
    either,
    both,
    equal,
    unequal,
    less,
    at_most,
    greater,
    at_least,
    add,
    subtract,
    add_months,
    multiply,
    divide,
    negate,
    invert,
    choose,
    if_error,
    exists,
    round,
    round_up,
    round_down,
    floor,
    absolute,
    modulo,
    least,
    greatest,
    make_date,
    year,
    month,
    day,
    years,
    months,
    // These take the records of the collection `text` whose column parts[0] refers to this record,
    // and which meet the condition parts[2] if there is one.  parts[1] is the value of each.
    sum_of,
    count_of,
    average_of,
    least_of,
    greatest_of,
    // These are only the condition of the five above.  Of the records that meet parts[0], they keep
    // the one with the best parts[1] for each value of parts[2].
    lowest_per,
    highest_per,
};

enum class Notation : std::uint8_t { value, infix, prefix, call, aggregate, selection };

inline constexpr int kComparisonRank = 3;
inline constexpr int kSumRank = 4;
inline constexpr int kPrefixRank = 6;
inline constexpr int kValueRank = 7;

struct OperationRow {
    Operation operation;
    Notation notation;
    std::string_view word;
    /// Each has the kinds of the operands and then that of the result.  `*` repeats an operand, and
    /// a time counts as a date.
    std::string_view signatures = {};
    int rank = kValueRank;  // a higher one binds more tightly
};
std::span<const OperationRow> list_operations();
const OperationRow& describe_operation(Operation operation);

struct Term {
    Operation operation = Operation::literal;
    Position position = {};
    std::string text = {};    // a name, or the value of a string
    std::int64_t number = 0;  // of a literal: units of the last digit, days since 1970, or 0 or 1
    TermType type = {};       // the parser sets that of a literal, and `check_formulas` the others
    std::vector<Term> parts = {};
    int size = 1;
    int depth = 1;
    std::string collection = {};  // of a column; `check_formulas` sets it
    std::size_t slot = 0;         // of a column; the evaluator sets it
};

/// The diagnostic is for the author of a source.  The designer has its own words for each kind.
struct FormulaMistake {
    enum class Kind : std::uint8_t { name, operands, digits, result, too_long, cycle };
    Kind kind;
    Diagnostic diagnostic;
    Operation operation = Operation::literal;  // whose operands are wrong
};

Term make_number_term(std::int64_t units, int decimals = 0);
/// Throws FormulaMistake if the result exceeds the limits.
Term make_term(Operation operation, std::vector<Term> parts, Position position = {});
/// `operation` is `lowest_per` or `highest_per`.
Term make_selection(Operation operation, std::optional<Term> condition, Term rank, Term group,
                    Position position = {});
/// Returns the condition of an aggregate if it is `lowest_per` or `highest_per`, otherwise null.
const Term* find_selection(const Term& aggregate);
/// Returns what each record of an aggregate must meet, or null.
const Term* find_row_condition(const Term& aggregate);
/// Whether the term is a column, also behind references.
bool is_column_path(const Term& term);
/// Visits the term and all inside it.
void walk_term(const Term& term, const std::function<void(const Term&)>& visit);
/// Returns the source text, which `parse_term` reads.
std::string write_term(const Term& term);
/// Returns, for example, `decimal(2)`.
std::string write_term_type(TermType type);

}  // namespace lang
