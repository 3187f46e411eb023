// SPDX-License-Identifier: Apache-2.0
// An *identifier* is the key of a record, or its value in a unique column.  All of them are public.
#pragma once
#include "api/endpoints.hpp"

namespace api {

/// Answers which identifiers a column gets next.
Outcome list_next_identifiers(const NodeRequest& request);

}  // namespace api
