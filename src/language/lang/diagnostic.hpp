// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace lang {

/// A position in a source.  Lines and columns count from 1.  Columns count bytes.
struct Position {
    int line = 1;
    int column = 1;
    bool operator==(const Position&) const = default;
};

/// An error in a source: what is wrong, and what the author can do.
struct Diagnostic {
    Position position;
    std::string message;
    std::string hint;         // may be empty
    bool is_warning = false;  // the source compiles nevertheless
};

/// The compiler reports at most this many errors.  It searches for similar names only while there
/// are fewer, because the search is slow.
inline constexpr std::size_t kDiagnosticsMax = 20;

/// Returns `FILE:LINE:COLUMN: error: MESSAGE`, the line of the source with a caret below the
/// column, and the hint.
std::string format_diagnostic(const Diagnostic& diagnostic, std::string_view source,
                              std::string_view file);

/// A name or string of the source in backquotes, for messages.  Long ones are shortened.
/// It is an object, because a call of a function with a std::string could find std::quoted.
inline constexpr struct Quoter {
    std::string operator()(std::string_view name) const;
} quoted;

/// Returns "did you mean …?" if one of the names is similar, otherwise an empty string.
std::string suggest_name(std::string_view typed, const std::vector<std::string>& names);

/// For a call with a wrong number of arguments: "`f` takes 2 arguments, not 1".
std::string wrong_argument_count(std::string_view name, std::size_t expected, std::size_t given);

/// The error for words of the language that an older generation of the compiler lacks.
Diagnostic describe_missing_protocol(Position position, std::string_view words);

/// Returns a line without its newline, or an empty string if the source has no such line.
std::string_view line_of(std::string_view source, int line);

}  // namespace lang
