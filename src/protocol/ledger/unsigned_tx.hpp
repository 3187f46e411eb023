// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "ledger/apply.hpp"

namespace ledger {

/// Does what `apply_tx` does, for a transaction whose signature nobody has verified.  It is for dry
/// runs.  The changes must never become part of a block or of the pool.
base::RuleResult<Receipt> apply_unsigned_tx(const Transaction& tx, const TxContext& block,
                                            Overlay& changes, ValidationCache& cache);

}  // namespace ledger
