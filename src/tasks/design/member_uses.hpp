// SPDX-License-Identifier: Apache-2.0
// Finds the uses of a member by their tokens.  The compiler reports one that this misses.
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "design/source_text.hpp"

namespace design {

struct Renaming {
    std::string collection;
    std::string singular;
    std::string from;
    std::string to;
    /// Otherwise writing rights, formulas, certificates, actions and functions keep the old name.
    bool changes_programs = true;
};

/// Whether this is the bracket of `exists(loans by …)` or `exists(loans where …)`.
bool begins_row_search(const SourceText& text, std::size_t index);

/// Returns the name of the member that a statement of a collection declares, or 0.
std::size_t find_member_name(const SourceText& text, TokenRange item);

/// Returns the formula in the declaration of a member.  `first` is 0 if it has none.
TokenRange find_formula(const SourceText& text, TokenRange member);
/// Returns the type of a simple member, without `private`.
TokenRange find_plain_type(const SourceText& text, TokenRange member);
/// Returns the name of the collection in the declaration of a view or a form, otherwise 0.
std::size_t find_view_collection(const SourceText& text, TokenRange declaration);
/// Returns the names of members in the declaration of a view or a form.
std::vector<std::size_t> list_view_members(const SourceText& text, TokenRange view);

bool is_used_by_certificate(SourceText text, const std::string& collection,
                            const std::string& member);

/// `show`, `publish` or `ask` with its columns, which can be paths.
struct ColumnClause {
    TokenRange tokens;  // from that word on
    std::vector<std::string> columns = {};
};
std::vector<ColumnClause> list_column_clauses(const SourceText& text, TokenRange view);
/// Gives the clause other columns.  Without any, it is removed.
void rewrite_clause(SourceText& text, const ColumnClause& clause);
/// Whether a path that begins in this collection leads through the member of `owner`, or to it.
bool passes_member(const SourceText& text, std::string collection, const std::string& path,
                   const std::string& owner, const std::string& member);

/// Renames a member in checks, rights, formulas, views, certificates, actions, functions and tests.
/// Derived columns need `rename_derived_input`.
void rename_uses(SourceText& text, const Renaming& renaming);

}  // namespace design
