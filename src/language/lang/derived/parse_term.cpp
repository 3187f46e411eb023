// SPDX-License-Identifier: Apache-2.0
#include "lang/derived/parse_term.hpp"

#include <fmt/format.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "lang/cursor.hpp"
#include "lang/registers/literals.hpp"
#include "lang/registers/times.hpp"

namespace lang {

namespace {

constexpr const char* kAggregateHint =
    "write `sum(payments.amount by invoice)` or `count(payments by invoice where amount > 0)`";

class TermParser {
  public:
    explicit TermParser(Cursor& cursor) : cursor_{cursor} {}

    Term parse_infix(int rank = 1) {
        if (rank == kPrefixRank) return parse_prefix();
        auto left = parse_infix(rank + 1);
        while (const auto* row = peek_operation(Notation::infix)) {
            if (row->rank != rank) break;
            const auto at = cursor_.next().position;
            left = make_term(row->operation, {std::move(left), parse_infix(rank + 1)}, at);
            if (rank == kSumRank) apply_unit(left);
        }
        return left;
    }

  private:
    [[nodiscard]] const OperationRow* peek_operation(Notation notation) const {
        for (const auto& row : list_operations())
            if (row.notation == notation && cursor_.peek_is(row.word)) return &row;
        return nullptr;
    }

    void apply_unit(Term& sum) {
        const auto at = sum.position;
        const auto unit = parse_time_unit(cursor_);
        if (unit == TimeUnit::none || unit == TimeUnit::day) return;
        const auto factor = count_months(unit);
        if (factor == 0)
            cursor_.fail(at, "a derived column counts days, months and years",
                         "an hour is `1 / 24`");
        auto amount = sum.parts[1];
        if (sum.operation == Operation::subtract)
            amount = make_term(Operation::negate, {amount}, at);
        if (factor > 1)
            amount = make_term(Operation::multiply, {amount, make_number_term(factor)}, at);
        sum = make_term(Operation::add_months, {sum.parts[0], amount}, at);
    }

    Term parse_prefix() {
        const Cursor::NestingLevel level{cursor_};
        const auto* row = peek_operation(Notation::prefix);
        if (row == nullptr) return parse_value();
        const auto at = cursor_.next().position;
        return make_term(row->operation, {parse_prefix()}, at);
    }

    Term parse_value() {
        if (const auto quantity = parse_quantity(cursor_))
            return read_literal_term(*quantity).value();
        const auto kind = cursor_.peek().kind;
        if (kind == Token::Kind::integer) return make_number_term(cursor_.next().number);
        if (kind == Token::Kind::text)
            return {.text = cursor_.next().text, .type = {TermType::Kind::text}};
        if (cursor_.accept("(")) {
            auto inner = parse_infix();
            cursor_.expect(")");
            return inner;
        }
        if (kind != Token::Kind::name) cursor_.fail_missing("a value");
        if (cursor_.accept("none")) return {};
        if (cursor_.accept("today")) return {Operation::today};
        if (cursor_.accept("true")) return {.number = 1, .type = {TermType::Kind::boolean}};
        if (cursor_.accept("false")) return {.type = {TermType::Kind::boolean}};
        return cursor_.peek_is("(", 1) ? parse_call() : parse_path();
    }

    Term parse_column() {
        const Token name = cursor_.expect_member_name();
        return {Operation::column, name.position, name.text};
    }

    Term parse_path() {
        auto column = parse_column();
        if (!cursor_.accept(".")) return column;
        const Cursor::NestingLevel level{cursor_};
        return make_term(Operation::follow, {column, parse_path()}, column.position);
    }

    Term parse_call() {
        const auto* call = peek_operation(Notation::call);
        const auto* aggregate = peek_operation(Notation::aggregate);
        const Token name = cursor_.next();
        cursor_.expect("(");
        std::size_t after_path = 1;
        while (cursor_.peek_is(".", after_path)) after_path += 2;
        const bool has_bracket = cursor_.peek_is(".", 1) && cursor_.peek_is("(", 2);
        if (aggregate != nullptr &&
            (call == nullptr || has_bracket || cursor_.peek_is("by", after_path)))
            return parse_referring(aggregate->operation);
        if (call == nullptr) refuse_function(name);
        std::vector<Term> operands;
        do operands.push_back(parse_infix());
        while (cursor_.accept(","));
        cursor_.expect(")");
        return make_term(call->operation, std::move(operands), name.position);
    }

    [[noreturn]] void refuse_function(const Token& name) {
        std::vector<std::string_view> words;
        for (const auto& row : list_operations())
            if (row.notation == Notation::call) words.push_back(row.word);
        cursor_.fail(name.position, "a derived column cannot call " + quoted(name.text),
                     fmt::format("it can call sum, count, average, {}", fmt::join(words, ", ")));
    }

    Term parse_referring(Operation operation) {
        const Token collection = cursor_.expect_name("a collection");
        auto each = make_number_term(1);
        if (operation != Operation::count_of) {
            cursor_.expect(".", kAggregateHint);
            each = cursor_.peek_is("(") ? parse_prefix() : parse_path();
        }
        cursor_.expect("by", kAggregateHint);
        std::vector<Term> parts{parse_column(), each};
        std::optional<Term> condition;
        if (cursor_.accept("where")) condition = parse_infix();
        if (cursor_.accept("with")) condition = parse_selection(std::move(condition));
        if (condition) parts.push_back(std::move(*condition));
        cursor_.expect(")");
        auto term = make_term(operation, std::move(parts), collection.position);
        term.text = collection.text;
        return term;
    }

    Term parse_selection(std::optional<Term> condition) {
        constexpr const char* kHint = "write `with lowest grade per course`";
        const auto* row = peek_operation(Notation::selection);
        if (row == nullptr)
            cursor_.fail(cursor_.peek().position, "`lowest` or `highest` must follow", kHint);
        const auto at = cursor_.next().position;
        auto rank = parse_path();
        cursor_.expect("per", kHint);
        return make_selection(row->operation, std::move(condition), std::move(rank), parse_path(),
                              at);
    }

    Cursor& cursor_;
};

}  // namespace

Term parse_term(Cursor& cursor) {
    try {
        return TermParser{cursor}.parse_infix();
    } catch (const FormulaMistake& mistake) {
        const auto& error = mistake.diagnostic;
        cursor.fail(error.position, error.message, error.hint);
    }
}

std::optional<Term> parse_term(std::string_view formula) {
    std::vector<Diagnostic> errors;
    Cursor cursor{lex(formula, errors), errors, true};
    try {
        auto term = parse_term(cursor);
        if (!errors.empty() || !cursor.at_end()) return std::nullopt;
        return term;
    } catch (const ParseFailure&) {
        return std::nullopt;
    }
}

std::optional<Term> read_literal_term(const Expr& literal) {
    if (literal.unit != TimeUnit::none && literal.unit != TimeUnit::day) return std::nullopt;
    if (literal.kind == Expr::Kind::integer) return make_number_term(literal.number);
    if (literal.kind == Expr::Kind::decimal)
        return make_number_term(literal.number, count_decimals(literal));
    if (literal.kind == Expr::Kind::text)
        return Term{.text = literal.text, .type = {TermType::Kind::text}};
    if (literal.kind == Expr::Kind::date)
        return Term{.number = literal.number, .type = {TermType::Kind::date}};
    if (literal.kind != Expr::Kind::boolean) return std::nullopt;
    return Term{.number = literal.number, .type = {TermType::Kind::boolean}};
}

}  // namespace lang
