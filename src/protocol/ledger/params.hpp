// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

#include "base/json.hpp"

namespace ledger {

/// The parameters of a network.  Block 0 sets them, and `set_params` can change most of them.  SPEC
/// section 3 explains them.
struct Params {
    std::int64_t block_bytes_max = 4 * 1024 * 1024;
    std::int64_t block_entries_max = 4'096;
    std::int64_t block_gas_max = 70'000'000;
    std::int64_t cells_max = 65'536;
    std::int64_t checkpoint_interval = 4;           // heights from one checkpoint to the next
    std::int64_t difficulty_min = 256;              // from block 3 on
    std::int64_t finality_timeout_blocks = 43'200;  // one day, at one block in two seconds
    std::int64_t future_seconds_max = 60;
    std::int64_t gap_max = 12;  // intervals; a longer gap counts as this one
    std::int64_t half_life_seconds = 300;
    std::int64_t interval_seconds = 2;
    std::int64_t key_bits_max = 2'048;
    std::int64_t miner_spacing = 1;                        // blocks; 1 means no limit
    std::int64_t private_keep_seconds = 7 * 24 * 60 * 60;  // after no record has the digest
    std::int64_t record_bytes_max = 16 * 1024;             // of a record that a contract writes
    std::int64_t segment_blocks_max = 8'192;
    std::int64_t segment_bytes_max = 64 * 1024 * 1024;
    std::int64_t tx_gas_max = 1'000'000;
    bool operator==(const Params&) const = default;
};

base::Json to_json(const Params& params);
/// Refuses with `bad_genesis` unless the object contains exactly the parameters, each within its
/// limits.
base::RuleResult<Params> params_from_json(const base::Json& json);

}  // namespace ledger
