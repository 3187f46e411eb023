// SPDX-License-Identifier: Apache-2.0
// Parses expressions by precedence.  From low to high: `||`, `&&`, `== !=`, `< <= > >=`, `+ -`,
// `* / %`, the prefixes `-` and `!`, and the suffixes `.name`, `[index]` and `with { … }`.
#include <algorithm>
#include <array>
#include <span>

#include "lang/builtins.hpp"
#include "lang/cursor.hpp"

namespace lang {

namespace {

constexpr std::array<std::array<std::string_view, 4>, 6> kPrecedence{
    {{"||"}, {"&&"}, {"==", "!="}, {"<", "<=", ">", ">="}, {"+", "-"}, {"*", "/", "%"}}};
constexpr std::size_t kEquality = 2;  // index in kPrecedence
constexpr std::size_t kOrder = 3;

/// Limits the depth of the tree, because the checker and the generator recurse.  A long chain such
/// as `1 + 1 + 1 …` makes a deep tree without any parentheses.
constexpr int kDepthMax = 200;

void set_depth(Cursor& cursor, Expr& expr) {
    expr.depth = 1;
    for (const Expr& part : expr.parts) expr.depth = std::max(expr.depth, part.depth + 1);
    if (expr.depth > kDepthMax)
        cursor.fail(expr.position, "this expression is too long",
                    "assign a part of it to a variable");
}

Expr make(Cursor& cursor, Expr::Kind kind, const Token& token, std::vector<Expr> parts = {}) {
    Expr expr;
    expr.kind = kind;
    expr.position = token.position;
    expr.text = token.text;
    expr.number = token.number;
    expr.parts = std::move(parts);
    set_depth(cursor, expr);
    return expr;
}

std::vector<Expr> one(Expr part) {
    std::vector<Expr> parts;
    parts.push_back(std::move(part));
    return parts;
}

std::vector<Expr> parse_list(Cursor& cursor, std::string_view end) {
    std::vector<Expr> parts;
    while (!cursor.peek_is(end)) {
        parts.push_back(parse_expression(cursor));
        if (!cursor.accept(",")) break;
    }
    cursor.expect(end);
    return parts;
}

Expr parse_primary(Cursor& cursor) {
    const Token token = cursor.peek();
    switch (token.kind) {
        case Token::Kind::integer: return make(cursor, Expr::Kind::integer, cursor.next());
        case Token::Kind::text: return make(cursor, Expr::Kind::text, cursor.next());
        case Token::Kind::symbol:
            if (cursor.accept("(")) {
                auto inner = parse_expression(cursor);
                cursor.expect(")");
                return inner;
            }
            if (cursor.accept("["))
                return make(cursor, Expr::Kind::list, token, parse_list(cursor, "]"));
            if (cursor.peek_is("{")) return parse_object(cursor, {});
            break;
        case Token::Kind::name:
            if (token.text == "true" || token.text == "false") {
                auto literal = make(cursor, Expr::Kind::boolean, cursor.next());
                literal.number = token.text == "true" ? 1 : 0;
                return literal;
            }
            // Some built-in functions have the name of a type, such as int(v).
            if (cursor.peek_is("(", 1) &&
                (!is_keyword(token.text) || find_builtin(token.text) != nullptr)) {
                cursor.next();
                cursor.next();
                return make(cursor, Expr::Kind::call, token, parse_list(cursor, ")"));
            }
            if (!is_keyword(token.text) || token.text == "caller")
                return make(cursor, Expr::Kind::name, cursor.next());
            break;
        case Token::Kind::end: break;
    }
    cursor.fail_missing("a value");
}

Expr parse_suffixes(Cursor& cursor) {
    auto expr = parse_primary(cursor);
    while (true) {
        const Token token = cursor.peek();
        if (cursor.accept(".")) {
            const Token name = cursor.expect_member_name();
            auto member = make(cursor, Expr::Kind::member, name, one(std::move(expr)));
            expr = std::move(member);
        } else if (cursor.accept("[")) {
            auto parts = one(std::move(expr));
            parts.push_back(parse_expression(cursor));
            cursor.expect("]");
            expr = make(cursor, Expr::Kind::index, token, std::move(parts));
            expr.position = expr.parts[0].position;
        } else if (cursor.accept("with")) {
            expr = parse_object(cursor, one(std::move(expr)));
        } else {
            return expr;
        }
    }
}

Expr parse_unary(Cursor& cursor) {
    if (!cursor.peek_is("-") && !cursor.peek_is("!")) return parse_suffixes(cursor);
    const Cursor::NestingLevel level{cursor};
    const Token token = cursor.next();
    auto operand = parse_unary(cursor);
    if (token.text == "-" && operand.kind == Expr::Kind::integer) {
        operand.number = -operand.number;
        operand.position = token.position;
        return operand;
    }
    return make(cursor, Expr::Kind::unary, token, one(std::move(operand)));
}

Expr parse_binary(Cursor& cursor, std::size_t level) {
    if (level == kPrecedence.size()) return parse_unary(cursor);
    auto left = parse_binary(cursor, level + 1);
    const auto operator_here = [&] {
        return std::ranges::any_of(kPrecedence.at(level), [&](std::string_view symbol) {
            return !symbol.empty() && cursor.peek_is(symbol);
        });
    };
    int chained = 0;
    while (operator_here()) {
        if (chained++ > 0 && (level == kEquality || level == kOrder))
            cursor.fail(cursor.peek().position, "comparisons cannot be chained",
                        "join two comparisons with `&&`, as in `a < b && b < c`");
        const Token token = cursor.next();
        auto parts = one(std::move(left));
        parts.push_back(parse_binary(cursor, level + 1));
        left = make(cursor, Expr::Kind::binary, token, std::move(parts));
    }
    return left;
}

}  // namespace

Expr parse_object(Cursor& cursor, std::vector<Expr> base) {
    const auto kind = base.empty() ? Expr::Kind::object : Expr::Kind::with;
    auto object = make(cursor, kind, cursor.peek(), std::move(base));
    cursor.expect("{");
    while (!cursor.peek_is("}")) {
        const bool is_string = cursor.peek().kind == Token::Kind::text;
        const Token name = is_string ? cursor.next() : cursor.expect_member_name();
        cursor.check_member_name(name);
        if (std::ranges::find(object.names, name.text) != object.names.end())
            cursor.fail(name.position, "member " + quoted(name.text) + " is given twice");
        if (!std::ranges::all_of(name.text,
                                 [](char c) { return static_cast<signed char>(c) >= 0; }))
            cursor.fail(name.position, "the name of a member must consist of ASCII characters");
        object.names.push_back(name.text);
        // `{ id }` is short for `{ id: id }`.
        if (!is_string && !cursor.peek_is(":")) {
            object.parts.push_back(make(cursor, Expr::Kind::name, name));
        } else {
            cursor.expect(":");
            object.parts.push_back(parse_expression(cursor));
        }
        if (!cursor.accept(",")) break;
    }
    cursor.expect("}");
    set_depth(cursor, object);
    return object;
}

Expr parse_expression(Cursor& cursor) {
    const Cursor::NestingLevel level{cursor};
    return parse_binary(cursor, 0);
}

}  // namespace lang
