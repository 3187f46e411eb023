// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>

namespace wallet {

/// Returns the content of a file, of which it leaves no copy in memory.  Throws std::system_error,
/// and Error if the file has more than `bytes_max` bytes.
std::string read_file(const std::filesystem::path& path, std::size_t bytes_max);

/// Calls os::write_new_file with mode 0600.  Throws Error if the path exists, and
/// std::system_error.
void write_new_file(const std::filesystem::path& path, std::string_view text);

}  // namespace wallet
