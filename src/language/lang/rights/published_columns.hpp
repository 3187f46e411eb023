// SPDX-License-Identifier: Apache-2.0
// What the clause `publish` of a view may name.
#pragma once
#include <cstddef>
#include <optional>

#include "lang/syntax.hpp"

namespace lang {

inline constexpr std::size_t kPublishedColumnsMax = 32;
inline constexpr std::size_t kPublishedConditionsMax = 64;

/// Says why the view cannot be published.  Requires: it has the clause, and `reached` has a field
/// for each of its columns and paths.
std::optional<Diagnostic> find_publishing_error(const View& view, const Collection& collection,
                                                const Type& reached);

}  // namespace lang
