// SPDX-License-Identifier: Apache-2.0
// Generates the instructions of statements.  Expressions are in expression_code.cpp.
//
// Each variable has a cell of its own.  Functions cannot be recursive, so the cells of all
// functions have fixed addresses.  A caller writes the arguments to the cells of the function,
// pushes the return address to port STK and jumps.  The function returns its result in port X.  The
// messages of `require` are computed behind the body of the function, so that the usual path does
// not jump over them.
#include "lang/generator.hpp"

#include "lang/checker.hpp"
#include "lang/expression_code.hpp"

namespace lang {

namespace {

using contract::Port;

/// Whether the statement after the body is not reached from the body.
bool never_falls_through(const std::vector<Statement>& body) {
    if (body.empty()) return false;
    using enum Statement::Kind;
    const auto last = body.back().kind;
    return always_returns(body) || last == break_statement || last == continue_statement;
}

class Generator {
  public:
    Generator(const File& file, const Function& action)
        : owners_{builder_, action, file.generation}, code_{file, builder_, owners_} {}

    GeneratedCode run(const Function& action) {
        generate_function(action);
        // Functions that these functions call are added to the list.
        while (!code_.called_functions.empty()) {
            const Function& function = *code_.called_functions.front();
            code_.called_functions.erase(code_.called_functions.begin());
            generate_function(function);
        }
        GeneratedCode generated{builder_.finish(), code_.collections, std::move(variables_)};
        for (auto& variable : generated.variables) variable.address += generated.program.image.code;
        return generated;
    }

  private:
    /// Code that ends the call with a message.  `require` jumps to it.
    struct Failure {
        Operand label;
        const Expr* message;
        int line;
    };
    /// Targets of `continue` and `break`.
    struct Loop {
        Operand next;
        Operand end;
    };

    void generate_function(const Function& function) {
        function_ = &function;
        builder_.set_line(function.position.line);
        builder_.place(code_.entry(function));
        code_.begin_function(function);
        if (function.needs_own_key) owners_.require_own_key();
        if (function.is_action) load_arguments(function);
        // The values of a caller without an organisation would not be restricted.
        if (function.is_action && function.takes_own_values()) owners_.require_staff();
        generate_body(function.body);
        builder_.set_line(function.position.line);
        if (!always_returns(function.body)) generate_return();
        for (const auto& failure : failures_) {
            builder_.set_line(failure.line);
            builder_.place(failure.label);
            code_.begin_statement();
            builder_.append(code_.value(*failure.message), Builder::port(Port::FAIL));
        }
        failures_.clear();
        for (std::size_t i = 0; i < function.variables.size(); ++i)
            variables_.push_back({function.name, function.variables[i].name,
                                  code_.variable(static_cast<int>(i)).value,
                                  function.variables[i].type.kind,
                                  function.variables[i].type.decimals});
    }

    void load_arguments(const Function& action) {
        for (std::size_t i = 0; i < action.parameters.size(); ++i) {
            if (action.parameters[i].optional) continue;
            builder_.append(Builder::port(Port::ARGS), Builder::port(Port::X));
            builder_.append(builder_.handle(base::Json{action.parameters[i].name}),
                            Builder::port(Port::FIELD));
            builder_.store(code_.variable(static_cast<int>(i)),
                           code_.unboxed_result(action.variables[i].type));
        }
    }

    void generate_return() {
        if (function_->is_action) return builder_.halt();
        builder_.append(Builder::port(Port::STK), Builder::port(Port::JMP));
    }

    void generate_body(const std::vector<Statement>& body) {
        for (const auto& statement : body) generate_statement(statement);
    }

    void generate_statement(const Statement& statement) {
        builder_.set_line(statement.position.line);
        code_.begin_statement();
        const auto& parts = statement.parts;
        switch (statement.kind) {
            case Statement::Kind::let:
                return builder_.store(code_.variable(statement.variable), code_.value(parts[0]));
            case Statement::Kind::assign: return code_.assign(statement);
            case Statement::Kind::delete_statement:
                return code_.delete_record(parts[0], statement.writer);
            case Statement::Kind::if_statement: return generate_if(statement);
            case Statement::Kind::while_statement: return generate_while(statement);
            case Statement::Kind::for_statement: return generate_for(statement);
            case Statement::Kind::break_statement: return builder_.jump(loops_.back().end);
            case Statement::Kind::continue_statement: return builder_.jump(loops_.back().next);
            case Statement::Kind::return_statement:
                if (!parts.empty())
                    builder_.append(code_.value_for(function_->result_type, parts[0]),
                                    Builder::port(Port::X));
                return generate_return();
            case Statement::Kind::require: {
                const auto failure = builder_.new_label();
                code_.branch(parts[0], failure, false);
                failures_.push_back({failure, &parts[1], statement.position.line});
                return;
            }
            case Statement::Kind::fail:
                return builder_.append(code_.value(parts[0]), Builder::port(Port::FAIL));
            case Statement::Kind::emit: return code_.emit(parts[0], parts[1]);
            case Statement::Kind::call: code_.value(parts[0]); return;
        }
    }

    void generate_if(const Statement& statement) {
        const auto else_label = builder_.new_label();
        code_.branch(statement.parts[0], else_label, false);
        generate_body(statement.body);
        if (statement.else_body.empty()) return builder_.place(else_label);
        const auto end = builder_.new_label();
        if (!never_falls_through(statement.body)) builder_.jump(end);
        builder_.place(else_label);
        generate_body(statement.else_body);
        builder_.place(end);
    }

    void generate_while(const Statement& statement) {
        const Loop labels{builder_.new_label(), builder_.new_label()};
        builder_.place(labels.next);
        code_.branch(statement.parts[0], labels.end, false);
        loops_.push_back(labels);
        generate_body(statement.body);
        loops_.pop_back();
        builder_.set_line(statement.position.line);
        builder_.jump(labels.next);
        builder_.place(labels.end);
    }

    void generate_for(const Statement& statement) {
        const auto list = builder_.new_cell();
        const auto index = builder_.new_cell();
        const auto top = builder_.new_label();
        const Loop labels{builder_.new_label(), builder_.new_label()};
        const auto item = code_.variable(statement.variable);
        builder_.store(list, code_.value(statement.parts[0]));
        builder_.append(index, index);
        builder_.place(top);
        builder_.append(list, Builder::port(Port::X));
        builder_.append(index, Builder::port(Port::ITEM));
        // Behind the last item, ITEM returns 0, which is not a handle.  The instruction that stores
        // the item then jumps to the end of the loop.
        builder_.append(item, item);
        builder_.append(Builder::port(Port::R), item, labels.end);
        const Type& type =
            function_->variables.at(static_cast<std::size_t>(statement.variable)).type;
        if (type.is_word()) builder_.store(item, code_.unboxed_result(type));
        loops_.push_back(labels);
        generate_body(statement.body);
        loops_.pop_back();
        builder_.set_line(statement.position.line);
        builder_.place(labels.next);
        builder_.append(builder_.number(-1), index);
        builder_.jump(top);
        builder_.place(labels.end);
    }

    Builder builder_;
    OwnerCode owners_;
    ExpressionCode code_;
    const Function* function_ = nullptr;
    std::vector<Loop> loops_;
    std::vector<Failure> failures_;
    std::vector<VariableAddress> variables_;
};

}  // namespace

std::optional<GeneratedCode> generate(const File& file, const Function& action) {
    try {
        return Generator{file, action}.run(action);
    } catch (const TooLarge&) {
        return std::nullopt;
    }
}

}  // namespace lang
