// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "os/file.hpp"
#include "os/whole_file.hpp"

namespace store {

/// Creates the data directory of a node with mode 0700, regardless of the umask, so that only its
/// owner has access.  Does not change the mode of an existing directory.  Throws std::system_error.
void create_data_dir(const std::string& folder);

/// Returns whether the operator may give this name to something that becomes a file of the data
/// directory.  It has 1 to 32 lower-case letters, digits and hyphens.
bool is_entry_name(std::string_view text);

/// The data directory of a node.  It is locked, so that only one process can use it.
class DataDir {
  public:
    /// Creates the directory if necessary and locks it.  Throws std::runtime_error if another
    /// process has locked it, UnknownFormat if a newer program has written it, and
    /// std::system_error for all other errors.
    explicit DataDir(std::string folder);
    DataDir(const DataDir&) = delete;
    DataDir& operator=(const DataDir&) = delete;

    /// Writes a file atomically: after a crash it has the old or the new content.  Returns when it
    /// is on the disk.  Throws std::system_error.
    void write_file(const std::string& name, std::string_view text, unsigned mode) const;
    /// Does the same for a text that is too large for one string.
    void write_file(const std::string& name, const os::NextPart& next_part, unsigned mode) const;
    /// Removes a file if it exists.  Returns when that is on the disk.  Throws std::system_error.
    void remove_file(const std::string& name) const;
    /// Returns the content of a file, or nullopt if it does not exist.  Throws std::system_error,
    /// including when the file has more than `bytes_max` bytes.
    [[nodiscard]] std::optional<std::string> read_file(const std::string& name,
                                                       std::size_t bytes_max) const;

  private:
    std::string folder_;
    os::File lock_;
};

/// Returns the id of the process that has locked this data directory, or nullopt if there is none.
std::optional<int> find_lock_owner(const std::string& folder);

/// The top of a new volume has this folder, so it does not count as content.
inline constexpr std::string_view kLostAndFound = "lost+found";
/// Returns true if the path does not exist, or is a folder without content.
bool is_missing_or_empty(const std::string& path);
}  // namespace store
