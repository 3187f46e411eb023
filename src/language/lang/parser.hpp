// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string_view>
#include <vector>

#include "contract/parts.hpp"
#include "lang/syntax.hpp"

namespace lang {

inline constexpr std::size_t kSourceBytesMax = contract::kPartedSourceBytesMax;
/// Of a source that has no parts.
inline constexpr std::size_t kWholeSourceBytesMax = 32 * 1024;
inline constexpr int kNestingMax = 64;  // of expressions, statements and types

/// Parses a source (grammar: docs/CONTRACTS.md).  After an error it continues with the next
/// statement or declaration, to find several errors at once.  If it reports any, the tree is
/// incomplete.  A computed member without a type gets that of its formula.
File parse(std::string_view source, std::vector<Diagnostic>& diagnostics);

/// Returns the tokens of each declaration of a contract.  One with a syntax error is left out.
std::vector<std::vector<Token>> split_declarations(std::string_view source);
/// Parses generated functions and actions of a contract.
std::vector<Function> parse_functions(std::vector<Token> tokens,
                                      std::vector<Diagnostic>& diagnostics);

Diagnostic describe_large_source(std::string_view source, std::size_t limit);

}  // namespace lang
