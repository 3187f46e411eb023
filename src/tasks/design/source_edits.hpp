// SPDX-License-Identifier: Apache-2.0
// Applies edits to a source.  Its comments and its layout stay as they are.
#pragma once
#include <cstddef>
#include <span>
#include <string>

#include "design/edit.hpp"

namespace design {

inline constexpr std::size_t kEditsMax = 64;

/// Returns the source after one edit, with the same version.  Throws tables::ImportError.
std::string apply_edit(const std::string& source, const Edit& edit);

/// Returns the next version of a source that declares a `contract`.  It may not compile, for
/// example if a check uses a removed member.  Throws tables::ImportError.
std::string edit_source(std::string source, std::span<const Edit> edits);

}  // namespace design
