// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "lang/diagnostic.hpp"

namespace lang {

struct Token {
    enum class Kind { name, integer, text, symbol, end };
    Kind kind = Kind::end;
    Position position;
    std::string text;         // the name, the symbol, or the value of the string
    std::int64_t number = 0;  // of an integer
    std::size_t size = 0;     // bytes in the source
};

/// Splits a source into tokens.  The last one has the kind `end`.  Names are
/// [A-Za-z_][A-Za-z0-9_]*, integers are decimal with optional `_` between digits, strings are JSON
/// strings, and comments start with `//` and end with the line.
std::vector<Token> lex(std::string_view source, std::vector<Diagnostic>& diagnostics);

}  // namespace lang
