// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string_view>

#include "chain/chain.hpp"

namespace chain {

/// The result of verifying a file of blocks.
struct FileSummary {
    ValidBlockPtr tip;
    std::int64_t blocks = 0;
    std::int64_t entries = 0;
    std::int64_t signatures = 0;
    std::int64_t applied = 0;
    std::int64_t failed = 0;  // entries whose receipt has a status other than 0
    std::int64_t gas = 0;
};

enum class Ancestors {
    in_memory,
    /// Old blocks leave the memory.  `text_at` of the tip then needs the text of the file, and
    /// `block_at` returns no receipts.
    in_file,
};

/// Validates a file that contains a chain from block 0 on.  The detail of a refusal contains the
/// height.  If the cache has verifiers, they work one block ahead.
base::RuleResult<FileSummary> verify_file(std::string_view text, base::Time now,
                                          ledger::ValidationCache& cache,
                                          Ancestors ancestors = Ancestors::in_memory);

}  // namespace chain
