// SPDX-License-Identifier: Apache-2.0
// What a contract tells pages and clients about its actions, views and labels (SPEC, section 5,
// "Contracts").
#pragma once
#include <expected>
#include <vector>

#include "base/json.hpp"
#include "lang/types.hpp"

namespace lang {

/// Returns the member `description` of the contract token.  Reports views and labels that name
/// nothing.  Requires: the checker has accepted the file.
base::Json describe_presentation(const File& file, const TypeTable& types,
                                 std::vector<Diagnostic>& diagnostics);

/// The error suggests a member with a similar name.
std::expected<Type, Diagnostic> find_member_type(const Type& record, const Token& member);

/// Returns the list `where` of a view or a certificate.  `subject` is for errors, as in "a view".
std::expected<base::Json::Array, Diagnostic> describe_filters(
    const std::vector<View::Filter>& filters, const Type& record, const File& file,
    const std::string& subject);

/// Returns the paths of the members and of all nested ones, in the order of the source.
base::Json::Array list_member_paths(const std::vector<TypeExpr::Member>& members,
                                    const TypeTable& types);

/// The names of members are ASCII, so `%` and all other bytes are written as in a URL.
std::string escape_label_name(std::string_view name);

}  // namespace lang
