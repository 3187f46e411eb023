// SPDX-License-Identifier: Apache-2.0
#include "lang/checker.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "contract/contract.hpp"
#include "lang/builtins.hpp"
#include "lang/expressions.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/registers/literals.hpp"
#include "lang/registers/quantities.hpp"
#include "lang/registers/readers.hpp"
#include "lang/registers/reasons.hpp"
#include "lang/registers/sign_offs.hpp"

namespace lang {

namespace {

using enum Type::Kind;

bool assigns_to(const std::vector<Statement>& body, const std::string& name) {
    return std::ranges::any_of(body, [&](const Statement& statement) {
        const bool is_assignment = statement.kind == Statement::Kind::assign &&
                                   statement.parts[0].kind == Expr::Kind::name;
        return (is_assignment && statement.parts[0].text == name) ||
               assigns_to(statement.body, name) || assigns_to(statement.else_body, name);
    });
}

/// A record fits a type with fewer members, but a collection must not store the others.
std::optional<Diagnostic> find_surplus_member(const Type& from, const Type& to, Position position) {
    if (from.is(list) && to.is(list)) return find_surplus_member(*from.item, *to.item, position);
    if (!from.is(record) || !to.is(record) || from.fields == to.fields) return std::nullopt;
    for (const Field& field : *from.fields) {
        const Field* declared = find_field(to, field.name);
        if (declared == nullptr)
            return Diagnostic{position,
                              "this stores the member " + quoted(field.name) + ", which " +
                                  to.name + " does not have",
                              suggest_name(field.name, list_field_names(to))};
        if (auto surplus = find_surplus_member(field.type, declared->type, position))
            return surplus;
    }
    return std::nullopt;
}

class Checker {
  public:
    Checker(File& file, TypeTable& types, std::vector<Diagnostic>& diagnostics)
        : file_{file}, types_{types}, diagnostics_{diagnostics}, expressions_{file, diagnostics} {}

    std::vector<Diagnostic> run() {
        declare_collections();
        declare_constants();
        declare_functions();
        for (auto& function : file_.functions) check_function(function);
        check_recursion();
        check_ownership(file_, diagnostics_);
        for (const auto& function : file_.functions)
            if (const auto readers = describe_readers(function, file_); !readers)
                diagnostics_.push_back(readers.error());
        for (auto& test : file_.tests)
            for (auto& step : test.steps) check_step(step);
        return std::move(expressions_.warnings);
    }

  private:
    void report(Position position, std::string message, std::string hint = {}) {
        diagnostics_.push_back({position, std::move(message), std::move(hint)});
    }

    /// Reports a name that the file declares twice.
    void add_name(const std::string& name, Position position) {
        if (!names_.insert(name).second)
            report(position, quoted(name) + " is declared twice", "choose another name");
    }
    /// Checks a name that becomes part of the ledger.
    void check_public_name(const std::string& name, Position position, const std::string& what) {
        if (!contract::is_name(name))
            report(position, quoted(name) + " is not a valid name for " + what,
                   "use lower-case letters, digits and `_`, and begin with a letter");
    }

    void declare_collections() {
        for (auto& collection : file_.collections) {
            add_name(collection.name, collection.position);
            check_public_name(collection.name, collection.position, "a collection");
            if (contract::is_protocol_collection(collection.name))
                report(collection.position,
                       "the protocol uses the collection " + quoted(collection.name) + " itself",
                       "choose another name");
            expressions_.collections[collection.name] = &collection;
        }
    }

    void declare_constants() {
        for (auto& constant : file_.constants) {
            add_name(constant.name, constant.position);
            if (is_block_value(constant.name) ||
                (constant.name == "organisation" && !file_.name.empty()))
                report(constant.position,
                       "the name " + quoted(constant.name) + " is already in use",
                       "choose another name");
            expressions_.check(constant.value);
            const auto kind = constant.value.kind;
            if (kind != Expr::Kind::integer && kind != Expr::Kind::text &&
                kind != Expr::Kind::boolean && kind != Expr::Kind::date &&
                kind != Expr::Kind::decimal) {
                report(constant.value.position,
                       "a constant must be a number, a string, `true` or `false`");
                // Each use copies the value.  In `const B = A + A; const C = B + B; …`, each line
                // would double the memory.
                constant.value = Expr{};
                constant.value.type = basic_type(unknown);
            }
            expressions_.constants[constant.name] = &constant.value;
        }
    }

    void declare_functions() {
        for (auto& function : file_.functions) {
            add_name(function.name, function.position);
            if (find_builtin(function.name) != nullptr)
                report(function.position, quoted(function.name) + " is a built-in function",
                       "choose another name");
            expressions_.functions[function.name] = &function;
            function.result_type =
                function.result ? types_.resolve(*function.result) : basic_type(none);
            for (const auto& parameter : function.parameters)
                function.variables.push_back({parameter.name, types_.resolve(parameter.type_expr)});
            if (function.is_action)
                check_action(function);
            else if (!function.roles.empty() || function.gas)
                report(function.position, "only actions can have roles and a gas limit");
        }
    }

    void check_action(const Function& action) {
        check_public_name(action.name, action.position, "an action");
        if (contract::is_reserved_action(action.name))
            report(action.position, "the protocol reserves the action name " + quoted(action.name),
                   "choose another name");
        if (action.result)
            report(action.position, "an action cannot return a value",
                   "report the result with `emit`");
        std::set<std::string> roles;
        for (const auto& role : action.roles) {
            check_public_name(role, action.position, "a role");
            if (!roles.insert(role).second)
                report(action.position, "role " + quoted(role) + " is listed twice");
        }
        if (action.gas && (*action.gas < 1 || *action.gas > base::kJsonIntegerMax))
            report(action.position, "the gas limit must be between 1 and 9_007_199_254_740_991");
        // The schema of the arguments must say what they are.
        for (std::size_t i = 0; i < action.parameters.size(); ++i)
            if (contains_value(action.variables[i].type))
                report(action.parameters[i].type_expr.position,
                       "a parameter of an action cannot contain a `value`",
                       "declare a type: nodes check arguments before they run the action");
    }

    void check_function(Function& function) {
        function_ = &function;
        loops_ = 0;
        expressions_.begin_function(function);
        // Generated code never reads an optional reason, so a constant can have that name.
        for (std::size_t i = 0; i < function.parameters.size(); ++i)
            if (!function.parameters[i].optional || function.generated_for.empty() ||
                function.parameters[i].name != kReasonParameter)
                declare_variable(static_cast<int>(i), function.parameters[i].position);
        check_body(function.body);
        if (!function.result_type.is(none) && !always_returns(function.body))
            report(function.position,
                   quoted(function.name) + " does not return a value on every path",
                   "add a `return` or `fail` at the end");
        expressions_.end_function();
    }

    void check_body(std::vector<Statement>& body) {
        expressions_.push_scope();
        bool unreachable = false;
        for (auto& statement : body) {
            if (unreachable) report(statement.position, "this statement is never executed");
            check_statement(statement);
            using enum Statement::Kind;
            unreachable = statement.kind == return_statement ||
                          statement.kind == Statement::Kind::fail ||
                          statement.kind == break_statement || statement.kind == continue_statement;
        }
        expressions_.pop_scope();
    }

    /// Gives a stored record the literal defaults that it lacks, so that a collection can get such
    /// a member without a change of its handwritten actions.
    void add_defaults(const Expr& target, Expr& stored, Expr unchecked) {
        if (!target.collection || !stored.type.is(record) || !diagnostics_.empty()) return;
        const Collection& collection = *expressions_.collections.at(target.parts[0].text);
        if (!collection.declared) return;
        Expr completed;
        completed.kind = Expr::Kind::with;
        completed.position = stored.position;
        // Only the members of the outermost literal are converted to the types of the collection.
        if (unchecked.kind == Expr::Kind::object || unchecked.kind == Expr::Kind::with)
            completed = std::move(unchecked);
        else
            completed.parts.push_back(std::move(unchecked));
        const auto given = completed.names.size();
        for (const auto& member : collection.declared->members) {
            const Field& field = *find_field(collection.type, member.name);
            if (!member.value || member.is_initial ||
                find_field(stored.type, member.name) != nullptr ||
                !read_typed_literal(*member.value, field.type, file_))
                continue;
            completed.names.push_back(member.name);
            completed.parts.push_back(resolve_constant(*member.value, file_));
        }
        if (completed.names.size() == given) return;
        expressions_.check(completed);
        stored = std::move(completed);
    }

    void check_statement(Statement& statement) {
        auto& parts = statement.parts;
        std::optional<Expr> unchecked;
        if (statement.kind == Statement::Kind::assign && function_->generated_for.empty())
            unchecked = parts[1];
        for (auto& part : parts) expressions_.check(part);
        if (unchecked) add_defaults(parts[0], parts[1], std::move(*unchecked));
        using enum Statement::Kind;
        switch (statement.kind) {
            case let: return check_let(statement);
            case assign: return check_assign(statement);
            case delete_statement: return check_delete(statement);
            case if_statement:
                expressions_.expect_type(parts[0], basic_type(boolean), "the condition");
                check_body(statement.body);
                return check_body(statement.else_body);
            case while_statement:
                expressions_.expect_type(parts[0], basic_type(boolean), "the condition");
                return check_loop(statement.body);
            case for_statement: return check_for(statement);
            case break_statement:
                if (loops_ == 0) report(statement.position, "`break` is only allowed in a loop");
                return;
            case continue_statement:
                if (loops_ == 0) report(statement.position, "`continue` is only allowed in a loop");
                return;
            case return_statement: return check_return(statement);
            case require:
                expressions_.expect_type(parts[0], basic_type(boolean), "the condition");
                return expressions_.expect_type(parts[1], basic_type(text), "the message");
            case Statement::Kind::fail:
                return expressions_.expect_type(parts[0], basic_type(text), "the message");
            case emit:
                expressions_.expect_type(parts[0], basic_type(text), "the text of an event");
                if (parts[1].type.has_private) return;
                return expressions_.expect_type(parts[1], basic_type(value),
                                                "the data of an event");
            case call:
                if (find_builtin(parts[0].text) != nullptr)
                    report(statement.position, "the result of this call is not used");
                return;
        }
    }

    void check_let(Statement& statement) {
        const Type& type = statement.parts[0].type;
        if (type.is(none))
            report(statement.parts[0].position, "this function does not return a value");
        add_variable(statement, type);
    }
    void add_variable(Statement& statement, const Type& type) {
        statement.variable = static_cast<int>(function_->variables.size());
        function_->variables.push_back({statement.name, type});
        declare_variable(statement.variable, statement.position);
    }
    /// A variable that gets other values does not keep the limits of its first one.
    void declare_variable(int number, Position position) {
        auto& [name, type] = function_->variables.at(static_cast<std::size_t>(number));
        if (type.limits && assigns_to(function_->body, name)) type.limits = nullptr;
        expressions_.declare_variable(name, number, position);
    }

    /// Returns the collection of a record, or null if the function does not apply its rules.
    const Collection* find_guarded_collection(const Expr& record) const {
        const auto& name = record.parts[0].text;
        return expressions_.writes_directly(name) ? nullptr : expressions_.collections.at(name);
    }

    /// The generated writer would ignore the assignment, so this only tells the author.
    void refuse_derived(const Type& type, const std::string& member, Position position) {
        const auto found = expressions_.collections.find(type.name);
        if (!function_->generated_for.empty() || found == expressions_.collections.end()) return;
        if (find_sign_off(*found->second, member) != nullptr)
            report(position, quoted(member) + " is a sign-off, so it cannot be assigned",
                   "only the actions that `sign` generates change it");
        if (const auto* rules = find_rules(*found->second, member); rules && rules->formula)
            report(position, quoted(member) + " is computed, so it cannot be assigned",
                   "assign the members that its formula uses");
    }
    void check_assigned_members(const Expr& target) {
        for (const Expr* part = &target; part->kind == Expr::Kind::member; part = &part->parts[0])
            refuse_derived(part->parts[0].type, part->text, target.position);
    }

    /// `delete r.member;` becomes an assignment to `r`.
    void check_delete(Statement& statement) {
        const Expr target = statement.parts[0];
        if (target.collection) {
            if (const auto* collection = find_guarded_collection(target))
                statement.writer = collection->deleter;
            return;
        }
        check_assigned_members(target);
        if (target.kind != Expr::Kind::member || file_.name.empty())
            return report(statement.position, "`delete` needs a record of a collection",
                          "write `delete students[id];`");
        const Expr& base = target.parts[0];
        const Field* field = base.type.is(record) ? find_field(base.type, target.text) : nullptr;
        if (field != nullptr && !field->optional && function_->generated_for.empty())
            return report(target.position, "only an optional member can be deleted");
        if (is_file(base.type))
            return report(target.position, "the members of a file cannot be changed",
                          kFixedFileHint);
        Expr name;
        name.kind = Expr::Kind::text;
        name.text = target.text;
        statement.kind = Statement::Kind::assign;
        statement.parts = {base, make_port_call(contract::Port::UNSET, {base, name}, base.type)};
        check_assign(statement);
    }

    void check_assign(Statement& statement) {
        Expr& target = statement.parts[0];
        check_assigned_members(target);
        for (const auto& name : statement.parts[1].names)
            refuse_derived(target.type, name, target.position);
        const Expr* root = &target;
        while (root->kind == Expr::Kind::member) root = &root->parts[0];
        const bool variable = root->kind == Expr::Kind::name && root->variable >= 0;
        if (!root->collection && root->text == kArgumentsName)
            return report(target.position, "an optional parameter cannot be changed",
                          "copy it to a variable with `let`");
        if (!root->collection && !variable && !root->type.is(unknown)) {
            const bool item = root->kind == Expr::Kind::index;
            return report(target.position,
                          "only variables, records and their members can be assigned",
                          item ? "items of a list cannot be changed: make a new list" : "");
        }
        if (target.kind == Expr::Kind::member && is_file(target.parts[0].type) &&
            !is_none(statement.parts[1]))
            return report(target.position, "the members of a file cannot be changed",
                          kFixedFileHint);
        expressions_.expect_type(statement.parts[1], target.type, "the assigned value");
        if (!root->collection) return;
        expressions_.report_type_fault(
            find_surplus_member(statement.parts[1].type, target.type, statement.parts[1].position));
        if (const auto* collection = find_guarded_collection(*root))
            statement.writer = collection->writer;
    }

    void check_for(Statement& statement) {
        Type item = basic_type(unknown);
        const Type& type = statement.parts[0].type;
        if (type.is(list))
            item = expressions_.item_type(type);
        else if (type.is(value))
            item = basic_type(value);
        else if (!type.is(unknown) && !expressions_.refuse_private(statement.parts[0]))
            report(statement.parts[0].position, "`for` needs a list, not " + type.name);
        expressions_.push_scope();
        add_variable(statement, item);
        check_loop(statement.body);
        expressions_.pop_scope();
    }
    void check_loop(std::vector<Statement>& body) {
        ++loops_;
        check_body(body);
        --loops_;
    }

    void check_return(Statement& statement) {
        const Type& type = function_->result_type;
        if (statement.parts.empty()) {
            if (!type.is(none))
                report(statement.position,
                       quoted(function_->name) + " must return a value of type " + type.name);
            return;
        }
        if (type.is(none) && function_->is_action)
            return report(statement.position, "an action cannot return a value",
                          "report the result with `emit`");
        if (type.is(none))
            return report(statement.position,
                          quoted(function_->name) + " is declared without a result type",
                          "add the type, as in `function f(): int { … }`");
        expressions_.expect_type(statement.parts[0], type, "the returned value");
    }

    /// Refuses recursion, because the variables of a function have fixed addresses.
    void check_recursion() {
        enum class State { unvisited, visiting, visited };
        std::map<std::string, State> states;
        const auto visit = [&](const auto& self, const Function& function) -> void {
            auto& state = states[function.name];
            if (state == State::visiting)
                return report(function.position,
                              quoted(function.name) +
                                  " calls itself, directly or through another function",
                              "write a loop: recursion is not supported");
            if (state == State::visited) return;
            state = State::visiting;
            for (const auto& callee : callees(function))
                if (const auto at = expressions_.functions.find(callee);
                    at != expressions_.functions.end() && !at->second->is_action)
                    self(self, *at->second);
            states[function.name] = State::visited;
        };
        for (const auto& function : file_.functions) visit(visit, function);
    }

    void check_given(const Step& step) {
        const auto found = expressions_.collections.find(step.parts[0].parts[0].text);
        if (found == expressions_.collections.end()) return;  // the test reports it
        const Collection& collection = *found->second;
        const auto type =
            collection.declared ? type_of_any_version(collection, file_) : collection.type;
        expressions_.report_type_fault(
            find_misfit(resolve_constant(step.parts[1], file_), type, true));
    }

    void check_step(const Step& step) {
        for (const auto& inner : step.body) check_step(inner);
        if (step.kind == Step::Kind::given && step.parts[0].kind != Expr::Kind::index)
            report(step.position, "`given` needs a record of a collection",
                   "write `given students[\"S1\"] = { … };`");
        else if (step.kind == Step::Kind::given)
            check_given(step);
        if (step.kind != Step::Kind::call) return;
        const Expr& call = step.parts[0];
        if (call.kind != Expr::Kind::call)
            return report(step.position, "only actions can be called by a wallet",
                          "write `action(arguments) by \"alice\";`");
        const auto action = expressions_.functions.find(call.text);
        if (action == expressions_.functions.end() || !action->second->is_action) {
            std::vector<std::string> actions;
            for (const auto& [name, function] : expressions_.functions)
                if (function->is_action) actions.emplace_back(name);
            return report(step.position, "this file has no action " + quoted(call.text),
                          suggest_name(call.text, actions));
        }
        const auto& parameters = action->second->parameters;
        auto expected = parameters.size();
        while (call.parts.size() < expected && parameters[expected - 1].optional) --expected;
        if (call.parts.size() != expected)
            report(step.position, wrong_argument_count(call.text, expected, call.parts.size()));
    }

    File& file_;
    TypeTable& types_;
    std::vector<Diagnostic>& diagnostics_;
    ExpressionChecker expressions_;
    std::set<std::string> names_;  // of collections, constants, functions and actions
    Function* function_ = nullptr;
    int loops_ = 0;  // number of loops around the current statement
};

}  // namespace

bool always_returns(const std::vector<Statement>& body) {
    using enum Statement::Kind;
    return std::ranges::any_of(body, [](const Statement& statement) {
        if (statement.kind == return_statement || statement.kind == fail) return true;
        return statement.kind == if_statement && always_returns(statement.body) &&
               always_returns(statement.else_body);
    });
}

std::vector<Diagnostic> check(File& file, TypeTable& types, std::vector<Diagnostic>& diagnostics) {
    return Checker{file, types, diagnostics}.run();
}

}  // namespace lang
