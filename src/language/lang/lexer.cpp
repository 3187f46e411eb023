// SPDX-License-Identifier: Apache-2.0
#include "lang/lexer.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "base/json.hpp"

namespace lang {

namespace {

// `==` before `=`: the first symbol that matches is taken.
constexpr std::array<std::string_view, 27> kSymbols{
    "==", "!=", "<=", ">=", "&&", "||", "..", "{", "}", "(", ")", "[", "]", ",",
    ";",  ":",  "?",  "=",  "<",  ">",  "+",  "-", "*", "/", "%", "!", "."};

constexpr std::size_t kNameBytesMax = 64;

bool is_digit(char c) { return c >= '0' && c <= '9'; }
bool starts_name(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }
bool continues_name(char c) { return starts_name(c) || is_digit(c); }

class Lexer {
  public:
    Lexer(std::string_view source, std::vector<Diagnostic>& diagnostics)
        : rest_{source}, diagnostics_{diagnostics} {}

    std::vector<Token> run() {
        while (skip_space()) read_token();
        tokens_.push_back({Token::Kind::end, position_, "the end of the file", 0, 0});
        return std::move(tokens_);
    }

  private:
    /// Skips spaces and comments.  Returns false at the end of the source.
    bool skip_space() {
        while (!rest_.empty()) {
            const char c = rest_.front();
            if (rest_.starts_with("//")) {
                advance(std::min(rest_.find('\n'), rest_.size()));
            } else if (rest_.starts_with("/*")) {
                report("this is not a comment", "begin each line of a comment with `//`");
                advance(std::min(rest_.find("*/"), rest_.size() - 2) + 2);
            } else if (c == ' ' || c == '\t' || c == '\r' || c == '\n') {
                advance(1);
            } else {
                return true;
            }
        }
        return false;
    }

    void read_token() {
        if (starts_name(rest_.front())) {
            const auto size = name_size();
            if (size > kNameBytesMax)
                report("this name is too long",
                       "the limit is " + std::to_string(kNameBytesMax) + " characters");
            return add_token(Token::Kind::name, size);
        }
        if (is_digit(rest_.front())) return read_integer();
        if (rest_.front() == '"') return read_string();
        const auto* symbol = std::ranges::find_if(
            kSymbols, [&](std::string_view known) { return rest_.starts_with(known); });
        if (symbol != kSymbols.end()) return add_token(Token::Kind::symbol, symbol->size());
        const bool quote = rest_.front() == '\'';
        const bool ascii = static_cast<unsigned char>(rest_.front()) < 0x80U;
        report("unexpected character",
               quote   ? "put strings in double quotes"
               : ascii ? ""
                       : "only strings and comments can contain characters that are not ASCII");
        advance(1);
        while (!rest_.empty() && (static_cast<unsigned char>(rest_.front()) & 0xC0U) == 0x80U)
            advance(1);
    }

    void read_integer() {
        const auto size = name_size();
        std::string digits{rest_.substr(0, size)};
        std::erase(digits, '_');
        Token token{Token::Kind::integer, position_, digits, 0, size};
        const auto* end = digits.data() + digits.size();
        const auto read = std::from_chars(digits.data(), end, token.number);
        if (read.ptr != end && read.ec == std::errc{})
            report("this is not a valid number", "write digits only, such as 100 or 100_000");
        if (read.ec != std::errc{})
            report("this number is too large", "the limit is 9_223_372_036_854_775_807");
        advance(size);
        tokens_.push_back(std::move(token));
    }

    void read_string() {
        std::size_t end = 1;
        while (end < rest_.size() && rest_[end] != '"' && rest_[end] != '\n')
            end += rest_[end] == '\\' ? 2 : 1;
        if (end >= rest_.size() || rest_[end] != '"') {
            report("this string has no closing quote", "write \\n for a line break in a string");
            return advance(std::min(rest_.find('\n'), rest_.size()));
        }
        const auto json = base::parse_json(rest_.substr(0, end + 1));
        if (!json)
            report("this string contains an invalid escape sequence or a control character",
                   "use the escape sequences of JSON, such as \\\" \\\\ \\n \\t \\u00e9");
        tokens_.push_back({Token::Kind::text, position_, json ? *json->string() : "", 0, end + 1});
        advance(end + 1);
    }

    [[nodiscard]] std::size_t name_size() const {
        const auto end = std::ranges::find_if_not(rest_, continues_name);
        return static_cast<std::size_t>(end - rest_.begin());
    }
    void add_token(Token::Kind kind, std::size_t size) {
        tokens_.push_back({kind, position_, std::string{rest_.substr(0, size)}, 0, size});
        advance(size);
    }
    void advance(std::size_t size) {
        for (const char c : rest_.substr(0, size)) {
            ++position_.column;
            if (c == '\n') position_ = {position_.line + 1, 1};
        }
        rest_.remove_prefix(size);
    }
    void report(std::string message, std::string hint) {
        diagnostics_.push_back({position_, std::move(message), std::move(hint)});
    }

    std::string_view rest_;
    std::vector<Diagnostic>& diagnostics_;
    Position position_;
    std::vector<Token> tokens_;
};

}  // namespace

std::vector<Token> lex(std::string_view source, std::vector<Diagnostic>& diagnostics) {
    return Lexer{source, diagnostics}.run();
}

}  // namespace lang
