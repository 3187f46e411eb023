// SPDX-License-Identifier: Apache-2.0
#include "lang/cursor.hpp"

#include <algorithm>
#include <array>

#include "base/json.hpp"
#include "lang/parser.hpp"

namespace lang {

namespace {

constexpr std::array<std::string_view, 28> kKeywords{
    "action",   "bool",   "break", "by",   "caller", "collection", "const",
    "continue", "delete", "else",  "emit", "fail",   "false",      "for",
    "function", "if",     "in",    "int",  "let",    "require",    "return",
    "string",   "test",   "true",  "type", "value",  "while",      "with"};
constexpr std::array<std::string_view, 7> kDeclarations{
    "action", "function", "type", "collection", "const", "test", "version"};

std::string describe(const Token& token) {
    if (token.kind == Token::Kind::text) return "a string";
    if (token.kind == Token::Kind::end) return token.text;
    return quoted(token.text);
}

}  // namespace

bool is_keyword(std::string_view name) {
    return std::ranges::find(kKeywords, name) != kKeywords.end();
}

bool are_adjacent(const Token& first, const Token& second) {
    return second.position ==
           Position{first.position.line, first.position.column + static_cast<int>(first.size)};
}

std::string spell(std::span<const Token> tokens) {
    std::string text;
    for (const Token* previous = nullptr; const Token& token : tokens) {
        if (previous != nullptr && !are_adjacent(*previous, token)) text += ' ';
        text += token.kind == Token::Kind::text ? base::quote_json(token.text) : token.text;
        previous = &token;
    }
    return text;
}

void Cursor::report(Position position, std::string message, std::string hint) {
    diagnostics_.push_back({position, std::move(message), std::move(hint)});
}

void Cursor::fail(Position position, std::string message, std::string hint) {
    report(position, std::move(message), std::move(hint));
    throw ParseFailure{};
}

void Cursor::fail_missing(std::string_view what, std::string hint) {
    fail(peek().position, std::string{what} + " is missing before " + describe(peek()),
         std::move(hint));
}

void Cursor::expect(std::string_view text, std::string_view hint) {
    if (accept(text)) return;
    // If the next token is on another line, the error is shown at the end of the line before it.
    Position position = peek().position;
    if (at_ > 0 && tokens_[at_ - 1].position.line < position.line) {
        const Token& before = tokens_[at_ - 1];
        position = {before.position.line, before.position.column + static_cast<int>(before.size)};
    }
    const auto operator_hint = suggest_operator();
    fail(position, '`' + std::string{text} + "` is missing before " + describe(peek()),
         hint.empty() && text == ")" ? operator_hint : std::string{hint});
}

std::string Cursor::suggest_operator() const {
    for (const auto& [typed, meant] :
         {std::pair{"and", "&&"}, {"or", "||"}, {"not", "!"}, {"=", "=="}})
        if (peek_is(typed)) return "write " + quoted(meant) + " for " + quoted(typed);
    return {};
}

Token Cursor::expect_name(std::string_view what) {
    if (peek().kind != Token::Kind::name) fail_missing("the name of " + std::string{what});
    if (is_keyword(peek().text))
        fail(peek().position, quoted(peek().text) + " is a keyword and cannot be used as a name",
             "choose another name for " + std::string{what});
    return next();
}

Token Cursor::expect_member_name() {
    if (peek().kind != Token::Kind::name) fail_missing("the name of a member");
    check_member_name(peek());
    return next();
}

void Cursor::check_member_name(const Token& name) {
    if (name.text == "..." || name.text == "_sd")
        fail(name.position, "the name " + quoted(name.text) + " is reserved for private values",
             "choose another name");
}

std::string Cursor::expect_string(std::string_view what) {
    if (peek().kind != Token::Kind::text)
        fail(peek().position, std::string{what} + " must be a string in double quotes");
    return next().text;
}

std::int64_t Cursor::expect_integer(std::string_view what) {
    const bool negative = accept("-");
    if (peek().kind != Token::Kind::integer)
        fail(peek().position, std::string{what} + " must be a whole number");
    const auto number = next().number;
    return negative ? -number : number;
}

bool Cursor::at_declaration() const {
    const Token& token = peek();
    return token.position.column == 1 && token.kind == Token::Kind::name &&
           std::ranges::find(kDeclarations, token.text) != kDeclarations.end() &&
           // `version` is also allowed as the name of a variable.
           (is_keyword(token.text) || peek(1).kind == Token::Kind::integer);
}

void Cursor::recover() {
    int open_braces = 0;
    while (!at_end()) {
        if (open_braces == 0 && (peek_is("}") || at_declaration())) return;
        if (peek_is("{")) ++open_braces;
        const bool closes = peek_is("}");
        if (closes) --open_braces;
        const bool done = open_braces == 0 && (peek_is(";") || closes);
        next();
        if (done) return;
    }
}

Cursor::NestingLevel::NestingLevel(Cursor& cursor) : cursor_{cursor} {
    if (++cursor_.depth_ <= kNestingMax) return;
    --cursor_.depth_;
    cursor_.fail(cursor_.peek().position, "this is nested too deeply",
                 "the limit is " + std::to_string(kNestingMax) + " levels");
}

}  // namespace lang
