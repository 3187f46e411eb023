// SPDX-License-Identifier: Apache-2.0
// Reading blocks that may no longer be in memory, and the errors that this can cause.
#pragma once
#include <cstddef>
#include <functional>
#include <optional>

#include "api/request.hpp"
#include "chain/valid_block.hpp"

namespace api {

/// Returns 0, or the height above the snapshot from which the node has started.  The node has the
/// block of the snapshot, but not its receipts.
base::Height first_with_receipts(const chain::ValidBlock& tip);

/// Like ValidBlock::block_at, but also throws BeforeSnapshot for the block of the snapshot.
chain::ExecutedBlock read_executed_block(const chain::ValidBlock& tip, base::Height height);

/// Returns the height of a block of this chain that is in the archive.
std::optional<base::Height> find_archived(const chain::ValidBlock& tip, const base::BlockId& id);

/// Reads the blocks for one request, and limits how much that request reads from the archive.
class LimitedBlocks {
  public:
    static constexpr std::size_t kDefaultBytes = 8 << 20;

    explicit LimitedBlocks(const chain::ValidBlock& tip, std::size_t bytes = kDefaultBytes)
        : tip_{tip}, bytes_left_{bytes} {}

    /// Returns null if the block is not in memory and earlier calls have reached the limit.  The
    /// block is valid until the next call.
    const chain::ExecutedBlock* read(base::Height height);

  private:
    const chain::ValidBlock& tip_;
    std::size_t bytes_left_;
    std::optional<chain::ExecutedBlock> last_;
};

/// Calls `read`.  Returns an error for the client if it throws ledger::DamagedFile or
/// chain::BeforeSnapshot, or finds the disk full.
std::optional<Response> catch_unreadable(const std::function<void()>& read);
/// Returns the result of `answer`, or the error of `catch_unreadable`.
Response answer_if_readable(const std::function<Response()>& answer);

/// The error for a request that needs the state after a block below the base file.
Response refuse_old_state(base::Height height, const std::string& advice);

}  // namespace api
