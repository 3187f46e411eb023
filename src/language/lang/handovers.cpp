// SPDX-License-Identifier: Apache-2.0
#include "lang/handovers.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "lang/ownership.hpp"

namespace lang {

namespace {

class HandoverSearch {
  public:
    explicit HandoverSearch(File& file) : file_{file} {}

    std::vector<Statement*> run() && {
        for (auto known = std::string::npos;
             std::exchange(known, holders_.size()) != holders_.size();) {
            writes_.clear();
            for (auto& function : file_.functions) {
                function_ = function.name;
                visit(function.body);
            }
        }
        return std::move(writes_);
    }

  private:
    [[nodiscard]] bool sets_owner(const Expr& value) const {
        if (value.kind == Expr::Kind::name) return holders_.contains({function_, value.text});
        if (value.kind == Expr::Kind::call) return holders_.contains({value.text, ""});
        return std::ranges::contains(value.names, kOwnerMember) ||
               (value.kind == Expr::Kind::with && sets_owner(value.parts[0]));
    }

    [[nodiscard]] bool is_owned_record(const Expr& target) const {
        return target.kind == Expr::Kind::index &&
               std::ranges::any_of(file_.collections, [&](const Collection& collection) {
                   return collection.is_owned && collection.name == target.parts[0].text;
               });
    }

    void visit_calls(const Expr& expr) {
        for (const Expr& part : expr.parts) visit_calls(part);
        if (expr.kind != Expr::Kind::call) return;
        const auto called = std::ranges::find(file_.functions, expr.text, &Function::name);
        if (called == file_.functions.end()) return;
        for (std::size_t i = 0; i < std::min(expr.parts.size(), called->parameters.size()); ++i)
            if (sets_owner(expr.parts[i])) holders_.emplace(expr.text, called->parameters[i].name);
    }

    void visit_assignment(Statement& statement) {
        const Expr& target = statement.parts[0];
        if (target.kind == Expr::Kind::member && target.text == kOwnerMember &&
            target.parts[0].kind == Expr::Kind::name)
            holders_.emplace(function_, target.parts[0].text);
        if (!sets_owner(statement.parts[1])) return;
        if (target.kind == Expr::Kind::name) holders_.emplace(function_, target.text);
        if (is_owned_record(target)) writes_.push_back(&statement);
    }

    void visit(std::vector<Statement>& body) {
        using enum Statement::Kind;
        for (auto& statement : body) {
            for (const Expr& part : statement.parts) visit_calls(part);
            if (statement.kind == assign) visit_assignment(statement);
            if ((statement.kind == let || statement.kind == return_statement) &&
                !statement.parts.empty() && sets_owner(statement.parts[0]))
                holders_.emplace(function_, statement.name);
            visit(statement.body);
            visit(statement.else_body);
        }
    }

    File& file_;
    std::string function_;
    /// The function and the variable that can hold such a value.  An empty name is the result.
    std::set<std::pair<std::string, std::string>> holders_;
    std::vector<Statement*> writes_;
};

}  // namespace

std::vector<Statement*> find_handovers(File& file) {
    if (std::ranges::none_of(file.collections, &Collection::is_owned)) return {};
    return HandoverSearch{file}.run();
}

}  // namespace lang
