// SPDX-License-Identifier: Apache-2.0
// SQLite does not notice most damage in a page.  So each page of the main file ends with a
// checksum, in reserved bytes that other programs ignore.  The write-ahead log has SQLite's own.
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

namespace read_model {

inline constexpr int kSqlitePageBytes = 4'096;
inline constexpr int kPageChecksumBytes = 8;

/// Returns the name of a file system for SQLite (a VFS) that writes these checksums, and fails with
/// SQLITE_CORRUPT when it reads a page with a wrong one.
const char* vfs_with_checksums();

/// Returns `PRAGMA user_version` from the first page of a file, or nullopt if the page is damaged.
/// SQLite itself can change a file that it only opens.
std::optional<std::int64_t> parse_user_version(std::string_view first_page);

}  // namespace read_model
