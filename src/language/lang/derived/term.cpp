// SPDX-License-Identifier: Apache-2.0
#include "lang/derived/term.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "base/json.hpp"
#include "contract/formats.hpp"

namespace lang {

namespace {

constexpr auto kOperationRows = std::to_array<OperationRow>({
    {Operation::literal, Notation::value, ""},
    {Operation::today, Notation::value, "today", "d"},
    {Operation::column, Notation::value, ""},
    {Operation::follow, Notation::value, "."},
    {Operation::either, Notation::infix, "||", "bbb", 1},
    {Operation::both, Notation::infix, "&&", "bbb", 2},
    {Operation::equal, Notation::infix, "==", "nnb ddb ssb bbb", kComparisonRank},
    {Operation::unequal, Notation::infix, "!=", "nnb ddb ssb bbb", kComparisonRank},
    {Operation::less, Notation::infix, "<", "nnb ddb", kComparisonRank},
    {Operation::at_most, Notation::infix, "<=", "nnb ddb", kComparisonRank},
    {Operation::greater, Notation::infix, ">", "nnb ddb", kComparisonRank},
    {Operation::at_least, Notation::infix, ">=", "nnb ddb", kComparisonRank},
    {Operation::add, Notation::infix, "+", "nnn dnd ndd", kSumRank},
    {Operation::subtract, Notation::infix, "-", "nnn dnd ddn", kSumRank},
    {Operation::add_months, Notation::infix, "+ … months", "dnd", kSumRank},
    {Operation::multiply, Notation::infix, "*", "nnn", kSumRank + 1},
    {Operation::divide, Notation::infix, "/", "nnn", kSumRank + 1},
    {Operation::negate, Notation::prefix, "-", "nn", kPrefixRank},
    {Operation::invert, Notation::prefix, "!", "bb", kPrefixRank},
    {Operation::choose, Notation::call, "if", "b--- bnnn bddd bsss bbbb"},
    {Operation::if_error, Notation::call, "if_error", "nnn ddd sss bbb"},
    {Operation::exists, Notation::call, "exists", "nb db sb bb"},
    {Operation::round, Notation::call, "round", "nnn"},
    {Operation::round_up, Notation::call, "round_up", "nnn"},
    {Operation::round_down, Notation::call, "round_down", "nnn"},
    {Operation::floor, Notation::call, "floor", "nn dd"},
    {Operation::absolute, Notation::call, "abs", "nn"},
    {Operation::modulo, Notation::call, "mod", "nnn"},
    {Operation::least, Notation::call, "min", "*nn *dd"},
    {Operation::greatest, Notation::call, "max", "*nn *dd"},
    {Operation::make_date, Notation::call, "date", "nnnd"},
    {Operation::year, Notation::call, "year", "dn"},
    {Operation::month, Notation::call, "month", "dn"},
    {Operation::day, Notation::call, "day", "dn"},
    {Operation::years, Notation::call, "years", "ddn"},
    {Operation::months, Notation::call, "months", "ddn"},
    {Operation::sum_of, Notation::aggregate, "sum", "snn snbn"},
    {Operation::count_of, Notation::aggregate, "count", "snn snbn"},
    {Operation::average_of, Notation::aggregate, "average", "snn snbn"},
    {Operation::least_of, Notation::aggregate, "min", "snn snbn sdd sdbd"},
    {Operation::greatest_of, Notation::aggregate, "max", "snn snbn sdd sdbd"},
    {Operation::lowest_per, Notation::selection, "lowest", "bnsb bnnb bndb bdsb bdnb bddb"},
    {Operation::highest_per, Notation::selection, "highest", "bnsb bnnb bndb bdsb bdnb bddb"},
});
static_assert(kOperationRows.size() == std::to_underlying(Operation::highest_per) + 1U);

std::string write_literal_term(const Term& term) {
    switch (term.type.kind) {
        case TermType::Kind::number:
            return contract::write_decimal(term.number, term.type.decimals)
                .value_or(std::to_string(term.number));
        case TermType::Kind::date: return contract::write_date(term.number).value();
        case TermType::Kind::text: return base::quote_json(term.text);
        case TermType::Kind::boolean: return term.number != 0 ? "true" : "false";
        case TermType::Kind::time:
        case TermType::Kind::blank:
        case TermType::Kind::other: break;
    }
    return "none";
}

std::string write_operand(const Term& term, int rank) {
    const auto written = write_term(term);
    return describe_operation(term.operation).rank < rank ? '(' + written + ')' : written;
}

std::string write_infix_term(const Term& term, const OperationRow& row) {
    const auto left =
        write_operand(term.parts[0], row.rank == kComparisonRank ? kSumRank : row.rank);
    const Term& right = term.parts[1];
    if (term.operation == Operation::add_months)
        return fmt::format("{} + {} months", left, write_operand(right, kValueRank));
    const bool counts_days = term.type.is(TermType::Kind::date) &&
                             right.operation == Operation::literal &&
                             right.type.is(TermType::Kind::number);
    return fmt::format("{} {} {}{}", left, row.word, write_operand(right, row.rank + 1),
                       counts_days ? " days" : "");
}

std::string write_aggregate(const Term& term) {
    auto text = fmt::format("{}({}", describe_operation(term.operation).word, term.text);
    if (const Term& each = term.parts[1]; term.operation != Operation::count_of)
        text += is_column_path(each) ? '.' + write_term(each) : ".(" + write_term(each) + ')';
    text += " by " + term.parts[0].text;
    if (const Term* condition = find_row_condition(term))
        text += " where " + write_term(*condition);
    if (const Term* selection = find_selection(term)) text += ' ' + write_term(*selection);
    return text + ')';
}

}  // namespace

std::span<const OperationRow> list_operations() { return kOperationRows; }

const OperationRow& describe_operation(Operation operation) {
    return *std::ranges::find(kOperationRows, operation, &OperationRow::operation);
}

Term make_number_term(std::int64_t units, int decimals) {
    return {.number = units, .type = {TermType::Kind::number, decimals}};
}

Term make_term(Operation operation, std::vector<Term> parts, Position position) {
    if (operation == Operation::negate && parts[0].operation == Operation::literal &&
        parts[0].type.is(TermType::Kind::number))
        return make_number_term(-parts[0].number, parts[0].type.decimals);
    Term term{.operation = operation, .position = position, .parts = std::move(parts)};
    for (const Term& part : term.parts) {
        term.size += part.size;
        term.depth = std::max(term.depth, part.depth + 1);
    }
    if (term.size > kTermsMax || term.depth > kTermDepthMax)
        throw FormulaMistake{FormulaMistake::Kind::too_long,
                             {position, "this formula is too long",
                              fmt::format("the limit is {} values and operations in {} levels; "
                                          "move a part to another derived column",
                                          kTermsMax, kTermDepthMax)}};
    return term;
}

const Term* find_selection(const Term& aggregate) {
    const Term& last = aggregate.parts.back();
    return describe_operation(last.operation).notation == Notation::selection ? &last : nullptr;
}

const Term* find_row_condition(const Term& aggregate) {
    const Term* selection = find_selection(aggregate);
    if (selection == nullptr) return aggregate.parts.size() > 2 ? &aggregate.parts[2] : nullptr;
    const Term& condition = selection->parts[0];
    const bool is_always_true = condition.operation == Operation::literal &&
                                condition.type.is(TermType::Kind::boolean) && condition.number != 0;
    return is_always_true ? nullptr : &condition;
}

bool is_column_path(const Term& term) {
    return term.operation == Operation::column || term.operation == Operation::follow;
}

Term make_selection(Operation operation, std::optional<Term> condition, Term rank, Term group,
                    Position position) {
    return make_term(
        operation,
        {std::move(condition).value_or(Term{.number = 1, .type = {TermType::Kind::boolean}}),
         std::move(rank), std::move(group)},
        position);
}

void walk_term(const Term& term, const std::function<void(const Term&)>& visit) {
    visit(term);
    for (const Term& part : term.parts) walk_term(part, visit);
}

std::string write_term(const Term& term) {
    const auto& row = describe_operation(term.operation);
    const auto& parts = term.parts;
    switch (row.notation) {
        case Notation::infix: return write_infix_term(term, row);
        case Notation::prefix: return std::string{row.word} + write_operand(parts[0], row.rank);
        case Notation::call: {
            std::vector<std::string> operands(parts.size());
            std::ranges::transform(parts, operands.begin(), write_term);
            return fmt::format("{}({})", row.word, fmt::join(operands, ", "));
        }
        case Notation::aggregate: return write_aggregate(term);
        case Notation::selection:
            return fmt::format("with {} {} per {}", row.word, write_term(parts[1]),
                               write_term(parts[2]));
        case Notation::value: break;
    }
    if (term.operation == Operation::literal) return write_literal_term(term);
    if (term.operation == Operation::follow) return parts[0].text + '.' + write_term(parts[1]);
    return term.operation == Operation::column ? term.text : std::string{row.word};
}

std::string write_term_type(TermType type) {
    switch (type.kind) {
        case TermType::Kind::number:
            return type.decimals == 0 ? "int" : fmt::format("decimal({})", type.decimals);
        case TermType::Kind::date: return "date";
        case TermType::Kind::time: return "time";
        case TermType::Kind::text: return "string";
        case TermType::Kind::boolean: return "bool";
        case TermType::Kind::blank: return "none";
        case TermType::Kind::other: break;
    }
    return "a list, a record or a file";
}

}  // namespace lang
