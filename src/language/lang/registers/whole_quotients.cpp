// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/whole_quotients.hpp"

#include <cstdint>
#include <map>

#include "contract/ports.hpp"

namespace lang {

namespace {

class QuotientFinder {
  public:
    QuotientFinder(const Function& function, std::vector<Diagnostic>& warnings)
        : is_generated_{!function.generated_for.empty()}, warnings_{warnings} {}

    void visit(const std::vector<Statement>& body) {
        for (const auto& statement : body) {
            for (const Expr& part : statement.parts) visit(part, false);
            if (is_generated_ && statement.kind == Statement::Kind::let)
                results_[statement.variable] = &statement.parts.front();
            visit(statement.body);
            visit(statement.else_body);
        }
    }

  private:
    void visit(const Expr& expr, bool expects_fraction) {
        const bool is_whole = expr.type.is(Type::Kind::integer);
        const bool is_operator = expr.kind == Expr::Kind::binary || expr.kind == Expr::Kind::unary;
        if (expects_fraction && is_whole && is_operator && expr.text == "/")
            warnings_.push_back({expr.position, "this integer division drops the remainder",
                                 "write `round(a, 2) / b` for a quotient with 2 decimals", true});
        if (expects_fraction && is_whole && results_.contains(expr.variable))
            visit(*results_.at(expr.variable), true);
        const bool is_port = expr.kind == Expr::Kind::port;
        const bool passes_on =
            (is_port && expr.number == static_cast<std::int64_t>(contract::Port::SCALE)) ||
            ((is_port || is_operator) && expr.type.is(Type::Kind::decimal)) ||
            (is_operator && expects_fraction);
        for (const Expr& part : expr.parts) visit(part, passes_on);
    }

    bool is_generated_;
    std::map<int, const Expr*> results_;  // generated code puts that of a formula into a variable
    std::vector<Diagnostic>& warnings_;
};

}  // namespace

std::vector<Diagnostic> find_whole_quotients(const File& file) {
    std::vector<Diagnostic> warnings;
    for (const auto& function : file.functions)
        QuotientFinder{function, warnings}.visit(function.body);
    return warnings;
}

}  // namespace lang
