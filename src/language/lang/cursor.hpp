// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "lang/lexer.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Thrown after a syntax error was reported.  The parser catches it and continues with the next
/// statement or declaration.
struct ParseFailure {};

/// Reads the tokens of a source one after another.  The methods `expect…` report an error and throw
/// ParseFailure if the next token is another one.
class Cursor {
  public:
    Cursor(std::vector<Token> tokens, std::vector<Diagnostic>& diagnostics, bool is_contract)
        : tokens_{std::move(tokens)}, diagnostics_{diagnostics}, is_contract_{is_contract} {}

    /// Only a source that declares a `contract` has dates, decimals and declared collections.
    [[nodiscard]] bool is_contract() const { return is_contract_; }
    [[nodiscard]] std::size_t consumed() const { return at_; }
    /// The tokens that were consumed after the first `count`.
    [[nodiscard]] std::span<const Token> consumed_since(std::size_t count) const {
        return std::span{tokens_}.subspan(count, at_ - count);
    }

    /// Returns the next token, or one behind it, without consuming it.
    [[nodiscard]] const Token& peek(std::size_t ahead = 0) const {
        return tokens_.at(std::min(at_ + ahead, tokens_.size() - 1));
    }
    /// Whether that token is this symbol or word.
    [[nodiscard]] bool peek_is(std::string_view text, std::size_t ahead = 0) const {
        const auto kind = peek(ahead).kind;
        return (kind == Token::Kind::symbol || kind == Token::Kind::name) &&
               peek(ahead).text == text;
    }
    [[nodiscard]] bool at_end() const { return peek().kind == Token::Kind::end; }
    Token next() {
        const Token token = peek();
        if (at_ + 1 < tokens_.size()) ++at_;
        return token;
    }
    /// Consumes the next token if it is this symbol or word.  Returns whether it did.
    bool accept(std::string_view text) {
        if (!peek_is(text)) return false;
        next();
        return true;
    }

    void expect(std::string_view text, std::string_view hint = {});
    /// A name that is not a keyword.  `what` says what it names, such as "a variable".
    Token expect_name(std::string_view what);
    /// The name of a member, which may be a keyword.
    Token expect_member_name();
    /// Fails if the name is reserved.
    void check_member_name(const Token& name);
    /// `what` is the subject of the message, such as "a role".
    std::string expect_string(std::string_view what);
    std::int64_t expect_integer(std::string_view what);

    /// Reports an error and throws ParseFailure.
    /// Returns the hint for an operator of another language at the cursor, or an empty text.
    [[nodiscard]] std::string suggest_operator() const;
    /// Notes an error after which parsing can go on.
    void report(Position position, std::string message, std::string hint);
    [[noreturn]] void fail(Position position, std::string message, std::string hint = {});
    /// Reports that something is missing before the next token.
    [[noreturn]] void fail_missing(std::string_view what, std::string hint = {});

    /// Whether a declaration starts here.  Its keyword must be in the first column.  Within a block
    /// this means that a `}` is missing.
    [[nodiscard]] bool at_declaration() const;
    /// Skips the rest of a statement after an error: to behind the next `;` or block, or to a `}`
    /// or declaration, whichever comes first.
    void recover();

    /// Counts the nesting of expressions, statements and types, so that no source can overflow the
    /// stack.  Reports an error above kNestingMax.
    class NestingLevel {
      public:
        explicit NestingLevel(Cursor& cursor);
        ~NestingLevel() { --cursor_.depth_; }
        NestingLevel(const NestingLevel&) = delete;
        NestingLevel& operator=(const NestingLevel&) = delete;

      private:
        Cursor& cursor_;
    };

    bool is_in_test = false;  // or in an invariant

  private:
    std::vector<Token> tokens_;
    std::vector<Diagnostic>& diagnostics_;
    bool is_contract_;
    std::size_t at_ = 0;
    int depth_ = 0;
};

bool is_keyword(std::string_view name);

/// Returns true if no space is between the tokens.
bool are_adjacent(const Token& first, const Token& second);
/// Returns the tokens as source text on one line.
std::string spell(std::span<const Token> tokens);

// In parser.cpp.  These parse `by ROLE, …`, `for any owner` and `with own key`, which can be
// absent.
std::vector<std::string> parse_roles(Cursor& cursor);
bool parse_any_owner(Cursor& cursor);
bool parse_own_key(Cursor& cursor);

// In parse_type.cpp:
inline constexpr const char* kPrivateHint =
    "write `private` before the type, as in `name: private string`";
TypeExpr parse_type(Cursor& cursor);
/// Parses `name: T` or `name?: T`.
TypeExpr::Member parse_member(Cursor& cursor);
std::vector<TypeExpr::Member> parse_members(Cursor& cursor);

// In parse_steps.cpp:
/// Parses a test or an invariant.
Test parse_test(Cursor& cursor);
/// Parses `count(x in c where …)` or `sum(x.n for x in c where …)`, if one is next.
std::optional<Expr> parse_aggregate(Cursor& cursor);

// In parse_expression.cpp:
Expr parse_expression(Cursor& cursor);
/// Parses an expression without comparisons, `&&` and `||`.
Expr parse_sum(Cursor& cursor);
/// Parses a date or a decimal, if one is next.
std::optional<Expr> parse_quantity(Cursor& cursor);
/// Parses `{ name: value, … }`.  `base` is the expression before `with`, or empty for a new object.
Expr parse_object(Cursor& cursor, std::vector<Expr> base);

}  // namespace lang
