// SPDX-License-Identifier: Apache-2.0
// The files `inbox.X.txt` (HTTP.md, "The inbox").  X is the first character of an entry's number.
//
// Each change replaces a whole file.  So nothing of a deleted entry remains in it, and the next
// increment of the backup has the deletion.  There are 32 files, which keeps each write small.
//
// A file that came with an entry is in `inbox.NUMBER.INDEX.file`.  It is written before its entry
// and deleted after it, and a start deletes those without an entry.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "inbox/closed_entries.hpp"
#include "inbox/entry.hpp"
#include "jose/secret.hpp"

namespace inbox {

/// One thread at a time may use it.  A change returns when it is on the disk, or throws
/// std::system_error.  `checked` is a final block up to which no block accepts a remaining entry.
class EntryFiles {
  public:
    /// Reads the files.  The key must outlive the object.
    EntryFiles(std::string home, const jose::Secret& key);

    [[nodiscard]] const Entries& entries() const { return entries_; }
    /// Returns null if there is no such entry.
    [[nodiscard]] EntryPtr find(const std::string& number) const;
    /// Counts the entries that are damaged or have another key.  They stay until they expire.
    [[nodiscard]] std::size_t count_unreadable() const;
    /// Returns the lowest `checked` of the files, but at most `final`.
    [[nodiscard]] base::Height find_checked(base::Height final) const;

    /// Returns nullopt if the file is missing or damaged.
    [[nodiscard]] std::optional<std::string> read_sent(const Entry& entry,
                                                       std::int64_t index) const;

    /// `contents` has those of the entry's files, by their index.
    void add(const EntryPtr& entry, base::Height checked,
             const std::vector<std::string>& contents = {});
    /// Replaces the entries with these numbers.  They change in memory even if a write fails.
    void replace(const Entries& changed);
    /// The number of an unreadable entry is empty.
    using Filter = std::function<bool(const std::string& number, base::Time received)>;
    void remove(const Filter& is_removed, base::Height checked, const Closing& closing);
    /// Writes the files whose `checked` is higher, as after a restore, or is much lower.
    void save_checked(base::Height checked);

  private:
    struct Line {
        std::string text;
        base::Time received;
        std::string number = {};
    };
    struct File {
        base::Height checked;
        std::vector<Line> lines = {};
    };

    void read(const std::string& name);
    void delete_stray_files();
    void write(const std::string& name, File file);

    std::string home_;
    const jose::Secret& key_;
    std::map<std::string, File> files_;
    Entries entries_;
};

}  // namespace inbox
