// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "chain/valid_block.hpp"
#include "postgres/schema.hpp"

namespace postgres {

/// The rows of consecutive blocks, ready to be sent.
struct BlockRows {
    std::string parent;  // id of the block before the first one; empty for block 0
    Cursor last;
    bool ends_segment = false;
    bool changes_functions = false;

    // In the text format of COPY.
    std::string blocks;
    std::string transactions;
    std::string versions;
    std::string records;  // the last value of each record that the blocks have changed

    std::vector<ledger::RecordKey> changed;  // these records, and the deleted ones
};

/// Reads the blocks from `first` to `last` of the chain.  Ends earlier at the end of a segment, or
/// when the rows have a few MiB.  Throws as chain::Archive does.  Requires: first <= last.
BlockRows read_block_rows(const chain::ValidBlock& tip, base::Height first, base::Height last);

}  // namespace postgres
