// SPDX-License-Identifier: Apache-2.0
#include "lang/parser.hpp"

#include <algorithm>

#include "base/json.hpp"
#include "contract/contract.hpp"
#include "lang/cursor.hpp"
#include "lang/registers/formulas.hpp"
#include "lang/registers/parse_register.hpp"

namespace lang {

namespace {

/// Declarations can have any order, so the parser must know this before it begins.
bool declares_contract(const std::vector<Token>& tokens) {
    int depth = 0;
    bool begins_declaration = true;
    for (const Token& token : tokens) {
        if (begins_declaration && token.kind == Token::Kind::name && token.text == "contract")
            return true;
        const std::string_view symbol =
            token.kind == Token::Kind::symbol ? std::string_view{token.text} : "";
        if (symbol == "{" || symbol == "}") depth += symbol == "{" ? 1 : -1;
        begins_declaration = depth == 0 && (symbol == ";" || symbol == "}");
    }
    return false;
}

class Parser {
  public:
    explicit Parser(Cursor cursor) : cursor_{std::move(cursor)} {}

    /// `declarations` gets the tokens of each one, unless it is null.
    File run(std::vector<std::vector<Token>>* declarations = nullptr) {
        while (!cursor_.at_end()) {
            try {
                const auto start = cursor_.consumed();
                parse_declaration();
                const auto tokens = cursor_.consumed_since(start);
                if (declarations != nullptr)
                    declarations->emplace_back(tokens.begin(), tokens.end());
            } catch (const ParseFailure&) {
                cursor_.recover();
                cursor_.accept("}");
            }
        }
        return std::move(file_);
    }

  private:
    void parse_declaration() {
        const Token token = cursor_.peek();
        if (token.kind == Token::Kind::name) {
            if (token.text == "action" || token.text == "function") return parse_function();
            if (token.text == "type") return parse_type_declaration();
            if (token.text == "collection") return parse_collection(cursor_, file_);
            if (token.text == "const") return parse_constant();
            if (token.text == "test") return file_.tests.push_back(parse_test(cursor_));
            if (token.text == "invariant") return file_.invariants.push_back(parse_test(cursor_));
            if (token.text == "version") return parse_version();
            if (token.text == "contract") return parse_contract();
            if (token.text == "utc_offset") return parse_utc_offset();
            if (token.text == "view") return parse_view(cursor_, file_);
            if (token.text == "form") return parse_form(cursor_, file_);
            if (token.text == "certificate") return parse_certificate(cursor_, file_);
            if (token.text == "labels") return parse_labels(cursor_, file_);
        }
        cursor_.fail(token.position, "a declaration must begin here",
                     token.text == "module"
                         ? "begin the file with `contract NAME version 1;`"
                         : "declarations are `contract`, `version`, `utc_offset`, `type`, "
                           "`collection`, `const`, "
                           "`function`, `action`, `view`, `form`, `certificate`, `labels`, "
                           "`invariant` and `test`");
    }

    void parse_contract() {
        const Position position = cursor_.next().position;
        if (!file_.name.empty()) cursor_.fail(position, "a file can declare only one contract");
        const Token name = cursor_.expect_name("a contract");
        if (!contract::is_name(name.text))
            cursor_.fail(name.position, quoted(name.text) + " is not a valid name for a contract",
                         "use lower-case letters, digits and `_`, and begin with a letter");
        file_.name = name.text;
        if (cursor_.peek_is("version")) return parse_version();
        cursor_.expect(";", "write `contract NAME version 1;`, and the declarations below it");
    }

    void parse_version() {
        cursor_.next();
        const Position position = cursor_.peek().position;
        file_.version = cursor_.expect_integer("the version");
        if (file_.version < 1 || file_.version > base::kJsonIntegerMax)
            cursor_.fail(position, "the version must be between 1 and 9_007_199_254_740_991");
        cursor_.expect(";");
    }

    void parse_utc_offset() {
        const Position position = cursor_.next().position;
        if (!cursor_.is_contract())
            cursor_.fail(position, "only a contract knows `today`",
                         "begin the file with `contract NAME version 1;`");
        if (file_.utc_offset) cursor_.fail(position, "a contract can have only one `utc_offset`");
        const Position value = cursor_.peek().position;
        file_.utc_offset = UtcOffset::parse(cursor_.expect_string("the offset"));
        if (!file_.utc_offset)
            cursor_.fail(value, "the offset must be from -14:00 to +14:00",
                         R"(write it as in `utc_offset "+05:30";`)");
        cursor_.expect(";");
    }

    void parse_type_declaration() {
        cursor_.next();
        const Token name = cursor_.expect_name("a type");
        TypeDeclaration type{name.position, name.text, {}, {}};
        if (cursor_.accept("=")) {
            type.base = cursor_.expect_name("the type to extend").text;
            cursor_.expect("with", "write `type NAME = BASE with { … }`");
        }
        type.members = parse_members(cursor_);
        file_.types.push_back(std::move(type));
    }

    void parse_constant() {
        cursor_.next();
        const Token name = cursor_.expect_name("a constant");
        cursor_.expect("=");
        file_.constants.push_back({name.position, name.text, parse_expression(cursor_)});
        cursor_.expect(";");
    }

    void parse_function() {
        Function function;
        function.is_action = cursor_.next().text == "action";
        const Token name = cursor_.expect_name(function.is_action ? "an action" : "a function");
        function.position = name.position;
        function.name = name.text;
        cursor_.expect("(");
        while (!cursor_.peek_is(")")) {
            const Token parameter = cursor_.expect_name("a parameter");
            cursor_.check_member_name(parameter);
            const bool optional = cursor_.accept("?");
            if (optional && !(function.is_action && cursor_.is_contract()))
                cursor_.fail(parameter.position,
                             "only an action of a contract can have an optional parameter");
            cursor_.expect(":", parameter.text == "private"
                                    ? kPrivateHint
                                    : "add the type of the parameter, as in `id: string(1..20)`");
            function.parameters.push_back(
                {parameter.position, parameter.text, parse_type(cursor_), optional});
            if (!cursor_.accept(",")) break;
        }
        cursor_.expect(")");
        if (cursor_.accept(":")) function.result = parse_type(cursor_);
        function.roles = parse_roles(cursor_);
        if (cursor_.is_contract() && !cursor_.peek_is("any", 1) && cursor_.accept("for")) {
            do function.parties.push_back(cursor_.expect_member_name());
            while (cursor_.accept(","));
        } else {
            function.for_any_owner = parse_any_owner(cursor_);
        }
        function.needs_own_key = parse_own_key(cursor_);
        if (function.needs_own_key && !(function.is_action && cursor_.is_contract()))
            cursor_.fail(name.position, "only an action of a contract can demand an own key");
        if (cursor_.accept("gas")) function.gas = cursor_.expect_integer("the gas limit");
        function.body = parse_block();
        file_.functions.push_back(std::move(function));
    }

    std::vector<Statement> parse_block() {
        const Cursor::NestingLevel level{cursor_};
        std::vector<Statement> statements;
        cursor_.expect("{");
        while (!cursor_.peek_is("}") && !cursor_.at_end() && !cursor_.at_declaration()) {
            try {
                statements.push_back(parse_statement());
            } catch (const ParseFailure&) {
                cursor_.recover();
            }
        }
        cursor_.expect("}");
        return statements;
    }

    Statement parse_statement() {
        const Token token = cursor_.peek();
        Statement statement;
        statement.position = token.position;
        using enum Statement::Kind;
        if (token.kind == Token::Kind::name) {
            if (token.text == "if") return parse_if();
            if (token.text == "while") return parse_while();
            if (token.text == "for") return parse_for();
        }
        if (cursor_.accept("let")) {
            statement.kind = let;
            statement.name = cursor_.expect_name("a variable").text;
            cursor_.expect("=", "give the variable a value, as in `let count = 0;`");
            statement.parts.push_back(parse_expression(cursor_));
        } else if (cursor_.accept("delete")) {
            statement.kind = delete_statement;
            statement.parts.push_back(parse_expression(cursor_));
        } else if (cursor_.accept("break")) {
            statement.kind = break_statement;
        } else if (cursor_.accept("continue")) {
            statement.kind = continue_statement;
        } else if (cursor_.accept("return")) {
            statement.kind = return_statement;
            if (!cursor_.peek_is(";")) statement.parts.push_back(parse_expression(cursor_));
        } else if (cursor_.accept("require")) {
            statement.kind = require;
            statement.parts = parse_arguments("require", 2, "require(condition, \"message\")");
        } else if (cursor_.accept("fail")) {
            statement.kind = fail;
            statement.parts = parse_arguments("fail", 1, "fail(\"message\")");
        } else if (cursor_.accept("emit")) {
            statement.kind = emit;
            statement.parts = parse_arguments("emit", 2, "emit(\"Registered student\", student)");
        } else {
            parse_assignment_or_call(statement);
        }
        cursor_.expect(";");
        return statement;
    }

    /// `example` shows the statement, for the hint.
    std::vector<Expr> parse_arguments(const std::string& name, std::size_t count,
                                      const std::string& example) {
        const Position position = cursor_.peek().position;
        const std::string hint = "write `" + example + ";`";
        cursor_.expect("(", hint);
        std::vector<Expr> parts;
        do parts.push_back(parse_expression(cursor_));
        while (cursor_.accept(","));
        cursor_.expect(")");
        if (parts.size() != count)
            cursor_.fail(position, wrong_argument_count(name, count, parts.size()), hint);
        return parts;
    }

    void parse_assignment_or_call(Statement& statement) {
        statement.parts.push_back(parse_expression(cursor_));
        if (cursor_.accept("=")) {
            statement.kind = Statement::Kind::assign;
            statement.parts.push_back(parse_expression(cursor_));
            return;
        }
        if (statement.parts[0].kind != Expr::Kind::call)
            cursor_.fail(statement.position, "the value of this expression is not used",
                         "assign it to a variable, as in `x = x + 1;`");
    }

    Statement parse_if() {
        Statement statement;
        statement.kind = Statement::Kind::if_statement;
        statement.position = cursor_.next().position;
        statement.parts.push_back(parse_condition());
        statement.body = parse_block();
        if (!cursor_.accept("else")) return statement;
        if (!cursor_.peek_is("if")) {
            statement.else_body = parse_block();
            return statement;
        }
        const Cursor::NestingLevel level{cursor_};  // the tree of a long chain is deep
        statement.else_body.push_back(parse_if());
        return statement;
    }
    Statement parse_while() {
        Statement statement;
        statement.kind = Statement::Kind::while_statement;
        statement.position = cursor_.next().position;
        statement.parts.push_back(parse_condition());
        statement.body = parse_block();
        return statement;
    }
    Statement parse_for() {
        Statement statement;
        statement.kind = Statement::Kind::for_statement;
        statement.position = cursor_.next().position;
        constexpr const char* kHint = "write `for (item in list) { … }`";
        cursor_.expect("(", kHint);
        statement.name = cursor_.expect_name("a variable").text;
        cursor_.expect("in", kHint);
        statement.parts.push_back(parse_expression(cursor_));
        cursor_.expect(")");
        statement.body = parse_block();
        return statement;
    }
    Expr parse_condition() {
        cursor_.expect("(", "put the condition in parentheses");
        auto condition = parse_expression(cursor_);
        cursor_.expect(")", cursor_.peek_is("=") ? "use `==` to compare values" : "");
        return condition;
    }

    Cursor cursor_;
    File file_;
};

}  // namespace

std::vector<std::string> parse_roles(Cursor& cursor) {
    std::vector<std::string> roles;
    if (!cursor.accept("by")) return roles;
    do roles.push_back(cursor.expect_name("a role").text);
    while (cursor.accept(","));
    return roles;
}

bool parse_any_owner(Cursor& cursor) {
    if (!cursor.accept("for")) return false;
    for (const char* word : {"any", "owner"}) cursor.expect(word, "write `for any owner`");
    return true;
}

bool parse_own_key(Cursor& cursor) {
    if (!cursor.peek_is("own", 1) || !cursor.accept("with")) return false;
    for (const char* word : {"own", "key"}) cursor.expect(word, "write `with own key`");
    return true;
}

Diagnostic describe_large_source(std::string_view source, std::size_t limit) {
    return {{},
            "this file is too large: " + std::to_string(source.size()) + " bytes; the limit is " +
                std::to_string(limit),
            "move some of the actions to another file"};
}

File parse(std::string_view source, std::vector<Diagnostic>& diagnostics) {
    if (source.size() > kSourceBytesMax) {
        diagnostics.push_back(describe_large_source(source, kSourceBytesMax));
        return {};
    }
    auto tokens = lex(source, diagnostics);
    const bool is_contract = declares_contract(tokens);
    auto file = Parser{Cursor{std::move(tokens), diagnostics, is_contract}}.run();
    if (diagnostics.empty()) resolve_formulas(file, diagnostics);
    return file;
}

std::vector<std::vector<Token>> split_declarations(std::string_view source) {
    std::vector<Diagnostic> errors;
    std::vector<std::vector<Token>> declarations;
    Parser{Cursor{lex(source, errors), errors, true}}.run(&declarations);
    return declarations;
}

std::vector<Function> parse_functions(std::vector<Token> tokens,
                                      std::vector<Diagnostic>& diagnostics) {
    return Parser{Cursor{std::move(tokens), diagnostics, true}}.run().functions;
}

}  // namespace lang
