// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "design/formulas/notation.hpp"

namespace design {

using lang::Operation;
using lang::Term;
using lang::TermType;

namespace {

std::string enclose_text(char begin, const std::string& inside, char end) {
    std::string enclosed(1, begin);
    for (const char c : inside) enclosed.append(c == end ? 2 : 1, c);
    return enclosed + end;
}

std::string enclose_label(const std::string& label) {
    const bool is_word =
        std::ranges::all_of(label, is_word_byte) && (label[0] < '0' || label[0] > '9');
    return is_word ? label : enclose_text('[', label, ']');
}

/// The language has operators for some functions of a spreadsheet.
int rank_in_notation(const Term& term) {
    const auto words = list_formula_words();
    const auto word = std::ranges::find(words, term.operation, &FormulaWord::operation);
    return word != words.end() && word->german.empty()
               ? lang::describe_operation(term.operation).rank
               : lang::kValueRank;
}

class NotationWriter {
  public:
    explicit NotationWriter(const FormulaScope& scope) : scope_{scope} {}

    [[nodiscard]] std::string write(const Term& term, int outer_rank = 0) const {
        const int rank = rank_in_notation(term);
        const auto& parts = term.parts;
        if (rank < outer_rank) return '(' + write(term) + ')';
        if (term.operation == Operation::literal) return write_value(term);
        if (term.operation == Operation::column) return write_column(term);
        if (term.operation == Operation::follow) return write(parts[0]) + '.' + write(parts[1]);
        if (term.operation == Operation::negate) return '-' + write(parts[0], rank);
        if (rank == lang::kValueRank) return write_call(term);
        return fmt::format("{} {} {}", write(label_choice(parts[0], parts[1]), rank),
                           name_operation(term.operation, scope_),
                           write(label_choice(parts[1], parts[0]), rank + 1));
    }

  private:
    [[nodiscard]] std::string write_value(const Term& literal) const {
        if (literal.type.is(TermType::Kind::text) || literal.type.is(TermType::Kind::blank))
            return enclose_text('"', literal.text, '"');
        if (literal.type.is(TermType::Kind::boolean) && scope_.is_german)
            return literal.number != 0 ? "WAHR" : "FALSCH";
        if (literal.type.is(TermType::Kind::boolean)) return literal.number != 0 ? "TRUE" : "FALSE";
        auto written = lang::write_term(literal);
        if (scope_.is_german) std::ranges::replace(written, '.', ',');
        return written;
    }

    /// Only the names tell two columns with the same label apart.
    [[nodiscard]] std::string write_column(const Term& column) const {
        const auto label = scope_.label_of(column.collection, column.text);
        const auto count =
            std::ranges::count_if(scope_.tables.at(column.collection), [&](const auto& other) {
                return scope_.label_of(column.collection, other.name) == label;
            });
        return enclose_label(count == 1 ? label : column.text);
    }

    [[nodiscard]] Term label_choice(const Term& value, const Term& column) const {
        if (column.operation == Operation::follow) return label_choice(value, column.parts[1]);
        const auto label =
            scope_.labels.find(column.collection + '.' + column.text + '=' + value.text);
        if (value.operation != Operation::literal || label == scope_.labels.end()) return value;
        return {.text = label->second, .type = value.type};
    }

    [[nodiscard]] std::string spell_call(Operation operation, const std::string& inside) const {
        return name_operation(operation, scope_) + '(' + inside + ')';
    }

    [[nodiscard]] std::string write_call(const Term& call) const {
        const auto operation = call.operation;
        if (lang::describe_operation(operation).notation == lang::Notation::aggregate)
            return spell_call(operation, write_referring(call));
        if (operation == Operation::invert && call.parts[0].operation == Operation::exists)
            return spell_call(Operation::exists, write_values(call.parts[0]));
        const auto written = spell_call(operation, write_values(call));
        return operation == Operation::exists ? spell_call(Operation::invert, written) : written;
    }

    [[nodiscard]] std::string write_values(const Term& call) const {
        const bool chains =
            call.operation == Operation::both || call.operation == Operation::either;
        std::vector<std::string> values;
        values.reserve(call.parts.size() + 1);
        for (const Term& part : call.parts)
            values.push_back(chains && part.operation == call.operation ? write_values(part)
                                                                        : write(part));
        if (call.operation == Operation::years) values.emplace_back(R"("Y")");
        if (call.operation == Operation::months) values.emplace_back(R"("M")");
        return fmt::format("{}", fmt::join(values, scope_.is_german ? "; " : ", "));
    }

    [[nodiscard]] std::string write_referring(const Term& call) const {
        auto written = enclose_label(scope_.label_of(call.text));
        if (const Term& each = call.parts[1]; call.operation != Operation::count_of)
            written += lang::is_column_path(each) ? '.' + write(each) : ".(" + write(each) + ')';
        const auto& target = find_column(scope_.tables, call.text, call.parts[0].text)->target;
        if (scope_.list_references(call.text, target).size() > 1)
            written += " BY " + write(call.parts[0]);
        if (const Term* condition = lang::find_row_condition(call))
            written += " WHERE " + write(*condition);
        if (const Term* best = lang::find_selection(call))
            written += fmt::format(" WITH {} {} PER {}",
                                   best->operation == Operation::lowest_per ? "LOWEST" : "HIGHEST",
                                   write(best->parts[1]), write(best->parts[2]));
        return written;
    }

    const FormulaScope& scope_;
};

}  // namespace

std::string write_notation(const Term& term, const FormulaScope& scope) {
    return NotationWriter{scope}.write(term);
}

}  // namespace design
