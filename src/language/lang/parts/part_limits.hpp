// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>

#include "lang/parts/split.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Returns an error if no network could register these parts of the file.
std::optional<Diagnostic> find_exceeded_part_limit(const ContractParts& parts, const File& file);

}  // namespace lang
