// SPDX-License-Identifier: Apache-2.0
#include "lang/derived/tables.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <initializer_list>
#include <ranges>

#include "contract/formats.hpp"

namespace lang {

namespace {

constexpr int kQuotientDecimalsMin = 2;

/// A formula uses a derived column that has no type yet.
struct UncheckedInput {};

bool fits_signature(const Term& term, std::string_view signature) {
    const bool repeats = signature.starts_with('*');
    if (repeats ? term.parts.empty() : term.parts.size() + 1 != signature.size()) return false;
    for (std::size_t i = 0; i < term.parts.size(); ++i) {
        const auto type = term.parts[i].type;
        const auto kind = type.is(TermType::Kind::time) ? TermType::Kind::date : type.kind;
        if (kind != TermType::Kind::blank && static_cast<char>(kind) != signature[repeats ? 1 : i])
            return false;
    }
    return true;
}

TermType::Kind find_result_kind(const Term& term) {
    const auto& row = describe_operation(term.operation);
    for (const auto letters : std::views::split(row.signatures, ' '))
        if (fits_signature(term, {letters.begin(), letters.end()}))
            return static_cast<TermType::Kind>(letters.back());
    std::vector<std::string> given;
    for (std::size_t i = row.notation == Notation::aggregate ? 1 : 0; i < term.parts.size(); ++i)
        given.push_back(write_term_type(term.parts[i].type));
    throw FormulaMistake{
        FormulaMistake::Kind::operands,
        {term.position,
         fmt::format("`{}` cannot be used with {}", row.word, fmt::join(given, " and ")), ""},
        term.operation};
}

int read_rounding_digits(const Term& call) {
    const Term& digits = call.parts[1];
    if (digits.operation != Operation::literal || digits.type != TermType{TermType::Kind::number} ||
        std::abs(digits.number) > contract::kDeclaredDecimalsMax)
        throw FormulaMistake{FormulaMistake::Kind::digits,
                             {call.position,
                              "the number of decimals must be a literal from -9 to 9",
                              "write round(x, 2)"}};
    return static_cast<int>(digits.number);
}

TermType infer_term_type(const Term& term) {
    const auto is_any = [&](std::initializer_list<Operation> operations) {
        return std::ranges::contains(operations, term.operation);
    };
    const auto kind = find_result_kind(term);
    if (is_any({Operation::floor, Operation::add_months, Operation::year, Operation::month,
                Operation::day, Operation::years, Operation::months}))
        return {kind};
    const bool has_time = std::ranges::any_of(
        term.parts, [](const Term& part) { return part.type.is(TermType::Kind::time); });
    if (kind == TermType::Kind::date && has_time) return {TermType::Kind::time};
    if (kind != TermType::Kind::number) return {kind};
    if (is_any({Operation::round, Operation::round_up, Operation::round_down}))
        return {kind, std::max(read_rounding_digits(term), 0)};
    int decimals =
        has_time || is_any({Operation::divide, Operation::average_of}) ? kQuotientDecimalsMin : 0;
    for (const Term& part : term.parts)
        decimals = term.operation == Operation::multiply ? decimals + part.type.decimals
                                                         : std::max(decimals, part.type.decimals);
    return {kind, decimals};
}

/// Checks one column.  Throws FormulaMistake or UncheckedInput.
class TermChecker {
  public:
    TermChecker(const FormulaTables& tables, const std::map<std::string, Term>& constants,
                FormulaColumn& column, int level)
        : tables_{tables}, constants_{constants}, column_{column}, level_{level} {}

    void run(const std::string& collection) {
        check_term(*column_.formula, collection);
        const auto result = column_.formula->type;
        if (result.is(TermType::Kind::blank) || result.is(TermType::Kind::other))
            refuse_result("a derived column must be a number, date, time, string or Boolean");
        if (column_.type.is(TermType::Kind::blank))
            column_.type = {result.kind, std::min(result.decimals, contract::kDeclaredDecimalsMax)};
        if (column_.type.kind != result.kind)
            refuse_result(fmt::format("this formula gives {}, not {}", write_term_type(result),
                                      write_term_type(column_.type)));
        column_.level = level_;
    }

  private:
    [[noreturn]] void refuse_result(const std::string& message) const {
        throw FormulaMistake{FormulaMistake::Kind::result, {column_.position, message, ""}};
    }

    [[noreturn]] static void refuse_name(const Term& term, const std::string& message,
                                         const std::string& hint = {}) {
        throw FormulaMistake{FormulaMistake::Kind::name, {term.position, message, hint}};
    }

    void check_term(Term& term, const std::string& collection) {
        if (term.operation == Operation::column && constants_.contains(term.text) &&
            find_column(tables_, collection, term.text) == nullptr)
            term = constants_.at(term.text);
        if (term.operation == Operation::literal) return;
        if (is_column_path(term)) return check_path(term, collection);
        if (describe_operation(term.operation).notation == Notation::aggregate)
            check_referring(term, collection);
        else
            for (Term& part : term.parts) check_term(part, collection);
        term.type = infer_term_type(term);
    }

    void check_path(Term& term, const std::string& collection) {
        const bool follows = term.operation == Operation::follow;
        const auto& first = check_column(follows ? term.parts[0] : term, collection);
        if (!follows) return;
        if (first.target.empty()) refuse_name(term, quoted(first.name) + " is not a `ref`");
        add_link(term, first.target);
        check_path(term.parts[1], first.target);
        term.type = term.parts[1].type;
    }

    void check_referring(Term& term, const std::string& collection) {
        add_link(term, term.text);
        if (Term& reference = term.parts[0];
            check_column(reference, term.text).target != collection)
            refuse_name(reference,
                        quoted(reference.text) + " is not a " + quoted("ref " + collection));
        if (Term& each = term.parts[1]; is_column_path(each))
            check_path(each, term.text);
        else
            check_term(each, term.text);
        if (term.parts.size() > 2) check_term(term.parts[2], term.text);
    }

    void add_link(const Term& term, const std::string& collection) {
        if (!tables_.contains(collection))
            refuse_name(term, "this contract declares no collection " + quoted(collection),
                        "a derived column reads only declared collections of its own contract");
        column_.reads.insert(collection);
    }

    const FormulaColumn& check_column(Term& term, const std::string& collection) {
        const auto* input = find_column(tables_, collection, term.text);
        if (input == nullptr) {
            std::vector<std::string> names;
            for (const auto& other : tables_.at(collection)) names.push_back(other.name);
            refuse_name(term, collection + " has no column " + quoted(term.text),
                        suggest_name(term.text, names));
        }
        if (input->formula && (input->level == 0 || input->level == level_)) throw UncheckedInput{};
        term.collection = collection;
        term.type = input->type;
        column_.is_private = column_.is_private || input->is_private;
        column_.reads.insert(input->reads.begin(), input->reads.end());
        return *input;
    }

    const FormulaTables& tables_;
    const std::map<std::string, Term>& constants_;
    FormulaColumn& column_;
    int level_;
};

}  // namespace

const FormulaColumn* find_column(const FormulaTables& tables, const std::string& collection,
                                 std::string_view name) {
    const auto table = tables.find(collection);
    if (table == tables.end()) return nullptr;
    const auto found = std::ranges::find(table->second, name, &FormulaColumn::name);
    return found == table->second.end() ? nullptr : &*found;
}

std::vector<FormulaMistake> check_formulas(FormulaTables& tables,
                                           const std::map<std::string, Term>& constants) {
    std::vector<std::pair<std::string, FormulaColumn*>> waiting;
    for (auto& [collection, columns] : tables)
        for (auto& column : columns) {
            column.level = 0;
            if (column.formula) waiting.emplace_back(collection, &column);
        }
    std::vector<FormulaMistake> mistakes;
    for (int level = 1; level <= kDerivedChainMax; ++level)
        std::erase_if(waiting, [&](const auto& one) {
            try {
                TermChecker{tables, constants, *one.second, level}.run(one.first);
            } catch (const FormulaMistake& mistake) {
                mistakes.push_back(mistake);
            } catch (const UncheckedInput&) {
                return false;
            }
            return true;
        });
    if (!mistakes.empty() || waiting.empty()) return mistakes;
    const auto& first = *waiting.front().second;
    return {{FormulaMistake::Kind::cycle,
             {first.position,
              "formulas that use each other leave " + quoted(first.name) + " without a value",
              fmt::format("derived columns form no circle, and no chain of more than {}",
                          kDerivedChainMax)}}};
}

}  // namespace lang
