// SPDX-License-Identifier: Apache-2.0
// A table without `keep history` forgets replaced private values.  A source says in a constant for
// which tables an admin wants that:
//
//     const TABLES_WITHOUT_HISTORY = "visitors, passwords";
//
// The constant changes no code and no description, so it suits each generation of the compiler.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

inline constexpr std::string_view kDeclinedHistoriesConstant = "TABLES_WITHOUT_HISTORY";

std::vector<std::string> list_declined_histories(const File& file);

/// Returns the designed tables that have private columns and no history, although no admin has
/// declined one.  `file` comes from the parser, and has no generated code.
///
/// No source says who has written it.  But the designer writes no actions, functions or tests, and
/// appends the sheets of a further workbook to the source.  A template or a developer's contract
/// has such code after its tables.  So a table counts as designed if no code follows it.
std::vector<std::string> list_undecided_histories(const File& file);

}  // namespace lang
