// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <string>
#include <string_view>

namespace tables {

/// Replaces a file by one that only its owner can read.  After a crash, the file has the old or the
/// new content.  Others may be able to write to the directory, so the temporary file gets a name
/// that they cannot predict.  Throws UsageError and std::system_error.
void write_private_file(const std::string& path, std::string_view text);

/// Gets the next bytes of a file.
using ByteSink = std::function<void(std::string_view)>;
/// Writes such a file with the bytes that `write` gives to its argument.  Without `force`, it
/// replaces only an earlier export, and throws UsageError for any other file.
void write_export_file(const std::string& path, bool force,
                       const std::function<void(const ByteSink&)>& write);

}  // namespace tables
