// SPDX-License-Identifier: Apache-2.0
// Answers the questions of a proposal about keys and references.  Each function returns whether it
// has changed the choices.
#pragma once
#include <vector>

#include "design/proposal.hpp"

namespace programs {

/// Asks the user at the terminal.
bool ask_about_columns(const std::vector<design::SheetSurvey>& surveys,
                       const design::Proposal& proposal, design::Choices& choices);

/// Answers each open question for a key with no, and prints how to choose that key.
bool decline_open_keys(const std::vector<design::SheetSurvey>& surveys,
                       const design::Proposal& proposal, design::Choices& choices);

}  // namespace programs
