// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>

#include "chain/block_summary.hpp"
#include "ledger/private_values/digest_index.hpp"

namespace chain {

/// The block lies before the snapshot from which the node has started.
class BeforeSnapshot : public std::runtime_error {
  public:
    explicit BeforeSnapshot(base::Height height)
        : runtime_error{"This node has started from a snapshot and has not validated block " +
                        std::to_string(height.value) + " yet."} {}
};

/// The final blocks that are no longer in memory.  They never change, so reading them is as pure as
/// reading memory.  Any thread may call the functions.  They throw ledger::DamagedFile and
/// BeforeSnapshot.  Requires: a height is not negative, and not above the newest saved block.
class Archive {
  public:
    virtual ~Archive() = default;
    /// All blocks from this height on can be read.  It is 0, except after a start from a snapshot.
    /// Then a few earlier blocks have only an id and a summary.
    [[nodiscard]] virtual base::Height first_height() const = 0;
    [[nodiscard]] virtual std::optional<base::Height> find(const base::BlockId& id) const = 0;
    [[nodiscard]] virtual base::BlockId id(base::Height height) const = 0;
    [[nodiscard]] virtual BlockSummary summary(base::Height height) const = 0;
    /// The lines of the block, as `block_text` returns them.
    [[nodiscard]] virtual std::string text(base::Height height) const = 0;
    [[nodiscard]] virtual ExecutedBlock block(base::Height height) const = 0;
    /// Returns nullopt if the block lies below the current base file.
    [[nodiscard]] virtual std::optional<ledger::State> state(base::Height height) const = 0;
};

/// A final block that is on the disk, together with all its ancestors.
struct SavedBlock {
    base::BlockId id;
    ledger::State state;  // after the block; it reads only files
    std::shared_ptr<const Archive> archive;
    ledger::DigestIndex digests;  // after the block; it reads only files
};

}  // namespace chain
