// SPDX-License-Identifier: Apache-2.0
#include "lang/clearing.hpp"

#include <algorithm>
#include <set>

#include "lang/expressions.hpp"

namespace lang {

namespace {

/// What an action writes and clears, also in the functions that it calls.
class ActionWrites {
  public:
    ActionWrites(const File& file, const Function& action) {
        std::set<std::string> seen;
        for (std::vector todo{&action}; !todo.empty();) {
            const Function& function = *todo.back();
            todo.pop_back();
            add_body(function.body);
            for (const auto& name : callees(function))
                if (seen.insert(name).second)
                    todo.push_back(&*std::ranges::find(file.functions, name, &Function::name));
        }
    }

    [[nodiscard]] bool writes(const std::string& collection) const {
        return written_.contains(collection);
    }
    [[nodiscard]] bool deletes(const std::string& collection) const {
        return deleted_.contains(collection);
    }
    [[nodiscard]] const std::set<std::string>& cleared_members() const { return cleared_; }

  private:
    static bool is_empty(const Expr& expr) {
        return expr.kind == Expr::Kind::list && expr.parts.empty();
    }

    void add_body(const std::vector<Statement>& body) {
        for (const auto& statement : body) {
            const auto& parts = statement.parts;
            if (statement.kind == Statement::Kind::emit) continue;
            if (statement.kind == Statement::Kind::delete_statement)
                deleted_.insert(parts[0].parts[0].text);
            if (statement.kind == Statement::Kind::assign) add_assignment(parts[0], parts[1]);
            for (const Expr& part : parts) add_literals(part);
            add_body(statement.body);
            add_body(statement.else_body);
        }
    }

    void add_assignment(const Expr& target, const Expr& assigned) {
        const Expr* root = &target;
        while (root->kind == Expr::Kind::member) root = &root->parts[0];
        if (root->collection) written_.insert(root->parts[0].text);
        if (is_empty(assigned) && target.collection) deleted_.insert(target.parts[0].text);
        if (is_empty(assigned) && target.kind == Expr::Kind::member) cleared_.insert(target.text);
        if (assigned.kind != Expr::Kind::object || !target.type.is(Type::Kind::record)) return;
        for (const Field& field : *target.type.fields)
            if (field.type.has_private && find_field(assigned.type, field.name) == nullptr)
                cleared_.insert(field.name);
    }

    void add_literals(const Expr& expr) {
        const std::size_t first = expr.kind == Expr::Kind::with ? 1 : 0;
        for (std::size_t i = 0; i < expr.names.size(); ++i)
            if (is_empty(expr.parts[i + first])) cleared_.insert(expr.names[i]);
        for (const Expr& part : expr.parts) add_literals(part);
    }

    std::set<std::string> written_;  // collections
    std::set<std::string> deleted_;  // collections
    std::set<std::string> cleared_;  // names of members
};

/// Adds the paths of the private values in a type that are not inside of a cleared member.
void add_uncleared(const Type& type, const std::string& path, const std::set<std::string>& cleared,
                   std::vector<std::string>& paths) {
    if (!type.has_private) return;
    if (type.is(Type::Kind::sealed)) return paths.push_back(path);
    if (type.is(Type::Kind::list)) return add_uncleared(*type.item, path + "[…]", cleared, paths);
    for (const Field& field : *type.fields)
        if (!cleared.contains(field.name))
            add_uncleared(field.type, path + '.' + field.name, cleared, paths);
}

std::vector<std::string> uncleared_paths(const Collection& collection,
                                         const std::vector<ActionWrites>& actions) {
    bool is_written = false;
    std::set<std::string> cleared;
    for (const auto& action : actions) {
        if (action.deletes(collection.name)) return {};
        if (!action.writes(collection.name)) continue;
        is_written = true;
        cleared.insert(action.cleared_members().begin(), action.cleared_members().end());
    }
    std::vector<std::string> paths;
    if (is_written) add_uncleared(collection.type, collection.name + "[…]", cleared, paths);
    return paths;
}

}  // namespace

std::vector<Diagnostic> find_uncleared_members(const File& file) {
    std::vector<ActionWrites> actions;
    for (const auto& function : file.functions)
        if (function.is_action) actions.emplace_back(file, function);
    std::vector<Diagnostic> warnings;
    for (const auto& collection : file.collections)
        for (const auto& path : uncleared_paths(collection, actions)) {
            if (warnings.size() == kDiagnosticsMax) return warnings;
            warnings.push_back(
                {.position = collection.position,
                 .message = "no action clears the private value " + quoted(path),
                 .hint = "nodes keep it as long as the record has it; add an action that sets it "
                         "to `none` or deletes the record",
                 .is_warning = true});
        }
    return warnings;
}

}  // namespace lang
