// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "ledger/state.hpp"

namespace disk {
class Disk;
}

namespace chain_store {

struct GenerationOptions {
    /// The least number of changes from one base to the next.
    std::int64_t base_changes = 100'000;
    /// Receives the path of a damaged file before ledger::DamagedFile is thrown.  Any thread that
    /// reads a state can call it, even after the Generations are destroyed.
    std::function<void(const std::string& path)> on_damage = {};
    /// About this many bytes are written or checked in one step.
    std::uint64_t step_bytes = 1 << 20;
};

/// A complete base file.
struct StoredBase {
    std::string path;
    base::Height height;
    base::BlockId block;
};

/// The states from a base to a saved block.  It is immutable, and any thread may read it.  It keeps
/// its files open, even if they are deleted.
class SavedStates {
  public:
    virtual ~SavedStates() = default;
    [[nodiscard]] virtual base::Height base_height() const = 0;
    [[nodiscard]] virtual base::Height last_height() const = 0;
    /// Returns nullopt outside these heights.  Throws ledger::DamagedFile.
    [[nodiscard]] virtual std::optional<ledger::State> state(base::Height height) const = 0;
};

/// The states of the final blocks on the disk.  A generation is a base file and the log of the
/// blocks after it (core/DESIGN.md).  The class owns the files `current*`, `base-*` and `log-*` in
/// an existing folder.  Only one thread at a time may call it.
///
/// The caller decides what is committed: after `sync` it stores the height in a file of its own,
/// and it passes this height when it opens the folder again.  The power may fail at any time.
///
/// Every function can throw ledger::DamagedFile.  A function that writes throws std::system_error
/// if the disk is full, and can be called again later.
class Generations {
  public:
    /// Replaces all generations in the folder by one whose base is the state of block 0.
    static void create(disk::Disk& disk, const std::string& folder, const base::BlockId& genesis,
                       const ledger::State& state);
    /// Like `create`, but moves a downloaded base into the folder.  Reads the whole file.
    /// Requires: ledger::BaseChecker has accepted it.
    static void install(disk::Disk& disk, const std::string& folder, const std::string& base_path);

    /// Drops the states above `committed`, and the files of an unfinished switch.  Reads only a few
    /// pages.  Throws ledger::DamagedFile if the state of this height is missing.
    Generations(disk::Disk& disk, const std::string& folder, base::Height committed,
                GenerationOptions options = {});
    ~Generations();

    /// Adds the state of the next final block, in memory.  Ignores a height that it already has.
    /// Requires: `state` is the result of one `with` on the state of the block before, which may
    /// lie in other files or in none.
    void append(base::Height height, const base::BlockId& block, bool is_checkpoint,
                const ledger::State& state);
    /// Writes the appended states, and returns when they are on the disk.
    void sync();
    /// The states up to the last `sync`.  Ask again after each `sync` and each switch.
    [[nodiscard]] std::shared_ptr<const SavedStates> saved() const;

    /// Returns an estimate of the free bytes that the next switch still needs, or nullopt if no
    /// base is due.
    [[nodiscard]] std::optional<std::int64_t> due_base_bytes() const;
    /// Does one step towards the newest base that is due, if any.  Returns true if it has switched
    /// to the new generation.  States can be saved between the steps.  After an exception, the
    /// switch begins again.  Requires: the caller has committed the height of the last `sync`.
    bool write_base_step();
    /// Deletes the files of an unfinished switch.
    void cancel_switch();

    /// The current base, and then the previous one if it is kept.
    [[nodiscard]] std::vector<StoredBase> bases() const;
    /// Returns false if there is no previous base.
    bool delete_previous_base();
    /// Compares the next part of the files with its checksums.  Returns true if it was the last of
    /// a round.  A damaged previous base is deleted and not reported.
    bool check_next_part();
    /// Closes the old files that no state reads any more.  That can take long, so the threads that
    /// drop states never do it.  `sync` and `check_next_part` call this function.
    void close_unused_files();

  private:
    struct Parts;

    [[nodiscard]] bool is_base_due() const;

    std::unique_ptr<Parts> parts_;
};

}  // namespace chain_store
