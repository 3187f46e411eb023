// SPDX-License-Identifier: Apache-2.0
// Gives each sheet of a proposal its key.
#pragma once
#include <span>

#include "design/columns/references.hpp"

namespace design {

/// The sheets must have their labels and no columns yet.  It also tells `references` by which
/// column other sheets can mean their rows.
void choose_keys(std::span<const SheetSurvey> surveys, const Choices& choices,
                 std::span<ProposedSheet> proposed, References& references);

}  // namespace design
