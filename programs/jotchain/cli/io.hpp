// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string_view>

#include "base/json.hpp"

namespace programs {

// The output of commands.

/// Prints a line to stdout.  Escapes characters that would change how a terminal shows the rest:
/// anyone who writes a contract or a record can put them into its texts.
void print(std::string_view line);
/// The same for stderr, where errors, warnings and notes appear.
void print_error(std::string_view line);
/// Prints a row of two columns: what it is, and the value.
void print_row(std::string_view name, std::string_view value);
/// Prints the JSON value in a line.
void print_json(const base::Json& json);

}  // namespace programs
