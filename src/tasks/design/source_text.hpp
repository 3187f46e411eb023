// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "lang/lexer.hpp"

namespace design {

/// The tokens from `first` to `last`, both included.
struct TokenRange {
    std::size_t first = 0;
    std::size_t last = 0;
};

/// Changes single tokens and statements of a source, and keeps all other bytes.  The source must
/// have no syntax error.  Tokens keep their indexes until `finish` applies the changes.
class SourceText {
  public:
    explicit SourceText(std::string source);

    /// Returns the last token, which is the end, for any greater index.
    [[nodiscard]] const lang::Token& at(std::size_t index) const;
    /// Whether the token is this name or symbol.
    [[nodiscard]] bool is(std::size_t index, std::string_view word) const;
    /// Returns the bracket that closes an opening one, and the other way round.
    [[nodiscard]] std::size_t find_partner(std::size_t index) const { return partners_.at(index); }
    /// Returns the first such token that is not in brackets within the range, or 0.
    [[nodiscard]] std::size_t find(TokenRange range, std::string_view word) const;
    [[nodiscard]] std::vector<TokenRange> list_declarations() const;
    /// Returns the statements in the braces at the end of a declaration, each with its `;`.
    [[nodiscard]] std::vector<TokenRange> list_items(TokenRange declaration) const;

    /// Returns the tokens as the source has them.
    [[nodiscard]] std::string spell(TokenRange range) const;

    void replace(std::size_t index, std::string text) { replace({index, index}, std::move(text)); }
    void replace(TokenRange range, std::string text);
    void insert_before(std::size_t index, std::string text);
    /// Adds a statement after the comment that follows another one, with the same indentation.
    void add_after(TokenRange item, const std::string& statement);
    /// If the statement has its own lines, this also removes them and the comment above them.
    void remove(TokenRange item);
    /// Removes a part of a statement, from the end of the token before it.
    void remove_with_space(TokenRange range);
    [[nodiscard]] std::string finish();

  private:
    struct Splice {
        std::size_t begin;
        std::size_t end;
        std::string text;
    };
    [[nodiscard]] std::size_t begin_of(std::size_t index) const;
    [[nodiscard]] std::size_t begin_of_line(int line) const;
    [[nodiscard]] bool has_own_lines(TokenRange item) const;

    std::string source_;
    std::vector<lang::Token> tokens_;
    std::vector<std::size_t> partners_;  // any other token is its own
    std::vector<std::size_t> lines_{0};  // where they begin
    std::vector<Splice> splices_;
};

}  // namespace design
