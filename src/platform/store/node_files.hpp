// SPDX-License-Identifier: Apache-2.0
// The table of the files of a data directory.  Backups, increments and restores follow it, and so
// does a write on a full disk.  A new file needs a row in node_files.def.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace store {

/// How a file gets into the backups.
enum class Copying : std::uint8_t {
    never,
    daily,
    once,         // daily, and in an increment if the daily backup lacks it
    on_change,    // daily, and each change or deletion causes an increment
    with_others,  // it also changes on an idle node, so it waits for the next increment
    additions,    // the module `backup` has code that sends what was added
};

enum class AfterRestore : std::uint8_t {
    absent,
    renewed,  // the restore writes a new one
    ends,     // it is deleted, also from a machine that was rolled back
    returns,
    paused,     // it returns, but has no effect until the operator confirms it
    views_off,  // it returns, but its published views are off
};

enum class OnFullDisk : std::uint8_t {
    waits,     // the node repeats the write, and refuses changes of the ledger meanwhile
    fails,     // the request or the command fails, and changes nothing
    skipped,   // the node goes on without the write
    spare,     // see small_file.hpp
    reserved,  // the file has space behind its end
};

struct NodeFile {
    /// Spaces separate the names.  They can have `*`, and that of a folder ends with a slash.
    std::string_view names;
    Copying copying;
    AfterRestore after_restore;
    OnFullDisk on_full_disk;

    [[nodiscard]] std::vector<std::string> list_names() const;
    /// Returns true if an increment replaces or deletes the whole file.
    [[nodiscard]] bool is_replaced_by_increments() const {
        return copying == Copying::on_change || copying == Copying::with_others;
    }
    [[nodiscard]] bool is_copied_whole() const {
        return copying != Copying::never && copying != Copying::additions;
    }
};

std::span<const NodeFile> list_node_files();
/// `path` is relative to the data directory.  Returns null if no row fits.
const NodeFile* find_node_file(std::string_view path);

struct HomeEntry {
    std::string name;  // that of a folder ends with a slash
    const NodeFile* row;
};
/// Returns the entries of a data directory that have a row, sorted.  Throws std::system_error.
std::vector<HomeEntry> list_home(const std::string& home);

}  // namespace store
