// SPDX-License-Identifier: Apache-2.0
// Corrects what an earlier compiler has accepted and this one refuses, and the known faults of a
// template, so that an office without a developer can still change its register.
#pragma once
#include <string>
#include <vector>

#include "registers/sentence.hpp"

namespace design {

struct CorrectedSource {
    std::string source;
    std::vector<registers::Sentence> sentences;  // one for each correction
};

/// The source must have no syntax error.  Throws tables::ImportError.
CorrectedSource correct_source(std::string source);

/// Compiles the last version of a change in several steps, before its first step.  Throws
/// tables::ImportError with this code and the lines that stand against it.
void require_no_use_left(const std::string& source, const char* code);

}  // namespace design
