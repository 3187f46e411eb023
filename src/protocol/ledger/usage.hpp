// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>

#include "ledger/params.hpp"
#include "ledger/state.hpp"

namespace ledger {

/// What the transactions of all blocks with the same `iat` have used.  The record `finality/usage`
/// has it for the last block with a transaction.
///
/// In protocol version 2, several blocks can have the same time.  Their transactions share the
/// limits of one block, so a leader cannot cause more work per second than a miner of version 1.
/// Votes do not count, so that a full second does not delay finality.
struct Usage {
    base::Time iat;
    std::int64_t bytes = 0;
    std::int64_t entries = 0;
    std::int64_t gas = 0;

    void add_transaction(std::size_t token_bytes, std::int64_t used_gas);
    [[nodiscard]] bool exceeds(const Params& params) const;
    /// Returns true if any further transaction fits.
    [[nodiscard]] bool has_room(const Params& params) const;
    bool operator==(const Usage&) const = default;
};

/// Returns the usage before a block with this time.
Usage read_usage(const contract::RecordView& state, base::Time iat);
void write_usage(Overlay& changes, const Usage& usage);

}  // namespace ledger
