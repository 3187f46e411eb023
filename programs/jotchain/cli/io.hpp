// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "base/json.hpp"

namespace programs {

// The files, the output and the clock that commands use.

/// Returns the content of a file, or of stdin if `path` is "-".  Throws UsageError.
std::string read_text(const std::string& path);
/// Parses JSON that the user has written.  `name` says in error messages where the text is from.
/// Throws RefusedError with the line and the column of the mistake.
base::Json parse_user_json(std::string_view text, const std::string& name);
/// Throws std::runtime_error.
void write_text(const std::string& path, std::string_view text);

/// Prints a line to stdout.  Escapes characters that would change how a terminal shows the rest:
/// anyone who writes a contract or a record can put them into its texts.
void print(std::string_view line);
/// The same for stderr, where errors, warnings and notes appear.
void print_error(std::string_view line);
/// Prints a row of two columns: what it is, and the value.
void print_row(std::string_view name, std::string_view value);
/// Prints the JSON value in a line.
void print_json(const base::Json& json);

base::Time now();

}  // namespace programs
