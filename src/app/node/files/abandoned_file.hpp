// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/event.hpp"
#include "store/data_dir.hpp"

namespace node {

/// The file `abandoned.txt`: the transactions of blocks that the node has left for a pinned block.
/// Each line has a height, a space and a token.
///
/// The pinned chain can contain some of them, and sending those again would apply them twice.  So
/// they wait until the node has that chain and has searched it.  The engine then gets the others:
/// they are pending again if they are still valid, and lost otherwise.  A transaction leaves the
/// file only when it is in a final block, or when its actions were sent again.
class AbandonedFile {
  public:
    /// Reads the file.  The functions call `note_progress` for each block that they read.
    AbandonedFile(const store::DataDir& dir, std::function<void()> note_progress);

    /// Adds the transactions of the blocks from `first` to `tip`.  Returns their number.
    std::size_t add_blocks(const chain::ValidBlock& tip, base::Height first);
    /// Returns those that the engine should get now.  Call this every second.
    std::vector<engine::TransactionRestored> take_due(const engine::View& view);
    /// Removes those that were sent again.  On a full disk, the next call tries again.
    void update(const std::shared_ptr<const engine::LostList>& lost);

    [[nodiscard]] bool empty() const { return transactions_.empty(); }
    [[nodiscard]] std::set<base::EntryId> ids() const;

  private:
    struct Transaction {
        base::Height height;
        std::string token;
        base::EntryId id;
        base::Time iat;
    };
    void add(base::Height height, std::string token);
    void remove_final(const chain::ValidBlock& final);
    void write() const;

    const store::DataDir& dir_;
    std::function<void()> note_progress_;
    std::vector<Transaction> transactions_;  // oldest first
    base::Height searched_;                  // final blocks up to this one contain none of them
    std::shared_ptr<const engine::LostList> lost_;
    bool has_changed_ = false;  // since the file was written
};

}  // namespace node
