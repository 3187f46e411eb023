// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "design/proposal.hpp"

namespace design {

/// Makes a column computed if its formula is simple, gives every stored result, and reads only
/// public columns.  Each column with a formula gets a remark that says what becomes of it.
void propose_formulas(const SheetSurvey& survey, const Choices& choices,
                      std::vector<ProposedColumn>& columns);

}  // namespace design
