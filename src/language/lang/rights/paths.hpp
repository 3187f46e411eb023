// SPDX-License-Identifier: Apache-2.0
// A *path* leads through references to a column of another record, as in
// `licence.holder.district`.  A member of the record itself is a path of one step.
//
// A description has the whole path in `member`.  No collection has such a member, so a node that
// knows no paths opens nothing by the right, and refuses the view.
#pragma once

#include <cstddef>
#include <expected>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

inline constexpr std::size_t kPathReferencesMax = 2;

std::vector<std::string> split_path(std::string_view path);

struct PathStep {
    const Collection* collection;
    const Field* field;
};
using MemberPath = std::vector<PathStep>;

/// The error says why the path cannot be used.
std::expected<MemberPath, Diagnostic> resolve_path(const Token& path, const Collection& collection,
                                                   const File& file);

/// Returns `record` with a further field for each path that follows a reference.
std::expected<Type, Diagnostic> add_path_fields(const Type& record, const std::vector<Token>& paths,
                                                const Collection& collection, const File& file);
/// The same for the paths of filters.
std::expected<Type, Diagnostic> add_path_fields(const Type& record,
                                                const std::vector<MemberFilter>& filters,
                                                const Collection& collection, const File& file);

/// Returns the members of the collection that `read` rights reach from another record.
std::set<std::string> list_reached_members(const Collection& collection, const File& file);

}  // namespace lang
