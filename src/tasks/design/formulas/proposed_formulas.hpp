// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <span>

#include "design/proposal.hpp"

namespace design {

/// Makes a column computed if a register has its formula, unless that would lose a typed value or
/// change half of the results.  Each column with a formula gets a remark that says what becomes of
/// it.  It calls `tick` for each of them.
void propose_formulas(std::span<const SheetSurvey> surveys, const Choices& choices,
                      std::span<ProposedSheet> proposed, const std::function<void()>& tick);

}  // namespace design
