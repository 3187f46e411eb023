// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "oisc/image.hpp"

namespace lang {

/// Translates a compiled program to text that `assemble` translates back to the same image.
/// Comments name the source line of each instruction.  `lines` is CompiledAction::lines.
std::string disassemble(const oisc::Image& image, const std::vector<int>& lines);

}  // namespace lang
