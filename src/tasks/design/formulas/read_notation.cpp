// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <ranges>
#include <tuple>
#include <utility>
#include <vector>

#include "contract/formats.hpp"
#include "design/formulas/notation.hpp"
#include "design/names.hpp"
#include "text/letter_case.hpp"
#include "text/normal_form.hpp"

namespace design {

using lang::FormulaMistake;
using lang::make_term;
using lang::Operation;
using lang::Term;
using lang::TermType;

namespace {

/// Reads the words of a formula.  Each method first skips spaces.
class NotationCursor {
  public:
    explicit NotationCursor(std::string_view formula) : rest_{formula} {}

    std::string_view rest() {
        rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\r\n"), rest_.size()));
        return rest_;
    }
    std::string take(std::size_t size) {
        std::string taken{rest().substr(0, size)};
        rest_.remove_prefix(taken.size());
        return taken;
    }
    /// Capitals do not matter.
    bool accept(std::string_view word) {
        const auto size = word.size();
        if (word.empty() || text::fold_case(rest().substr(0, size)) != text::fold_case(word) ||
            (size < rest_.size() && is_word_byte(word.back()) && is_word_byte(rest_[size])))
            return false;
        take(size);
        return true;
    }
    void expect(std::string_view word) {
        if (!accept(word)) refuse_rest();
    }
    [[noreturn]] void refuse_rest() {
        if (rest().empty())
            refuse_formula("formula_incomplete", "The formula ends too early. A value, a bracket "
                                                 "or a quotation mark is missing.");
        refuse_formula("formula_syntax", "The formula cannot be read from here on: {}",
                       make_label(rest_));
    }
    /// Reads from an opening sign to this one, which is doubled inside.
    std::string take_enclosed(char end) {
        take(1);
        for (std::string inside;; inside += take(1)) {
            const auto size = rest_.find(end);
            if (size == std::string_view::npos) NotationCursor{""}.refuse_rest();
            inside += rest_.substr(0, size);
            rest_.remove_prefix(size + 1);
            if (!rest_.starts_with(end)) return inside;
        }
    }
    std::string take_name() {
        if (rest().starts_with('[')) return take_enclosed(']');
        const auto end =
            std::ranges::find_if(rest_, [](char c) { return !is_word_byte(c) && c != ' '; });
        if (end == rest_.begin()) refuse_rest();
        return text::clean(take(static_cast<std::size_t>(end - rest_.begin())));
    }

  private:
    std::string_view rest_;
};

Term make_truth_term(bool truth) {
    return {.number = truth ? 1 : 0, .type = {TermType::Kind::boolean}};
}

Term chain_terms(Operation operation, const std::vector<Term>& parts) {
    auto chain = parts.front();
    for (const Term& part : parts | std::views::drop(1))
        chain = make_term(operation, {chain, part});
    return chain;
}

Term make_date_difference(const std::vector<Term>& parts) {
    const bool has_unit = parts.size() == 3 && parts[2].operation == Operation::literal;
    const auto unit = has_unit ? text::fold_case(parts[2].text) : "";
    if (unit == "d") return make_term(Operation::subtract, {parts[1], parts[0]});
    if (unit != "y" && unit != "m")
        refuse_formula("formula_datedif", R"(DATEDIF takes two dates, and then "Y", "M" or "D".)");
    return make_term(unit == "y" ? Operation::years : Operation::months, {parts[0], parts[1]});
}

/// Makes a call whose values are in one row.  Requires: it has at least one.
Term make_row_call(Operation operation, std::vector<Term> parts) {
    const bool rounds = operation == Operation::round || operation == Operation::round_up ||
                        operation == Operation::round_down;
    if ((rounds || operation == Operation::sum_of) && parts.size() == 1)
        parts.push_back(lang::make_number_term(0));
    if (operation == Operation::choose && parts.size() == 2) parts.emplace_back();
    if (operation == Operation::years) return make_date_difference(parts);
    if (operation == Operation::sum_of) return chain_terms(Operation::add, parts);
    if (operation == Operation::both || operation == Operation::either)
        return chain_terms(operation, parts);
    if (operation == Operation::invert && parts.size() == 1) return negate_condition(parts[0]);
    if (operation == Operation::least_of) operation = Operation::least;
    if (operation == Operation::greatest_of) operation = Operation::greatest;
    auto call = make_term(operation, std::move(parts));
    return operation == Operation::exists ? make_term(Operation::invert, {call}) : call;
}

class NotationReader {
  public:
    NotationReader(std::string_view formula, const FormulaScope& scope, std::string collection)
        : cursor_{formula}, scope_{scope}, collection_{std::move(collection)} {}

    Term run() {
        cursor_.accept("=");
        auto term = read_infix();
        if (!cursor_.rest().empty()) cursor_.refuse_rest();
        return term;
    }

  private:
    using LabelsByName = std::vector<std::pair<std::string, std::string>>;

    Term read_infix(int rank = lang::kComparisonRank) {
        if (rank == lang::kPrefixRank) return read_signed();
        auto left = read_infix(rank + 1);
        while (const auto operation = accept_operator(rank)) {
            auto right = read_infix(rank + 1);
            if (rank == lang::kComparisonRank) {
                read_shown_value(left, right);
                read_shown_value(right, left);
            }
            left = make_term(*operation, {std::move(left), std::move(right)});
        }
        if (cursor_.accept("&")) refuse_function("&", scope_);
        return left;
    }

    std::optional<Operation> accept_operator(int rank) {
        for (const auto& [operation, english, german] : list_formula_words())
            if (german.empty() && lang::describe_operation(operation).rank == rank &&
                cursor_.accept(english))
                return operation;
        return std::nullopt;
    }

    /// A user compares a column with what its cells show: the label of a choice, or yes and no.
    void read_shown_value(const Term& column, Term& value) const {
        if (column.operation == Operation::follow) return read_shown_value(column.parts[1], value);
        if (column.operation != Operation::column || value.operation != Operation::literal ||
            !value.type.is(TermType::Kind::text))
            return;
        const auto shown = text::fold_case(value.text);
        if (const auto path = column.collection + '.' + column.text; scope_.choices.contains(path))
            value.text = scope_.read_choice(path, value.text);
        if (!column.type.is(TermType::Kind::boolean)) return;
        if (std::ranges::contains(std::array{"yes", "y", "ja", "x"}, shown))
            value = make_truth_term(true);
        if (std::ranges::contains(std::array{"no", "n", "nein"}, shown))
            value = make_truth_term(false);
    }

    Term read_signed() {
        if (++depth_ > lang::kTermDepthMax)
            throw FormulaMistake{FormulaMistake::Kind::too_long, {}};
        cursor_.accept("+");
        auto term =
            cursor_.accept("-") ? make_term(Operation::negate, {read_signed()}) : read_value();
        --depth_;
        if (!cursor_.accept("%")) return term;
        return make_term(Operation::multiply, {term, lang::make_number_term(1, 2)});
    }

    Term read_value() {
        const auto rest = cursor_.rest();
        if (const auto day = contract::parse_date(rest.substr(0, 10))) {
            cursor_.take(10);
            return {.number = *day, .type = {TermType::Kind::date}};
        }
        if (rest.find_first_of("0123456789") == 0) return read_number();
        if (rest.starts_with('"')) {
            const auto inside = cursor_.take_enclosed('"');
            return {.text = inside,
                    .type = {inside.empty() ? TermType::Kind::blank : TermType::Kind::text}};
        }
        if (cursor_.accept("(")) {
            auto inner = read_infix();
            cursor_.expect(")");
            return inner;
        }
        for (const auto& [operation, english, german] : list_formula_words())
            if (auto ahead = cursor_; !german.empty() &&
                                      (ahead.accept(english) || ahead.accept(german)) &&
                                      ahead.accept("(")) {
                cursor_ = ahead;
                return read_call(operation);
            }
        if (auto column = accept_column(collection_)) return read_path(std::move(*column));
        const bool is_true = cursor_.accept("TRUE") || cursor_.accept("WAHR");
        if (!is_true && !cursor_.accept("FALSE") && !cursor_.accept("FALSCH")) refuse_name();
        cursor_.accept("()");
        return make_truth_term(is_true);
    }

    Term read_number() {
        const auto rest = cursor_.rest();
        const auto count_digits = [&](std::size_t from) {
            return std::min(rest.find_first_not_of("0123456789", from), rest.size()) - from;
        };
        const auto whole = count_digits(0);
        const bool has_mark = rest.find_first_of(scope_.is_german ? ".," : ".") == whole;
        const auto decimals = has_mark ? count_digits(whole + 1) : 0;
        const auto written = cursor_.take(decimals > 0 ? whole + 1 + decimals : whole);
        const auto digits = std::string{written}.erase(whole, 1);
        const auto scale = static_cast<int>(decimals) + (cursor_.accept("%") ? 2 : 0);
        const bool may_have_thousands =
            scope_.is_german && decimals == 3 && written[whole] == '.' && written[0] != '0';
        if (may_have_thousands || digits.size() > 15)
            refuse_formula("formula_number",
                           "Write the number {} with at most 15 digits, and with no separator for "
                           "thousands.",
                           make_label(written));
        return lang::make_number_term(std::stoll(digits), scale);
    }

    Term read_call(Operation operation) {
        if (cursor_.accept(")")) {
            if (operation == Operation::today) return {operation};
            throw FormulaMistake{FormulaMistake::Kind::operands, {}, operation};
        }
        const bool is_total =
            lang::describe_operation(operation).notation == lang::Notation::aggregate;
        if (is_total)
            if (auto term = read_referring(operation)) return std::move(*term);
        if (operation == Operation::average_of) refuse_whole_column(operation);
        std::vector<Term> parts;
        do parts.push_back(read_infix());
        while (cursor_.accept(",") || cursor_.accept(";"));
        if (is_total && cursor_.accept("WHERE")) refuse_whole_column(operation);
        cursor_.expect(")");
        if (is_total && parts.size() == 1 && !scope_.names_cells) refuse_whole_column(operation);
        return make_row_call(operation, std::move(parts));
    }

    [[noreturn]] void refuse_whole_column(Operation total) const {
        if (total == Operation::count_of)
            refuse_formula("formula_count",
                           "COUNT takes a table whose records refer to this one, as in "
                           "COUNT(Payments). The row below the table counts a whole column.");
        if (total == Operation::average_of)
            refuse_formula("formula_mean",
                           "{0} takes the records that refer to this one, as in "
                           "{0}(Payments.Amount). Within a record, divide a sum. The row below the "
                           "table has the mean of a whole column.",
                           name_operation(total, scope_));
        refuse_formula("formula_whole_column",
                       "{0} cannot take a whole column of this table. The row below the table has "
                       "such totals. Give it several values, as in {0}(Fee, Tax), or the records "
                       "that refer to this one, as in {0}(Payments.Amount).",
                       name_operation(total, scope_));
    }

    /// Returns nothing if the values of the call are in the same row.
    std::optional<Term> read_referring(Operation operation) {
        const bool counts = operation == Operation::count_of;
        const auto start = cursor_;
        const auto own = accept_column(collection_);
        const bool is_own_path =
            own && cursor_.accept(".") &&
            !find_column(scope_.tables, collection_, own->text)->target.empty();
        cursor_ = start;
        const auto table = accept_table();
        if (!table && counts) refuse_whole_column(operation);
        if (!counts && (!table || !cursor_.accept(".") ||
                        (is_own_path && scope_.list_references(*table, collection_).empty()))) {
            cursor_ = start;
            return std::nullopt;
        }
        if (*table == collection_ && scope_.list_references(*table, collection_).empty())
            refuse_whole_column(operation);
        const auto outer = std::exchange(collection_, *table);
        const auto each = counts ? lang::make_number_term(1) : read_each();
        std::vector<Term> parts{read_reference(*table, outer), each};
        std::optional<Term> condition;
        if (cursor_.accept("WHERE")) condition = read_infix();
        if (cursor_.accept("WITH")) condition = read_selection(std::move(condition));
        if (condition) parts.push_back(std::move(*condition));
        collection_ = outer;
        cursor_.expect(")");
        auto term = make_term(operation, std::move(parts));
        term.text = *table;
        return term;
    }

    /// Reads what each referring record gives: a column, or a calculation in brackets.
    Term read_each() {
        if (auto ahead = cursor_; ahead.accept("(")) return read_signed();
        return read_path(expect_column(collection_));
    }

    Term read_selection(std::optional<Term> condition) {
        const bool is_highest = cursor_.accept("HIGHEST");
        if (!is_highest) cursor_.expect("LOWEST");
        auto rank = read_path(expect_column(collection_));
        cursor_.expect("PER");
        return lang::make_selection(is_highest ? Operation::highest_per : Operation::lowest_per,
                                    std::move(condition), std::move(rank),
                                    read_path(expect_column(collection_)));
    }

    Term read_reference(const std::string& table, const std::string& target) {
        const auto names = scope_.list_references(table, target);
        if (names.empty())
            refuse_formula("formula_unlinked", "No column of {} refers to this table.",
                           scope_.label_of(table));
        auto name = names.size() == 1 ? names[0] : "";
        if (cursor_.accept("BY")) name = expect_column(table).text;
        if (!std::ranges::contains(names, name))
            refuse_formula("formula_by", "Say which column refers to this table, as in BY [{}].",
                           scope_.label_of(table, names[0]));
        return {Operation::column, {}, name};
    }

    Term read_path(Term column) {
        if (!cursor_.accept(".")) return column;
        const auto& target = find_column(scope_.tables, column.collection, column.text)->target;
        if (!scope_.tables.contains(target))
            refuse_formula("formula_reference",
                           "{} is not a reference to a table of this register.",
                           scope_.label_of(column.collection, column.text));
        return make_term(Operation::follow, {column, read_path(expect_column(target))});
    }

    Term expect_column(const std::string& table) {
        auto column = accept_column(table);
        if (!column) refuse_name();
        return std::move(*column);
    }

    std::optional<Term> accept_column(const std::string& table) {
        LabelsByName known;
        for (const auto& column : scope_.tables.at(table))
            known.emplace_back(column.name, scope_.label_of(table, column.name));
        const auto name = accept_name(known);
        if (!name) return std::nullopt;
        return Term{.operation = Operation::column,
                    .text = *name,
                    .type = find_column(scope_.tables, table, *name)->type,
                    .collection = table};
    }

    std::optional<std::string> accept_table() {
        LabelsByName known;
        for (const auto& name : scope_.tables | std::views::keys)
            known.emplace_back(name, scope_.label_of(name));
        return accept_name(known);
    }

    /// The longest spelling wins, then the one with the same capitals, then a label.
    std::optional<std::string> accept_name(const LabelsByName& known) {
        auto after = cursor_;
        const bool has_brackets = cursor_.rest().starts_with('[');
        const auto typed = has_brackets ? after.take_enclosed(']') : std::string{cursor_.rest()};
        std::tuple<std::size_t, bool, bool, std::string> best;
        for (const auto& [name, label] : known)
            for (const auto& spelling : {label, name})
                if (NotationCursor ahead{typed};
                    ahead.accept(spelling) &&
                    (has_brackets ? ahead.rest().empty()
                                  : spelling.find_first_of(kFormulaSigns) == std::string::npos))
                    best = std::max(best, {spelling.size(), typed.starts_with(spelling),
                                           spelling == label, name});
        if (std::get<std::size_t>(best) == 0) return std::nullopt;
        if (!has_brackets) after.take(std::get<std::size_t>(best));
        cursor_ = after;
        return std::get<std::string>(best);
    }

    [[noreturn]] void refuse_name() {
        const auto start = cursor_;
        if (const auto table = accept_table(); table && cursor_.accept("."))
            refuse_formula(
                "formula_table",
                "{} is a table. Write it inside SUM, COUNT, AVERAGE, MIN or MAX, or begin with "
                "the column that refers to it.",
                scope_.label_of(*table));
        cursor_ = start;
        const auto name = make_label(cursor_.take_name());
        if (cursor_.accept("(")) refuse_function(name, scope_);
        refuse_formula("formula_column",
                       "No column is called {}. Put a name with signs in [brackets], and a text in "
                       "\"quotation marks\".",
                       name);
    }

    NotationCursor cursor_;
    const FormulaScope& scope_;
    std::string collection_;  // whose columns the names mean
    int depth_ = 0;
};

}  // namespace

Term negate_condition(const Term& condition) {
    const bool tests_blank = condition.operation == Operation::invert &&
                             condition.parts.size() == 1 &&
                             condition.parts[0].operation == Operation::exists;
    return tests_blank ? condition.parts[0] : make_term(Operation::invert, {condition});
}

Term read_notation(std::string_view formula, const FormulaScope& scope,
                   const std::string& collection) {
    const auto cleaned = text::clean(formula);
    if (base::code_points(cleaned) > kFormulaCharactersMax)
        throw FormulaMistake{FormulaMistake::Kind::too_long, {}};
    return NotationReader{cleaned, scope, collection}.run();
}

}  // namespace design
