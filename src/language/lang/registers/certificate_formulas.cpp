// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/certificate_formulas.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/derived/derived_columns.hpp"
#include "lang/types.hpp"

namespace lang {

using base::Json;

namespace {

/// The record of each certificate has the formulas, beside the keys of its rows.
constexpr std::size_t kShownFormulaBytesMax = 2'048;

/// Spells a literal of a condition as `write_term` does.
std::string spell_row_literal(const Json& value, const Type& type) {
    return type.is_quantity() ? *value.string() : base::write_json(value);
}

/// Returns a described condition as the text of a formula.
std::string spell_row_condition(const Json& condition, const Type& record) {
    const auto member = base::loose::text_or_empty(condition, "member");
    const auto op = base::loose::text_or_empty(condition, "op");
    const Json& value = base::loose::member_or_null(condition, "value");
    if (op == "empty") return fmt::format("{}exists({})", *value.boolean() ? "!" : "", member);
    if (value.boolean() != nullptr) return (*value.boolean() == (op == "eq") ? "" : "!") + member;
    const std::map<std::string, std::string_view> signs{{"eq", "=="}, {"in", "=="}, {"ne", "!="},
                                                        {"lt", "<"},  {"le", "<="}, {"gt", ">"},
                                                        {"ge", ">="}};
    std::vector<std::string> tests;
    for (const Json& item : op == "in" ? *value.array() : Json::Array(1, value))
        tests.push_back(fmt::format("{} {} {}", member, signs.at(op),
                                    spell_row_literal(item, find_field(record, member)->type)));
    return fmt::format("{}", fmt::join(tests, " || "));
}

bool has_conjunct(const Term& term, const std::string& wanted) {
    if (term.operation != Operation::both) return write_term(term) == wanted;
    return has_conjunct(term.parts[0], wanted) || has_conjunct(term.parts[1], wanted);
}

/// Restates one derived column.  Its functions throw the first mistake as a Diagnostic.
class ShownFormulaWriter {
  public:
    ShownFormulaWriter(const Token& name, const Json& described, const File& file)
        : name_{name}, described_{described}, rows_{*described.find("rows")}, file_{file} {}

    /// Returns nullopt while an input changes its type, because only some rows then show it.
    std::optional<Json> run(const DerivedDeclaration& column) {
        if (!column.formula->type.is(TermType::Kind::number)) refuse("it is not a number");
        const auto& linked = find_named(base::loose::text_or_empty(rows_, "collection"));
        for (const Json& condition : *rows_.find("where")->array()) {
            if (condition.find("value") == nullptr) refuse("its rows depend on `today`");
            conditions_.insert(spell_row_condition(condition, linked.type));
        }
        auto tree = restate(*column.formula, Scope::record);
        if (awaits_conversion_) return std::nullopt;
        return Json{Json::Array{name_.text, column.type.decimals, std::move(tree)}};
    }

  private:
    enum class Scope : std::uint8_t { record, row };

    [[noreturn]] void refuse(const std::string& reason, const std::string& hint = {}) const {
        throw Diagnostic{
            name_.position,
            "the certificate cannot show " + quoted(name_.text) + ", because " + reason, hint};
    }

    [[nodiscard]] const Collection& find_named(const std::string& collection) const {
        return *std::ranges::find(file_.collections, collection, &Collection::name);
    }

    Json restate(const Term& term, Scope scope) {
        if (++size_ > kTermsMax) refuse("its formula is too long, with those that it uses");
        if (scope == Scope::row && conditions_.contains(write_term(term))) return true;
        if (term.type.is(TermType::Kind::date) || term.type.is(TermType::Kind::time))
            refuse("its formula uses a date or a time");
        if (term.operation == Operation::literal) return restate_literal(term);
        const auto& row = describe_operation(term.operation);
        if (row.notation == Notation::value) return restate_path(term, scope);
        if (row.notation == Notation::aggregate) return restate_aggregate(term, scope);
        if ((term.operation == Operation::choose || term.operation == Operation::if_error) &&
            !term.type.is(TermType::Kind::number))
            refuse("an `if` or `if_error` in its formula gives no number");
        Json::Array tree(1, std::string{row.word});
        for (const Term& part : term.parts) tree.push_back(restate(part, scope));
        return tree;
    }

    static Json restate_literal(const Term& term) {
        if (term.type.is(TermType::Kind::blank)) return {};
        if (term.type.is(TermType::Kind::boolean)) return term.number != 0;
        if (term.type.is(TermType::Kind::number)) return write_term(term);
        return Json::Array{Json{"quote"}, Json{term.text}};
    }

    Json restate_path(const Term& term, Scope scope) {
        if (term.operation == Operation::column)
            if (const auto* derived = find_derived(find_named(term.collection), term.text))
                return Json::Array{Json{"cell"}, restate(*derived->formula, scope)};
        walk_term(term, [this](const Term& part) {
            if (part.operation == Operation::column &&
                std::ranges::contains(find_named(part.collection).declared.value().members,
                                      part.text, &MemberRules::successor))
                awaits_conversion_ = true;
        });
        const auto path = write_term(term);
        const auto shown =
            base::loose::list_texts(scope == Scope::row ? rows_ : described_, "show");
        if (!awaits_conversion_ && !std::ranges::contains(shown, path))
            refuse("it does not show the input " + quoted(path),
                   "the check page computes the result from the shown values");
        return Json::Array{Json{term.type.is(TermType::Kind::text) ? "text" : "number"},
                           Json{path}};
    }

    Json restate_aggregate(const Term& term, Scope scope) {
        if (scope == Scope::row || term.text != base::loose::text_or_empty(rows_, "collection") ||
            term.parts[0].text != base::loose::text_or_empty(rows_, "by"))
            refuse(quoted(write_term(term)) + " takes other rows than the shown ones");
        const Term* condition = find_row_condition(term);
        for (const auto& shown : conditions_)
            if (condition == nullptr || !has_conjunct(*condition, shown))
                refuse(quoted(write_term(term)) + " takes more rows than the shown ones",
                       "its `where` must have " + quoted(shown));
        // An older check page must fail on the first word, and not ignore the last parts.
        const Term* selection = find_selection(term);
        Json::Array tree{
            Json{std::string{selection ? describe_operation(selection->operation).word : "rows"}},
            Json{std::string{describe_operation(term.operation).word}},
            restate(term.parts[1], Scope::row),
            condition != nullptr ? restate(*condition, Scope::row) : Json{true}};
        if (selection == nullptr) return tree;
        const Term& group = selection->parts[2];
        if (group.operation == Operation::column &&
            find_derived(find_named(group.collection), group.text) != nullptr)
            refuse("the column after `per` is derived");
        tree.push_back(restate(selection->parts[1], Scope::row));
        tree.push_back(restate(group, Scope::row).array()->back());
        return tree;
    }

    const Token& name_;
    const Json& described_;
    const Json& rows_;
    const File& file_;
    std::set<std::string> conditions_;  // each shown row meets these
    int size_ = 0;
    bool awaits_conversion_ = false;
};

}  // namespace

std::string write_shown_formulas(const std::vector<Token>& columns, const Collection& certified,
                                 const Json& described, const File& file) {
    Json::Array formulas;
    for (const Token& name : columns) {
        ShownFormulaWriter writer{name, described, file};
        if (auto formula = writer.run(*find_derived(certified, name.text)))
            formulas.push_back(std::move(*formula));
        if (base::write_json(formulas).size() > kShownFormulaBytesMax)
            throw Diagnostic{name.position, "the formulas of this certificate are too long",
                             "they can have 2 KiB together; show fewer derived columns"};
    }
    return base::write_json(formulas);
}

}  // namespace lang
