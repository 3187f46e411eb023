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

/// Writes a new file, and returns when it is on the disk.  Returns false if the path exists,
/// without changing what is there.  If the process is killed, the file is complete or does not
/// exist, but a hidden file `.NAME.<hex>` may remain.  It makes no copy of the text.  Throws
/// std::system_error.
[[nodiscard]] bool write_new_file(const std::string& path, std::string_view text, unsigned mode);

/// Returns false and sets `errno` after a failure.  That is EEXIST if `to` exists.
[[nodiscard]] bool rename_without_replacing(const std::string& from, const std::string& to);

}  // namespace os
