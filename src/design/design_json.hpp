// SPDX-License-Identifier: Apache-2.0
// The JSON of `POST /v1/design/…`.  Its schemas in src/api/openapi/ begin with `Design`.
#pragma once
#include <vector>

#include "base/json.hpp"
#include "design/proposal.hpp"
#include "design/source_edits.hpp"

namespace design {

/// These throw client::RefusedError if a member is unknown or has the wrong type.
Choices parse_choices(const base::Json& json, bool can_keep_history);
Edit parse_edit(const base::Json& json);

base::Json describe_proposal(const std::vector<SheetSurvey>& surveys, const Proposal& proposal);

}  // namespace design
