// SPDX-License-Identifier: Apache-2.0
// Asks before a column becomes public as a key or a reference on weak evidence.
#pragma once
#include <cstddef>
#include <span>
#include <vector>

#include "design/proposal.hpp"

namespace design {

/// The sheet must have its columns.  Until the user answers, each column stays private.  The
/// question for a key is open only if other sheets may need that key for their references.
std::vector<tables::Question> ask_about_columns(std::span<const SheetSurvey> surveys,
                                                std::span<const ProposedSheet> proposed,
                                                std::size_t index, const Choices& choices);

}  // namespace design
