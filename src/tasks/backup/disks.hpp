// SPDX-License-Identifier: Apache-2.0
// Finds out what a directory would be lost with.  Its device number does not tell, because each
// partition, logical volume, btrfs subvolume, ZFS dataset and mounted image has its own.
#pragma once
#include <filesystem>
#include <set>
#include <string>

namespace backup {

/// Names of disks and of all that lies between them and a directory.  They serve only to compare.
using Disks = std::set<std::string>;

/// Examines the path, or its nearest parent that exists.  A share or a tmpfs names only itself.
Disks find_disks(const std::filesystem::path& path);
/// Does the same for a line of /proc/self/mountinfo.  `sys` is where sysfs is mounted.
Disks find_disks_of_mount(const std::string& line, const std::filesystem::path& sys);

}  // namespace backup
