// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <vector>

#include "base/id.hpp"
#include "ledger/vote.hpp"
#include "store/data_dir.hpp"
#include "wire/magnet.hpp"

namespace node {

/// `pinned.json`: the pinned block.  The node accepts only chains that contain it.  The operator
/// has chosen this block, or it was in the magnet link with which the node joined.
class PinnedBlock {
  public:
    /// A file that belongs to another network is ignored.
    PinnedBlock(const store::DataDir& dir, const base::NetworkId& network)
        : dir_{dir}, network_{network} {}

    /// Returns nullopt if there is no file.  Throws std::runtime_error if the file is damaged,
    /// because without it the node could follow the chain that the operator has excluded.
    [[nodiscard]] std::optional<ledger::Checkpoint> read() const;
    /// Replaces a damaged file by its intact copy, and returns whether it has done so.  A missing
    /// file stays missing, because the operator deletes it to remove the pin.
    [[nodiscard]] bool repair() const;
    void write(const ledger::Checkpoint& block) const;
    /// Pins a block for the operator.  The next start first opens the old chain once more, to list
    /// the transactions that it leaves.  `is_new` is true until it has called `end_change`.
    void change(const ledger::Checkpoint& block) const;
    [[nodiscard]] bool is_new() const;
    void end_change() const;
    /// The ancestor of the pinned block from engine::PinFork.  If its file is damaged, the node
    /// finds it again.
    [[nodiscard]] std::optional<ledger::Checkpoint> read_fork() const;
    void write_fork(const ledger::Checkpoint& block) const;
    /// Earlier pins and forks that are still in the chain.  blocks.log keeps the branches that the
    /// node has left, so without these a rebuild would return to one of them.
    [[nodiscard]] std::vector<ledger::Checkpoint> read_earlier() const;
    void write_earlier(const std::vector<ledger::Checkpoint>& blocks) const;
    /// Returns the block with which the stored chain must agree at this start.
    [[nodiscard]] std::optional<ledger::Checkpoint> read_for_store() const;
    /// Pins the final block in the magnet link, if there is one and no block is pinned yet.  A node
    /// that joins cannot know which of several chains is the right one, so it trusts the link.
    void set_from_link(const wire::Magnet& link) const;

  private:
    /// Returns nullopt if the text is damaged or belongs to another network.
    [[nodiscard]] std::optional<ledger::Checkpoint> block_in(std::string_view text) const;
    [[nodiscard]] std::optional<ledger::Checkpoint> read_if_intact(const char* file) const;
    [[nodiscard]] std::string text_of(const ledger::Checkpoint& block) const;

    const store::DataDir& dir_;
    base::NetworkId network_;
};

}  // namespace node
