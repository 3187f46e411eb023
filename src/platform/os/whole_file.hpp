// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace os {

/// Returns when the names in this directory are on the disk.  Throws std::system_error.
void sync_directory(const std::string& folder);

/// Returns the next part of a text, and an empty string at the end.
using NextPart = std::function<std::string()>;

/// Returns the content of a file, or nullopt if it does not exist.  Throws std::system_error,
/// including when the file has more than `bytes_max` bytes.
std::optional<std::string> read_file(const std::string& path, std::size_t bytes_max);

/// Writes a file atomically: after a crash it has the old or the new content.  Returns when it is
/// on the disk.  Throws std::system_error.  It overwrites `temporary`, by default PATH.new.
void write_file(const std::string& path, std::string_view text, unsigned mode,
                const std::string& temporary = {});
void write_file(const std::string& path, const NextPart& next_part, unsigned mode,
                std::string temporary = {});

}  // namespace os
