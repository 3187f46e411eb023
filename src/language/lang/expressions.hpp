// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "lang/types.hpp"

namespace lang {

/// Finds the types of expressions, and what the names in them refer to.
class ExpressionChecker {
  public:
    ExpressionChecker(const File& file, std::vector<Diagnostic>& diagnostics)
        : file_{file}, diagnostics_{diagnostics} {}

    // The declarations of the file.  The caller fills them before it checks function bodies.
    std::map<std::string, const Collection*> collections;
    std::map<std::string, const Expr*> constants;
    std::map<std::string, Function*> functions;
    std::vector<Diagnostic> warnings;

    void begin_function(Function& function) {
        function_ = &function;
        scopes_.assign(1, {});
    }
    void end_function() {
        function_ = nullptr;
        scopes_.clear();
    }
    void push_scope() { scopes_.emplace_back(); }
    void pop_scope() { scopes_.pop_back(); }
    /// Adds a variable to the current scope.  Reports a name that is already in use.
    void declare_variable(const std::string& name, int variable, Position position);

    /// Sets the members of the expression and its parts that belong to the checker.  Replaces names
    /// of constants by their values.
    /// With `may_mix`, a list can have items of different types.
    void check(Expr& expr, bool may_mix = false);
    /// Reports an error if the expression has another type.  `what` is the subject of the message,
    /// such as "the condition".
    void expect_type(Expr& expr, const Type& type, const std::string& what);
    /// Reports an error in a `contract`, and a warning in an older source, which must still
    /// compile.
    void report_type_fault(std::optional<Diagnostic> fault);
    /// Returns true if the current function may change the collection without its rules.
    [[nodiscard]] bool writes_directly(const std::string& collection) const {
        return function_ != nullptr && function_->writes_directly &&
               function_->generated_for == collection;
    }
    /// Reports an error and returns true if the expression is a private value.
    bool refuse_private(const Expr& expr);
    /// Returns the type of an item that is read from a list of this type.  The items of `[]` have
    /// no type, so they are read as `value`.
    [[nodiscard]] Type item_type(const Type& type) const;

  private:
    void report(Position position, std::string message, std::string hint = {});
    /// Returns "did you mean …?" if one of the names is similar, otherwise an empty string.
    [[nodiscard]] std::string suggest(const std::string& typed,
                                      const std::vector<std::string>& names) const;
    [[nodiscard]] std::vector<std::string> known_names() const;
    [[nodiscard]] const int* find_variable(const std::string& name) const;
    [[nodiscard]] bool is_contract() const { return !file_.name.empty(); }
    [[nodiscard]] bool is_generated() const {
        return function_ != nullptr && !function_->generated_for.empty();
    }
    /// Whether the function can use the built-in names that begin with `__`.
    [[nodiscard]] bool has_own_names() const { return is_generated() && file_.generation >= 3; }
    Type accept(std::expected<Type, Diagnostic> type);
    /// Reports these words unless the file is a contract of generation 3 or later.
    void require_generation_3(Position position, std::string_view words);
    void check_parts(Expr& expr, bool may_mix);
    /// Each returns false if the expression is something else.  The first is for `now + 2 hours`.
    bool check_shifted(Expr& expr, bool may_mix);
    bool check_next_number(Expr& expr);
    void check_kind(Expr& expr, bool may_mix);
    Type key_type(Expr& expr);
    /// Turns a call that only generated code can make into the use of a port.
    bool rewrite_port_call(Expr& expr) const;
    Type name_type(Expr& expr, const std::string& hint);
    Type member_type(const Expr& expr);
    Type index_type(Expr& expr);
    Type call_type(Expr& expr);
    Type builtin_type(Expr& expr);
    Type push_type(Expr& expr, const std::string& usage);
    Type object_type(Expr& expr);
    Type list_type(Expr& expr, bool may_mix);
    Type unary_type(Expr& expr);
    Type binary_type(Expr& expr);

    const File& file_;
    std::vector<Diagnostic>& diagnostics_;
    std::size_t constant_bytes_ = 0;
    Function* function_ = nullptr;
    std::vector<std::map<std::string, int>> scopes_;  // variables by name, the innermost scope last
};

/// Returns true for `height` and `time`, which are properties of the block.
bool is_block_value(std::string_view name);

/// The name that the checker gives to the object with all arguments of the call.
inline constexpr const char* kArgumentsName = "@arguments";
/// Returns the optional parameter that is this checked expression, or null.
const Expr* find_optional_argument(const Expr& expr);

/// Whether a checked expression is `none`, the private value that is cleared.
bool is_none(const Expr& expr);

/// Names of the functions and actions that a function calls, without built-in functions.
std::set<std::string> callees(const Function& function);

}  // namespace lang
