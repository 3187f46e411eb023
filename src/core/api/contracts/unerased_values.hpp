// SPDX-License-Identifier: Apache-2.0
// No action can erase the private values of a retired table.  The node lists the records that still
// have some, and takes the retirement of a closed table only when none is left.
//
// A table that was never closed can be retired with its values, as an archive.
#pragma once
#include <optional>

#include "api/endpoints.hpp"
#include "ledger/tx.hpp"

namespace api {

/// GET /v1/unerased/{collection}
Outcome list_unerased(const NodeRequest& request);

/// Returns `values_unerased` if the transaction makes, proposes or approves such a retirement.
std::optional<Response> refuse_early_retirement(const ledger::Transaction& tx,
                                                const engine::View& view);

}  // namespace api
