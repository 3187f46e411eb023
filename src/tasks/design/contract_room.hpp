// SPDX-License-Identifier: Apache-2.0
// Finds out whether one contract has room for the sheets of a proposal.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "design/proposal.hpp"
#include "lang/lineage.hpp"

namespace design {

/// Returns why nobody could register the source, or nothing if it compiles.
std::optional<std::string> find_compile_error(const std::string& source,
                                              const lang::Lineage& lineage = {});

/// If the source is too large, the proposal gets an obstacle instead.  An optional column needs
/// more code.  So if wide sheets fit only when their full columns are required, this changes the
/// proposal in that way, and adds a note.  `tick` is as for `propose`.
void fit_into_contract(const std::vector<SheetSurvey>& surveys, Proposal& proposal,
                       const Choices& choices, const std::function<void()>& tick);

}  // namespace design
