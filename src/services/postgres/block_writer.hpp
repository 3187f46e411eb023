// SPDX-License-Identifier: Apache-2.0
// Each block is written exactly once, because the database alone knows how far the copy is.
//
// A transaction locks the cursor, checks that its block is the parent of the next one, adds the
// rows, moves the cursor and commits.  After a crash of the writer or of the server, rows and
// cursor therefore agree, and the writer continues at the cursor.  The same holds after a restore
// of the database, and for two writers at a time.
#pragma once
#include <cstdint>
#include <future>
#include <optional>
#include <string>
#include <vector>

#include "postgres/block_rows.hpp"
#include "postgres/key_filter.hpp"

namespace postgres {

/// Adds final blocks to the tables.  After an exception, destroy the object and its connection.
class BlockWriter {
  public:
    /// A transaction has at most `commit_blocks` blocks.  Creates the tables if there are none.
    BlockWriter(Connection& database, std::int64_t commit_blocks);

    struct CommitSummary {
        std::int64_t blocks = 0;
        bool changes_functions = false;
    };
    /// Commits the next blocks up to `last`, but at most the rest of a segment.  Throws Mismatch if
    /// the database has blocks that are not in the chain.  Requires: `last` is not above `final`.
    CommitSummary advance(const chain::ValidBlockPtr& final, base::Height last);
    /// The height of the cursor as it was last read or written.
    [[nodiscard]] base::Height height() const { return height_; }

  private:
    void read_keys();
    /// Returns the statement that deletes the old rows of these records, or an empty text.
    std::string delete_records_sql(const std::vector<ledger::RecordKey>& changed);
    void check_on_chain(const Cursor& cursor, const chain::ValidBlock& final);
    [[nodiscard]] bool has_block_of(const chain::ValidBlock& final, base::Height height);
    /// Returns the next rows, and begins to read those after them.
    BlockRows take_rows(const chain::ValidBlockPtr& final, base::Height first,
                        base::Height commit_last, base::Height last);

    Connection& database_;
    const std::int64_t commit_blocks_;
    base::Height height_;
    /// The keys in `records`.  Looking for the old row of a new record would double the work of the
    /// server.  Nullopt if they are not known.
    std::optional<KeyFilter> keys_;
    std::future<BlockRows> next_rows_;  // another thread reads them while the server works
    base::Height next_first_;
};

/// Removes all blocks above this height, and makes `records` again from the remaining versions.
/// Returns the height that the cursor had.  Throws Mismatch if the database lacks the block.
base::Height rewind(Connection& database, base::Height height);

}  // namespace postgres
