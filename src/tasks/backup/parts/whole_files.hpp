// SPDX-License-Identifier: Apache-2.0
// The files that a backup copies as they are, as the table of store/node_files.def says.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "backup/output.hpp"
#include "os/file.hpp"
#include "store/node_files.hpp"

namespace backup {

/// `name` is that in a backup.  The result is not open if the file does not exist.
os::File open_home_file(const std::string& home, const std::string& name);
std::string read_to_end(const os::File& file);

/// By name, a text that changes whenever the file does.
using FileStamps = std::map<std::string, std::string>;

struct WholeFiles {
    using Filter = std::function<bool(const store::HomeEntry&)>;

    std::string home;
    bool has_machine_config = false;

    /// Covers the files that increments replace.  Call it before you copy them.
    [[nodiscard]] FileStamps stamp() const;
    [[nodiscard]] bool is_readable(const std::string& name) const;
    /// Copies the files as they were at one moment.
    void copy(const Filter& is_wanted, Output& output, BackupManifest& manifest) const;
};

}  // namespace backup
