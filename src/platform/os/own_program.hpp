// SPDX-License-Identifier: Apache-2.0
// Finds this program and those that it starts.  In the portable archive, /proc/self/exe is the
// bundled loader, which cannot start the program again (packaging/archive/launcher.c).
#pragma once
#include <filesystem>
#include <optional>
#include <string_view>

namespace os {

/// Returns the absolute path that starts this program.  Throws std::system_error without /proc.
std::filesystem::path own_program();

/// Returns the folder of the unpacked archive, if this program runs from one.  It has only folders
/// and regular files, and a copy of it works at any other path.
std::optional<std::filesystem::path> archive_folder();

/// Returns the absolute path of a program such as "caddy": that of the archive, or else the first
/// one in an absolute folder of PATH.
std::optional<std::filesystem::path> find_companion(std::string_view name);

}  // namespace os
