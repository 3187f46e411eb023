// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "oisc/image.hpp"

namespace lang {

/// Translates a compiled program to text that `assemble` translates back to the same image.
/// Comments name the source line of each instruction.  `lines` is CompiledAction::lines.
std::string disassemble(const oisc::Image& image, const std::vector<int>& lines);

/// Returns the three operands of the instruction at `pc`, as that text shows them.
std::string disassemble_instruction(const oisc::Image& image, std::int64_t pc);

/// Returns the constants of a compiled program by the addresses of their cells.
std::map<std::int64_t, base::Json> list_constants(const oisc::Image& image,
                                                  const std::vector<int>& lines);

}  // namespace lang
