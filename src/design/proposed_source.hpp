// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "design/proposal.hpp"

namespace design {

/// Texts of the file appear only as string literals, never in a comment.
std::string write_source(const Proposal& proposal, const Choices& choices);

}  // namespace design
