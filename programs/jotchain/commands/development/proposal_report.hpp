// SPDX-License-Identifier: Apache-2.0
// Prints what `jotchain contract new --from FILE` proposes.
#pragma once
#include <cstddef>
#include <string>

#include "design/proposal.hpp"

namespace programs {

/// Returns the type as `--type` takes it, such as `ref:people`.
std::string name_type(const design::PossibleType& type, const design::Proposal& proposal);

/// Prints a table, or why it is left out.  `name` is that with which an option chooses it, and is
/// empty if it needs none.
void print_sheet(const design::SheetSurvey& survey, const design::Proposal& proposal,
                 std::size_t index, const std::string& name);

/// Returns false if no column has choices.
bool print_choices(const design::Proposal& proposal, bool takes_drop_downs);

}  // namespace programs
