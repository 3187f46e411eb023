// SPDX-License-Identifier: Apache-2.0
// Parses expressions by precedence.  From low to high: `||`, `&&`, `== !=`, `< <= > >=`, `+ -`,
// `* / %`, the prefixes `-` and `!`, and the suffixes `.name`, `[index]` and `with { … }`.
#include <algorithm>
#include <array>
#include <span>

#include "contract/formats.hpp"
#include "lang/builtins.hpp"
#include "lang/cursor.hpp"
#include "lang/registers/times.hpp"

namespace lang {

namespace {

constexpr std::array<std::array<std::string_view, 4>, 6> kPrecedence{
    {{"||"}, {"&&"}, {"==", "!="}, {"<", "<=", ">", ">="}, {"+", "-"}, {"*", "/", "%"}}};
constexpr std::size_t kEquality = 2;  // index in kPrecedence
constexpr std::size_t kOrder = 3;
constexpr std::size_t kSum = 4;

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

/// Returns the next tokens as one text if they are numbers with this symbol and no space between
/// them.
std::string peek_joined(const Cursor& cursor, std::size_t numbers, std::string_view symbol) {
    std::string text;
    for (std::size_t i = 0; i < (2 * numbers) - 1; ++i) {
        const bool fits =
            i % 2 == 0 ? cursor.peek(i).kind == Token::Kind::integer : cursor.peek_is(symbol, i);
        if (!fits || (i > 0 && !are_adjacent(cursor.peek(i - 1), cursor.peek(i)))) return {};
        text += cursor.peek(i).text;
    }
    return text;
}

/// `c[a, b]` means `c[key(a, b)]`.
Expr parse_index(Cursor& cursor) {
    Token token = cursor.peek();
    auto parts = one(parse_expression(cursor));
    while (cursor.is_contract() && cursor.accept(",")) parts.push_back(parse_expression(cursor));
    if (parts.size() == 1) return std::move(parts.front());
    token.text = "key";
    return make(cursor, Expr::Kind::call, token, std::move(parts));
}

Expr parse_primary(Cursor& cursor) {
    if (cursor.is_contract())
        if (auto quantity = parse_quantity(cursor)) return std::move(*quantity);
    if (auto aggregate = parse_aggregate(cursor)) return std::move(*aggregate);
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
            parts.push_back(parse_index(cursor));
            cursor.expect("]");
            expr = make(cursor, Expr::Kind::index, token, std::move(parts));
            expr.position = expr.parts[0].position;
        } else if (cursor.accept("with")) {
            expr = parse_object(cursor, one(std::move(expr)));
        } else {
            if (const auto unit = parse_time_unit(cursor); unit != TimeUnit::none) expr.unit = unit;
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
    if (token.text == "-" && operand.kind == Expr::Kind::decimal && operand.number > 0) {
        operand.number = -operand.number;
        operand.text.insert(0, "-");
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

std::optional<Expr> parse_quantity(Cursor& cursor) {
    Token literal = cursor.peek();
    const auto date = peek_joined(cursor, 3, "-");
    const bool is_date = !date.empty() && literal.text.size() == 4;
    literal.text = is_date ? date : peek_joined(cursor, 2, ".");
    if (literal.text.empty()) return std::nullopt;
    const auto word = is_date
                          ? contract::parse_date(literal.text)
                          : contract::parse_decimal(literal.text, std::ssize(cursor.peek(2).text));
    if (!word)
        cursor.report(literal.position,
                      quoted(literal.text) + (is_date ? " is not a date" : " is not a decimal"),
                      is_date ? "write a day that exists as YYYY-MM-DD"
                              : "a decimal has at most 18 digits, and no leading zeros");
    literal.number = word.value_or(0);
    for (int i = 0; i < (is_date ? 5 : 3); ++i) cursor.next();
    return make(cursor, is_date ? Expr::Kind::date : Expr::Kind::decimal, literal);
}

Expr parse_sum(Cursor& cursor) { return parse_binary(cursor, kSum); }

Expr parse_expression(Cursor& cursor) {
    const Cursor::NestingLevel level{cursor};
    return parse_binary(cursor, 0);
}

}  // namespace lang
