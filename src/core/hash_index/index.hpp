// SPDX-License-Identifier: Apache-2.0
// An index from hashes to values of one size, whose memory does not grow with its content.
//
// It is a log-structured merge tree.  New entries stay in memory until the owner saves them as a
// sorted file, a *run*.  When later runs are together three times as large as an earlier one, they
// are merged with it, so there are about ten runs.  A search skips most of them with their
// ledger::KeyDirectory.  Each save advances the merges by a multiple of its own size, so no call
// takes long.
//
// The index has no log of its own.  Its owner has one, and says in a *mark* how far the runs cover
// it.  A run is named NAME-FIRST-LAST after the numbers of the saves that it contains, so a start
// needs no list of the files.
//
// A B-tree such as SQLite's would write a page for each random key, and its readers could not keep
// an old version for each block.
#pragma once
#include <cstdint>
#include <list>
#include <string>
#include <string_view>
#include <vector>

#include "hash_index/version.hpp"

namespace hash_index {

/// One thread at a time may call it.  The power may fail at any time: a start then finds the
/// entries and the mark of one of the saves.
class Index {
  public:
    /// `files` has the path to which the names of the runs add their numbers.  Removes the remains
    /// of a crash.  Throws ledger::DamagedFile.
    Index(disk::Disk& disk, ledger::DamageReporter files, std::size_t value_bytes);

    [[nodiscard]] const Version& version() const { return version_; }
    /// Returns the mark of the last save, or an empty text.
    [[nodiscard]] std::string mark() const;
    /// The number of changes since the last save.
    [[nodiscard]] std::size_t unsaved() const { return unsaved_; }

    /// Requires: the value has `value_bytes`, and not only zeros.
    void put(const base::Hash& key, std::string_view value);
    /// Has the effect of `put` for each entry in turn, and is several times as fast.
    void put_all(ledger::LayeredMap::Entries entries);
    void erase(const base::Hash& key) { put(key, {}); }
    /// Writes a run.  If the disk is full, the entries stay in memory for the next call.
    void save(std::string_view mark);
    /// Removes all entries and files.
    void clear();
    /// Compares about 1 MiB with its checksums.  Returns true if that was the last of a round.
    bool check_next_part();

  private:
    /// The numbers of the saves that a run contains.
    struct Range {
        std::uint64_t first = 0;
        std::uint64_t last = 0;
    };
    struct Merge {
        std::size_t begin = 0;  // the positions of its runs
        std::size_t end = 0;
        Cursor cursor;
        RunWriter writer;
    };

    [[nodiscard]] std::string path_of(const Range& range) const;
    void replace_runs(std::size_t begin, std::size_t end, const Range& range);
    void remove_unused_files();
    void begin_merge_if_due();
    void advance_merges(std::size_t entries);

    disk::Disk& disk_;
    ledger::DamageReporter files_;
    std::size_t value_bytes_;
    Version version_;
    std::vector<Range> ranges_;  // one for each run
    std::size_t unsaved_ = 0;
    std::list<Merge> merges_;  // those of older runs first; only the last one advances
    std::size_t checked_run_ = 0;
    std::uint64_t checked_bytes_ = 0;
};

}  // namespace hash_index
