// SPDX-License-Identifier: Apache-2.0
// The formatter works on tokens, so a new declaration needs no rule here.  The content of a bracket
// that ends its line is indented.  That of any other bracket is aligned with its first token,
// unless this is far to the right.
#include "lang/format.hpp"

#include <algorithm>
#include <initializer_list>

#include "base/json.hpp"
#include "lang/cursor.hpp"

namespace lang {

namespace {

constexpr std::size_t kIndentWidth = 4;
constexpr std::size_t kAlignedMax = 40;
/// Without a limit, the result could grow with the square of the source.
constexpr std::size_t kIndentMax = 200;

bool is_one_of(const Token& token, std::initializer_list<std::string_view> texts) {
    return (token.kind == Token::Kind::symbol || token.kind == Token::Kind::name) &&
           std::ranges::contains(texts, token.text);
}
bool is_opening(const Token& token) { return is_one_of(token, {"(", "[", "{"}); }
bool is_closing(const Token& token) { return is_one_of(token, {")", "]", "}"}); }

/// Words before a value or a type that cannot be names.
bool is_prefix_keyword(const Token& token) {
    return is_one_of(token, {"if", "while", "for", "return", "in", "delete"});
}
/// The same for words that can also be names.  The author decides whether a space follows.
bool is_prefix_word(const Token& token) {
    return is_one_of(token, {"at", "check", "default", "expect", "given", "initial", "private",
                             "sort", "where"});
}

class Formatter {
  public:
    explicit Formatter(std::vector<Token> tokens) : tokens_{std::move(tokens)} {}

    std::string run(std::string_view source) {
        std::string text;
        for (int number = 1; !source.empty(); ++number) {
            const auto line = source.substr(0, source.find('\n'));
            source.remove_prefix(std::min(line.size() + 1, source.size()));
            text += format_line(line, number) + '\n';
        }
        while (text.ends_with("\n\n")) text.pop_back();
        return text;
    }

  private:
    /// An open bracket, or the file.
    struct Bracket {
        std::size_t indent = 0;          // of its content
        std::size_t closing_indent = 0;  // of a line that begins with the closing bracket
        std::size_t item_indent = 0;     // of the line on which its current item begins
        bool has_statements = true;      // `;` separates its items, and `,` does not
        bool is_aligned = false;
    };
    /// A comment behind code, in characters from the start of the line.
    struct CommentColumn {
        std::size_t before = 0;
        std::size_t after = 0;
    };

    std::string format_line(std::string_view line, int number) {
        const std::size_t first = at_;
        const std::size_t indent = std::min(find_indent(number), kIndentMax);
        std::string text(indent, ' ');
        std::size_t end = 0;
        for (; is_on_line(at_, number); ++at_) {
            if (at_ > first && needs_space(at_)) text += ' ';
            const auto from = static_cast<std::size_t>(tokens_[at_].position.column - 1);
            text += line.substr(from, tokens_[at_].size);
            end = from + tokens_[at_].size;
            track_brackets(indent, text, at_ == first);
        }
        const auto comment = line.find("//", end);
        if (comment == std::string_view::npos) {
            comment_ = {};
            return at_ > first ? text : "";
        }
        const auto column = base::code_points(line.substr(0, comment));
        const auto width = base::code_points(text);
        if (at_ > first) {
            comment_ = {column, column > width ? column : width + 2};
            text.append(comment_.after - width, ' ');
        } else if (column > 0 && column == comment_.before) {
            text.assign(comment_.after, ' ');  // it continues the comment above
        } else {
            comment_ = {};
        }
        return text.append(line.substr(comment, line.find_last_not_of(" \t\r") + 1 - comment));
    }

    [[nodiscard]] bool is_on_line(std::size_t at, int number) const {
        return tokens_[at].kind != Token::Kind::end && tokens_[at].position.line == number;
    }

    [[nodiscard]] std::size_t find_indent(int number) const {
        const Bracket& bracket = brackets_.back();
        if (is_closing(tokens_[at_]))
            return is_on_line(at_, number) ? bracket.closing_indent : bracket.indent;
        const bool is_block = is_one_of(tokens_[at_], {"{"}) && has_statements(at_);
        return bracket.indent +
               (bracket.is_aligned || is_block || begins_item() ? 0 : kIndentWidth);
    }

    /// Whether a statement, member or list item begins with the current token.
    [[nodiscard]] bool begins_item() const {
        if (at_ == 0) return true;
        const Token& before = tokens_[at_ - 1];
        if (is_one_of(before, {","})) return !brackets_.back().has_statements;
        if (is_one_of(before, {"}"}))
            return tokens_[at_].kind != Token::Kind::symbol && !is_one_of(tokens_[at_], {"with"});
        return is_opening(before) || is_one_of(before, {";"});
    }

    [[nodiscard]] bool has_statements(std::size_t opening) const {
        int depth = 0;
        for (std::size_t i = opening; i < tokens_.size(); ++i) {
            if (is_opening(tokens_[i])) ++depth;
            if (is_closing(tokens_[i]) && --depth == 0) break;
            if (depth == 1 && is_one_of(tokens_[i], {";", "if", "while"})) return true;
        }
        return false;
    }

    /// `text` is the line up to the end of the current token.
    void track_brackets(std::size_t indent, const std::string& text, bool begins_line) {
        const Token& token = tokens_[at_];
        if (is_closing(token)) {
            if (brackets_.size() > 1) brackets_.pop_back();
            return;
        }
        if (begins_item()) brackets_.back().item_indent = indent;
        if (!is_opening(token)) return;
        const bool is_brace = token.text == "{";
        const auto column = base::code_points(text) + (is_brace ? 1 : 0);
        const bool is_aligned = column <= kAlignedMax && is_on_line(at_ + 1, token.position.line);
        const bool is_block = is_brace && has_statements(at_);
        const auto outer = is_block && !begins_line ? brackets_.back().item_indent : indent;
        const auto inner = is_aligned ? column : outer + kIndentWidth;
        brackets_.push_back({inner, outer, inner, is_block, is_aligned});
    }

    /// Whether the source has a space before the token.
    [[nodiscard]] bool has_space(std::size_t at) const {
        return !are_adjacent(tokens_[at - 1], tokens_[at]);
    }

    /// Whether the token joins two numbers to a date or a decimal.
    [[nodiscard]] bool joins_numbers(std::size_t at) const {
        return at > 0 && is_one_of(tokens_[at], {"-", "."}) && !has_space(at) &&
               !has_space(at + 1) && tokens_[at - 1].kind == Token::Kind::integer &&
               tokens_[at + 1].kind == Token::Kind::integer;
    }

    /// Whether the token is a `-` that negates.
    [[nodiscard]] bool is_sign(std::size_t at) const {
        if (!is_one_of(tokens_[at], {"-"})) return false;
        if (at == 0) return true;
        const Token& before = tokens_[at - 1];
        if (is_prefix_word(before)) return !has_space(at + 1);
        return is_prefix_keyword(before) ||
               (before.kind == Token::Kind::symbol && !is_closing(before));
    }

    /// Requires: the token before it is on the same line.
    [[nodiscard]] bool needs_space(std::size_t at) const {
        const Token& before = tokens_[at - 1];
        const Token& token = tokens_[at];
        if (joins_numbers(at - 1) || joins_numbers(at)) return false;
        // Without a space, these could become other tokens: `..`, `1.5` and `!=`.
        if (is_one_of(before, {".", ".."}) && is_one_of(token, {".", ".."})) return true;
        if (is_one_of(before, {"."}))
            return token.kind != Token::Kind::name && token.kind != Token::Kind::text;
        if (is_one_of(before, {"!"})) return is_one_of(token, {"=", "=="});
        if (is_one_of(before, {"(", "[", ".."}) || is_sign(at - 1)) return false;
        if (is_one_of(token, {",", ";", ":", "?", ".", "..", ")", "]"})) return false;
        if (is_one_of(token, {"}"})) return !is_one_of(before, {"{"});
        if (!is_one_of(token, {"(", "["})) return true;
        // A call, an index, or the limits of a type.
        if (is_prefix_word(before) || is_one_of(before, {")"})) return has_space(at);
        return before.kind == Token::Kind::name ? is_prefix_keyword(before) : !is_closing(before);
    }

    std::vector<Token> tokens_;
    std::size_t at_ = 0;
    std::vector<Bracket> brackets_{Bracket{}};
    CommentColumn comment_;  // of the line above
};

}  // namespace

std::expected<std::string, std::vector<Diagnostic>> format_source(std::string_view source) {
    std::vector<Diagnostic> diagnostics;
    auto tokens = lex(source, diagnostics);
    if (!diagnostics.empty()) return std::unexpected{std::move(diagnostics)};
    return Formatter{std::move(tokens)}.run(source);
}

}  // namespace lang
