// SPDX-License-Identifier: Apache-2.0
// Reads the schema `DesignEdit` of src/core/api/openapi/.
#pragma once
#include "base/json.hpp"
#include "design/edit.hpp"

namespace design {

/// Both functions throw client::RefusedError if a member is unknown or has the wrong type.  A verb
/// ignores the valid members of other verbs.
Edit parse_edit(const base::Json& json);
SignOffChoices parse_sign_off_choices(const base::Json& json);

}  // namespace design
