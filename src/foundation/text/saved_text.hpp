// SPDX-License-Identifier: Apache-2.0
// Undoes what editors and mail programs do to text.  It is only for what a user passes: tokens in
// messages and blocks have one spelling.  clients/js/src/saved_text.js and
// clients/python/jotchain/saved_text.py do the same for tokens.
//
// The functions take the bytes of a file or an argument: UTF-8, UTF-16 or UTF-32, with or without a
// byte order mark.  They do not guess other encodings.  Invalid bytes stay invalid UTF-8, so the
// parser that follows refuses them.
//
// They allocate their result once and make no other copy, so a caller can wipe a secret.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

namespace text {

inline constexpr std::string_view kByteOrderMark = "\ufeff";

/// Returns true for UTF-16 and UTF-32.  Without a mark, the first character must be ASCII.
bool is_wide_text(std::string_view bytes);

/// Returns UTF-8 without a byte order mark, in which lines end with LF.
std::string decode_saved_text(std::string_view bytes);

/// Removes the characters without a width from the ends: marks, zero-width spaces and line ends.
std::string_view trim_zero_width(std::string_view utf8);
/// Also removes all kinds of spaces from the ends.
std::string_view trim_blanks(std::string_view utf8);

/// Says where the strings and comments of a text are.
enum class Syntax { json, toml, contract };

/// Decodes a text that has a syntax.  The `>` of a quoted mail and a Markdown fence become spaces.
/// Outside strings and comments, unusual spaces do too, and zero-width characters are removed.  So
/// lines and columns are those that an editor shows.
std::string decode_source(std::string_view bytes, Syntax syntax);
/// Counts a character outside the strings and comments of a decoded text.
std::size_t count_in_code(std::string_view utf8, Syntax syntax, char wanted);

/// Returns a token, id, pin or code without blanks, line ends and `>`, and without the quotes,
/// brackets and punctuation around it.  Typographic dashes become hyphens.
std::string unwrap_token(std::string_view bytes);
/// Does the same for a link, and replaces `&amp;` and other escapes of `&`.
std::string unwrap_link(std::string_view bytes);
/// Returns the lines of a PEM file without indentation, `>` and added empty lines.
std::string unwrap_pem(std::string_view bytes);

/// Unwraps a file of RS256 tokens piece by piece.  The header of a token shows where it begins.
class TokenLines {
  public:
    /// Returns the tokens that are complete now, each with its LF.  An empty piece ends the file.
    /// The last token gets no LF if the file has none there, because it may be cut off.
    std::string add(std::string_view piece);
    /// Returns the size of the token that is not complete yet.
    [[nodiscard]] std::size_t open_bytes() const { return token_.size(); }

  private:
    std::string first_bytes_;  // they decide the encoding
    std::string undecoded_;    // may end inside a character
    std::string token_;
    bool has_line_end_ = false;  // after `token_`
    int dots_ = 0;               // in `token_`
};

}  // namespace text
