// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <expected>
#include <optional>

#include "base/json.hpp"
#include "lang/syntax.hpp"

namespace lang {

inline constexpr std::size_t kRowSearchesMax = 4;  // of one view or right
inline constexpr std::size_t kSearchComparisonsMax = 8;

/// Checks the `by` of a search.  Requires: the searched collection has this member.
std::optional<Diagnostic> find_reference_error(const Token& reference, const Collection& searched,
                                               const Collection& target);

/// Returns the list `where` of a view.  Beyond the comparisons of a right, it can have `now`,
/// `revoked` and searches of any kind.
std::expected<base::Json::Array, Diagnostic> describe_view_condition(const View& view,
                                                                     const Collection& collection,
                                                                     const File& file);

}  // namespace lang
