// SPDX-License-Identifier: Apache-2.0
// The one place that decides what has become of a transaction.  Each library has the same function,
// and tests/contracts/outcomes.json has their common cases.
#pragma once
#include <cstdint>

#include "base/json.hpp"

namespace client {

enum class Outcome : std::uint8_t {
    waiting,  // it can still apply, so its actions must not be signed again
    saved,    // applied in a block that is not only on this node
    final,    // applied in a final block
    /// By a final block.  Another chain can replace any other block, and apply the transaction.
    refused,
    dropped,  // no longer pending, but its token is valid: sign again only with its number
    lost,
};

/// `transaction` is the answer to GET /v1/transactions/ID.
Outcome decide_outcome(const base::Json& transaction);

/// Returns true if the transaction has not applied, and its keys may now be those of other records.
/// No retry may sign its actions again.
bool needs_check(const base::Json& transaction);

}  // namespace client
