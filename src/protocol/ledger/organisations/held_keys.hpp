// SPDX-License-Identifier: Apache-2.0
// Whether a node has signed an earlier transaction for its sender.  Only the first key of a wallet
// can be held, and `set_key` notes the last block in which it was valid.  So any record of the
// wallet from this block on has the answer, also in a proof or a snapshot.
#pragma once
#include "base/id.hpp"
#include "base/json.hpp"

namespace ledger {

/// Returns the last block in which a held key could sign for the wallet with this record, which can
/// be any JSON.  It is below 0 if there is none, and above all blocks if the key is still held.
base::Height read_held_until(const base::Json& record);

inline bool was_key_held(const base::Json& record, base::Height block) {
    return block <= read_held_until(record);
}

}  // namespace ledger
