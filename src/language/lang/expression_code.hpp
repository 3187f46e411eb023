// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "lang/builder.hpp"
#include "lang/owner_code.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Generates the instructions of expressions.
class ExpressionCode {
  public:
    ExpressionCode(const File& file, Builder& builder, OwnerCode& owners)
        : file_{file}, builder_{builder}, owners_{owners} {}

    void begin_function(const Function& function);
    /// Makes the temporary cells of the previous statement available again.
    void begin_statement() {
        used_ = 0;
        keys_.clear();
    }
    /// The cell of a variable of the current function.
    Operand variable(int number) { return variables_.at(static_cast<std::size_t>(number)); }
    /// The label of the function's first instruction.
    Operand entry(const Function& function);

    /// Computes an expression.  Returns where the value is: a word for integers and booleans, a
    /// handle for all others.  If that is R, the value is lost when the next port is used.
    Operand value(const Expr& expr);
    /// Computes an expression that is assigned to a variable of this type.  For the type `value`, a
    /// word becomes a handle.
    Operand value_for(const Type& type, const Expr& expr) {
        return type.is_word() ? value(expr) : boxed_value(expr);
    }
    /// Converts the handle in R to a word if the type is held as one.  Returns R.
    Operand unboxed_result(const Type& type);
    /// Jumps to the label if the condition is equal to `when`.
    void branch(const Expr& condition, const Operand& label, bool when);
    void assign(const Statement& statement);
    void delete_record(const Expr& record, const std::string& deleter);
    void emit(const Expr& text, const Expr& data);

    std::set<std::string> collections;              // used so far
    std::vector<const Function*> called_functions;  // whose code has not been generated yet

  private:
    /// An operand of a port: a word, or with `boxed` the handle of a JSON value.
    struct Part {
        const Expr* expr;
        bool boxed;
    };
    /// Like `value`, but always a handle.
    Operand boxed_value(const Expr& expr);
    std::vector<Operand> operands_of(const std::vector<Part>& parts);
    /// Generates two operands.  They must not be arguments of one call, because C++ evaluates those
    /// in any order.
    std::pair<Operand, Operand> generate_both(const std::function<Operand()>& left,
                                              const std::function<Operand()>& right) const;
    /// Returns the object of `object.member`, and the name of the member.
    std::pair<Operand, Operand> generate_member(const Expr& member);
    /// Copies R to a temporary cell.  Returns other operands unchanged.
    Operand save(const Operand& operand);
    Operand temporary();
    void write_port(const Operand& from, contract::Port to) {
        builder_.append(from, Builder::port(to));
    }
    /// Uses a port that takes one to three operands: `last` is written to the port itself.  Returns
    /// R.
    Operand call_port(contract::Port port, const Operand& last);
    Operand call_port(contract::Port port, const Operand& x, const Operand& last);
    Operand call_port(contract::Port port, const Operand& x, const Operand& y, const Operand& last);

    Operand unboxed(const Type& type, const Operand& handle);
    [[nodiscard]] const Function& find_function(const std::string& name) const;
    Operand call_function(const Function& function, const std::vector<Operand>& operands);
    Operand port(const Expr& expr);
    Operand name(const Expr& expr);
    Operand index(const Expr& expr);
    Operand record_key(const Expr& record);
    Operand collection(const Expr& record);
    Operand call(const Expr& expr);
    Operand builtin(const Expr& expr);
    Operand exists(const Expr& what);
    Operand object(const Expr& expr);
    Operand set_if_given(const Operand& object, const std::string& name, const Expr& part);
    Operand list(const Expr& expr);
    Operand binary(const Expr& expr);
    Operand compare(const Expr& expr, bool& inverted);
    void put_into(const Expr& target, Operand value, const std::string& writer);
    /// Returns the collection of a record if the current function must check its owner.
    const Collection* find_owned(const Expr& record);

    const File& file_;
    Builder& builder_;
    OwnerCode& owners_;
    std::map<std::string, Operand> entries_;                  // by name of the function
    std::map<std::string, std::vector<Operand>> parameters_;  // by name of the function
    std::vector<Operand> variables_;                          // of the current function
    std::vector<Operand> temporaries_;
    bool checks_owners_ = true;
    std::size_t used_ = 0;                 // number of temporaries in use
    std::map<const Expr*, Operand> keys_;  // of records that the statement reads and writes
};

}  // namespace lang
