// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace source_tree {

/// Returns the content of a file of the source tree, such as "docs/SPEC.md".  Throws
/// std::runtime_error if the file cannot be read.
std::string read(const std::string& path);

}  // namespace source_tree
