// SPDX-License-Identifier: Apache-2.0
// The JSON of `POST /v1/design/…`.  Its schemas in src/core/api/openapi/ begin with `Design`.
#pragma once
#include <vector>

#include "base/json.hpp"
#include "client/clock.hpp"
#include "design/proposal.hpp"

namespace design {

/// These throw client::RefusedError if a member is unknown or has the wrong type.
Choices parse_choices(const base::Json& json);
/// Answers a DesignCells.
base::Json check_requested_cells(const base::Json& json, const client::Clock& clock);

base::Json describe_proposal(const std::vector<SheetSurvey>& surveys, const Proposal& proposal,
                             const Choices& choices);

}  // namespace design
