// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <expected>

#include "base/json.hpp"
#include "lang/syntax.hpp"

namespace lang {

inline constexpr std::size_t kRowSearchesMax = 4;  // of one view
inline constexpr std::size_t kSearchComparisonsMax = 8;

/// Returns the list `where` of a view.  Beyond the comparisons of a right, it can have `now` and
/// searches in other collections.
std::expected<base::Json::Array, Diagnostic> describe_view_condition(const View& view,
                                                                     const Collection& collection,
                                                                     const File& file);

}  // namespace lang
