// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/emptied_cells.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <utility>

#include "lang/expressions.hpp"
#include "lang/registers/source_writer.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

/// How one function or condition uses private members.
class PrivateMemberUses {
  public:
    explicit PrivateMemberUses(const Function& function)
        : argument_count_{function.is_action ? function.parameters.size() : 0} {
        add_body(function.body);
    }

    PrivateMemberUses(const Condition& condition, const Collection& collection) {
        const auto& tokens = condition.tokens;
        for (const auto first : find_member_uses(condition, collection)) {
            auto last = first;
            const Field* field = find_field(collection.type, tokens[first].text);
            for (; field != nullptr && field->type.is(Type::Kind::record) &&
                   last + 2 < tokens.size() && tokens[last + 1].text == ".";
                 last += 2)
                field = find_field(field->type, tokens[last + 2].text);
            if (field == nullptr || !field->type.is(Type::Kind::sealed)) continue;
            if (first > 1 && tokens[first - 2].text == "exists" && tokens[first - 1].text == "(")
                tested_.emplace_back(tokens[first - 2].position, field->name);
            else
                handled_.insert(field->name);
        }
    }

    void add_warnings(std::vector<Diagnostic>& warnings) const {
        for (const auto& [position, name] : tested_)
            if (!handled_.contains(name) && warnings.size() < kDiagnosticsMax &&
                !std::ranges::contains(warnings, position, &Diagnostic::position))
                warnings.push_back({position,
                                    "`exists` stays true after the private value " + quoted(name) +
                                        " was emptied or erased",
                                    "to test for a value, write `exists(x) && x != none`", true});
    }

  private:
    static bool is_private_member(const Expr& expr) {
        return expr.kind == Expr::Kind::member && expr.type.is(Type::Kind::sealed);
    }

    /// For an argument, `exists` says whether the caller has given it.
    [[nodiscard]] bool is_argument(const Expr& expr) const {
        if (expr.kind != Expr::Kind::member)
            return expr.variable >= 0 && std::cmp_less(expr.variable, argument_count_);
        return expr.is_optional_argument || is_argument(expr.parts.front());
    }

    void add_body(const std::vector<Statement>& body) {
        for (const auto& statement : body) {
            const auto& parts = statement.parts;
            const bool stores_value =
                statement.kind == Statement::Kind::assign && !is_none(parts.back());
            for (std::size_t i = stores_value ? 1 : 0; i < parts.size(); ++i) add_expr(parts[i]);
            add_body(statement.body);
            add_body(statement.else_body);
        }
    }

    void add_expr(const Expr& expr) {
        if (expr.kind == Expr::Kind::call && expr.text == "exists") {
            if (const Expr& what = expr.parts.front();
                is_private_member(what) && !is_argument(what))
                tested_.emplace_back(expr.position, what.text);
            return;
        }
        if (is_private_member(expr) && !is_argument(expr)) handled_.insert(expr.text);
        for (const Expr& part : expr.parts) add_expr(part);
    }

    std::size_t argument_count_ = 0;
    std::vector<std::pair<Position, std::string>> tested_;  // by `exists`
    std::set<std::string> handled_;                         // read or cleared
};

/// Clients know the check that makes a column required, and refuse to empty its cells.  It has a
/// second part while the column replaces another one.
bool makes_column_required(const Condition& check, const Declaration& declared) {
    const auto& tokens = check.tokens;
    return tokens.size() >= 4 && tokens[0].text == "exists" &&
           (tokens.size() == 4 ||
            std::ranges::contains(declared.members, tokens[2].text, &MemberRules::successor));
}

}  // namespace

std::vector<Diagnostic> find_tests_of_emptied_cells(const File& file) {
    std::vector<Diagnostic> warnings;
    for (const auto& function : file.functions)
        if (function.generated_for.empty()) PrivateMemberUses{function}.add_warnings(warnings);
    for (const auto& collection : file.collections) {
        if (!collection.declared) continue;
        const auto& declared = *collection.declared;
        for (const auto& check : declared.checks)
            if (!makes_column_required(check, declared))
                PrivateMemberUses{check, collection}.add_warnings(warnings);
        for (const auto* rights : {&declared.rights, &declared.updates})
            for (const auto& right : *rights)
                if (right.condition)
                    PrivateMemberUses{*right.condition, collection}.add_warnings(warnings);
    }
    return warnings;
}

}  // namespace lang
