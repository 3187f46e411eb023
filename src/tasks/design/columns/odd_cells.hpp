// SPDX-License-Identifier: Apache-2.0
// Says what becomes of the few cells that the type of their column cannot keep.
#pragma once
#include <cstddef>

#include "design/proposal.hpp"

namespace design {

/// Adds the notes of the column, and the options with which the import does what they say.
void settle_odd_cells(const SheetSurvey& survey, std::size_t index, ProposedSheet& sheet);

}  // namespace design
