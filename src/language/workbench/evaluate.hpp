// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "workbench/operators.hpp"
#include "workbench/session.hpp"

namespace workbench {

/// Ends a test or an invariant.
struct TestFailure {
    lang::Diagnostic diagnostic;
};

/// Computes the expressions of one test or invariant.  Records have their current form, and private
/// values are plain.  The methods throw TestFailure.
class Evaluator {
  public:
    explicit Evaluator(const Session& session) : session_{session} {}

    Value evaluate(const lang::Expr& expr);
    /// Returns the key of the record that an expression `COLLECTION[KEY]` names.
    contract::RecordKey find_key(const lang::Expr& expr);
    /// Declares a variable, up to the end of the innermost `for_each`.
    void declare(const std::string& name, const lang::Expr& expr);
    /// Calls `visit` for each record or item of `[KEY,] NAME in SOURCE [where CONDITION]`.
    void for_each(const lang::Expr& range, const std::function<void()>& visit);
    /// Names the current records and items of the open loops, such as ` for books["B1"]`.
    [[nodiscard]] std::string describe_loops() const;
    /// Must be called when the records of the session have changed.
    void forget_records() { collections_.clear(); }

  private:
    struct Variable {
        std::string name;
        Value value;
        std::string origin;  // for messages, such as `books["B1"]`
        bool is_of_loop = false;
    };

    Value compute(const lang::Expr& expr);
    Value read_name(const lang::Expr& expr);
    Value read_item(const lang::Expr& expr);
    /// Returns nothing unless this is `COLLECTION[KEY].NAME` for a derived column with a value.
    std::optional<Value> read_derived(const lang::Expr& member);
    Value call(const lang::Expr& expr);
    Value convert_time(const lang::Expr& call);
    Value aggregate(const lang::Expr& expr);
    Value count_parts(const lang::Expr& expr);
    bool exists(const lang::Expr& expr);
    Value make_list(const lang::Expr& expr);
    Value make_record(const lang::Expr& expr);
    Value apply_unary(const lang::Expr& expr);
    Value apply_binary(const lang::Expr& expr);
    bool holds(const lang::Expr& condition);
    /// Returns the records by key.
    Value read_collection(const lang::Expr& expr);
    [[nodiscard]] const Variable* find_variable(const lang::Expr& expr) const;
    [[nodiscard]] bool is_collection(const lang::Expr& expr) const;
    std::string describe(const lang::Expr& expr);
    void charge(const lang::Expr& expr, std::size_t steps);

    const Session& session_;
    std::vector<Variable> variables_;
    std::map<std::string, Value> collections_;
    std::size_t steps_ = 0;
};

}  // namespace workbench
