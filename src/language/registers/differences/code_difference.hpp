// SPDX-License-Identifier: Apache-2.0
// Finds the lines of actions, functions and constants that differ between two sources.  Sentences
// describe the rest of a contract, but no sentence can say what such code does.
//
// The lines are made from tokens, so they have no comments that could mislead the reader.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace registers {

inline constexpr std::size_t kChangedCodeBytesMax = 32'768;

struct CodeDifference {
    /// Each begins with `+` if it is new, with `-` if it is gone, and otherwise with a space.  A
    /// declaration begins with its first line, and ` …` replaces unchanged lines.
    std::vector<std::string> lines = {};
    bool is_cut = false;  // further lines would exceed kChangedCodeBytesMax
};

CodeDifference compare_code(std::string_view before, std::string_view after);

}  // namespace registers
