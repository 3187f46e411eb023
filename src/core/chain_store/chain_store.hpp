// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "chain/valid_block.hpp"

namespace disk {
class Disk;
}

namespace chain_store {

struct StoreOptions {
    /// The state is made again from the blocks if it conflicts with this block.
    std::optional<ledger::Checkpoint> pinned = {};
    /// The least number of changes from one base file to the next.
    std::int64_t base_changes = 100'000;
};

/// A file whose bytes do not match their checksum.
struct Damage {
    std::string path;
    /// If this is set, fetch the torrent and call `replace_segment`.  Otherwise the file is
    /// derived: close the store, call `delete_derived`, and open it again.
    std::optional<chain::Segment> segment = {};
};

/// Something that the store has repaired by itself, for the operator's log.
struct Repair {
    std::string message;
    bool is_damage = false;         // false for the remains of a crash, and for a new pinned block
    std::int64_t bytes = 0;         // of blocks.log that could not be read
    std::string damaged_copy = {};  // path under which the damaged blocks.log is kept
};

/// A complete base file, which the node can offer as a snapshot.
struct OfferedBase {
    std::string path;
    base::Height height;
    base::BlockId block;
    bool operator==(const OfferedBase&) const = default;
};

/// What a newcomer has downloaded and checked.
struct SnapshotStart {
    std::string base_path;  // on the same disk; the file is moved into the store
    /// The block of the base.  Its `segments.is_known` is false, and it has no receipts.
    chain::ExecutedBlock block;
    /// The blocks below `block` that later blocks can refer to.
    std::vector<chain::BlockSummary> earlier;
};

/// The chain of a node on its disk: `blocks.log`, `segments/`, and the derived files in `state/`.
///
/// Two threads use a store: the loop, and one that saves.  They may be the same.  The blocks and
/// states that the store returns can outlive it, but not the disk.  The power may fail at any time.
/// A function that writes throws std::system_error if the disk is full, and can be called again
/// later.  A function that throws ledger::DamagedFile has added the file to `damage` before.
class ChainStore {
  public:
    /// Opens or creates the store in `folder`.  Deletes derived files that it finds damaged, or
    /// that belong to another chain.  Requires: no other store uses the folder.
    ChainStore(disk::Disk& disk, std::string folder, chain::ValidBlockPtr genesis,
               const StoreOptions& options = {});
    ~ChainStore();

    /// Creates a provisional store, which the constructor can then open.  It writes no segments.
    /// If `take_saved` returns null for such a store, it is unfinished or damaged, and the caller
    /// must delete the folder.  Requires: the folder has no store.
    static void create_from_snapshot(disk::Disk& disk, const std::string& folder,
                                     const SnapshotStart& snapshot);
    /// Deletes the files in `state/`.  Requires: no store uses the folder.
    static void delete_derived(disk::Disk& disk, const std::string& folder);

    // For the loop.

    /// Returns the newest block that was saved before the store was opened, for Chain::resume_at.
    /// Returns null if there is none, and from the second call on.
    [[nodiscard]] chain::ValidBlockPtr take_saved();
    /// Returns the next stored block above the saved one: first from the segments, then from
    /// `blocks.log`.  The caller validates it and does not append it.  It can be a duplicate, or
    /// belong to an abandoned branch.  Blocks can be saved between the calls.
    [[nodiscard]] std::optional<chain::Block> next_to_replay();
    /// Appends a valid block to `blocks.log`, and returns when it is on the disk.  Requires:
    /// `next_to_replay` has returned nullopt.
    void append(const chain::Block& block);
    /// Like `append`, but the block is on the disk only after `sync_appended`, `append` or `save`.
    void append_unsynced(const chain::Block& block);
    /// Requires: `lines` is the result of chain::block_text for a block of this height.
    void append_unsynced(base::Height height, std::string_view lines);
    void sync_appended();

    // For the thread that saves.

    /// Saves a final block and its ancestors, and completes the segments that end with them.
    /// Returns the newest saved block, for Chain::use_saved.  All blocks of a segment share
    /// their syncs.  Requires: the blocks were appended or replayed.
    chain::SavedBlock save(const chain::ValidBlockPtr& final);
    /// Returns the free bytes that the next base still needs, or nullopt if none is due.
    [[nodiscard]] std::optional<std::int64_t> due_base_bytes() const;
    /// Writes a part of the base that is due, if any.  The last step switches to it and returns the
    /// newest saved block, for Chain::use_saved.  Blocks can be saved between the steps.
    std::optional<chain::SavedBlock> write_base_step();
    /// Deletes the files of an unfinished base.  The next step begins again.
    void cancel_base();
    /// Deletes the base before the current one.  Returns false if there is none.
    bool delete_previous_base();
    /// Removes the blocks from `blocks.log` that are in a complete segment and below the saved
    /// block.  Returns at once if there are none, and during the replay.
    void drop_old_blocks();
    /// Compares about 1 MiB of the files with its checksums, and adds what it finds to `damage`.
    /// Repairs `blocks.log` by itself.  Returns true if that part was the last of a round.
    bool check_next_part();
    /// Moves a downloaded file into the place of a saved segment, and removes the segment from
    /// `damage`.  Returns false, and changes nothing, if the file has other content.
    bool replace_segment(const chain::Segment& segment, const std::string& downloaded_path);

    // For any thread.

    /// Returns nullopt if no block is saved.
    [[nodiscard]] std::optional<base::Height> saved_height() const;
    [[nodiscard]] std::vector<Damage> damage() const;
    /// Returns the repairs since the last call.
    [[nodiscard]] std::vector<Repair> take_repairs();
    /// The current base and the previous one, the newest first, without that of block 0.
    [[nodiscard]] std::vector<OfferedBase> bases() const;

  private:
    struct Parts;
    std::unique_ptr<Parts> parts_;
};

}  // namespace chain_store
