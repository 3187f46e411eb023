// SPDX-License-Identifier: Apache-2.0
// Which columns a right is about.  A *column* is a member together with those that it replaces, and
// it has the name of the newest.  All functions require a declared collection that has its type.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

/// Appends the names that the list lacks.
void add_new_names(std::vector<std::string>& names, const std::vector<std::string>& more);

/// Takes a present, former or replaced name.  Returns null if no member has it.
const MemberRules* find_column(const Collection& collection, const std::string& name);
/// Returns all members of the named columns, in the order of their declarations.
std::vector<std::string> list_column_members(const Collection& collection,
                                             const std::vector<Token>& columns);
/// Returns true if the member belongs to one of the columns, or if none is named.
bool covers_member(const Collection& collection, const std::vector<Token>& columns,
                   const std::string& member);

/// Returns true if it names neither columns nor a condition.
bool is_unrestricted(const Right& right);
/// Returns the first right with this verb that an undeclared action may follow, or null.  Where
/// `update` is divided, that must be unrestricted.
const Right* find_model_right(const Collection& collection, const std::string& verb);
/// Returns the writing rights, with the parts of a divided `update` in the place of their sum.
std::vector<Right> list_single_rights(const Declaration& declared);

/// Returns true if the member belongs to a column with steps.
bool has_steps(const Collection& collection, const std::string& member);

struct StateColumn {
    const MemberRules* member;
    std::string first;
    std::vector<std::string> creators;  // the roles of `create with any`
};
/// Returns the columns with steps.  Requires: each has choices.
std::vector<StateColumn> list_state_columns(const Collection& collection, const File& file);

/// Returns the roles that one admin alone must not be able to give.
std::set<std::string> list_powerful_roles(const File& file);

/// Returns the `read` rights of a collection, and then those of its certificate.
std::vector<const ReadRight*> list_read_rights(const Collection& collection, const File& file);

}  // namespace lang
