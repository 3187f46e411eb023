// SPDX-License-Identifier: Apache-2.0
// Parses what describes a register: collections, views, forms, certificates and labels
// (docs/CONTRACTS.md).  Each function begins at the keyword, and adds to the file.
#pragma once
#include <cstddef>
#include <cstdint>

#include "lang/cursor.hpp"

namespace lang {

/// Counts the writes of a record in a declared collection.
inline constexpr const char* kRevisionMember = "revision";
inline constexpr std::int64_t kHistoryYearsMax = 100;
inline constexpr std::size_t kMeaningLengthMax = 100;  // of a sign-off, in characters

/// Knows only the regular English plurals.
std::string guess_singular(const std::string& name);

void parse_collection(Cursor& cursor, File& file);
void parse_view(Cursor& cursor, File& file);
void parse_form(Cursor& cursor, File& file);
void parse_certificate(Cursor& cursor, File& file);
void parse_labels(Cursor& cursor, File& file);

/// Parses what follows `check`, or the `if` of a writing right.
Condition parse_condition(Cursor& cursor);
/// Parses the condition of a view.
std::vector<MemberFilter> parse_filters(Cursor& cursor);
/// Returns a member, or a path such as `holder.name`, as one token.
Token parse_path(Cursor& cursor);
/// Parses a condition that can also search.  All three are in rights/parse_filters.cpp.
void parse_filters(Cursor& cursor, std::vector<MemberFilter>& filters,
                   std::vector<RowSearch>& searches);

}  // namespace lang
