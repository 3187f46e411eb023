// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

namespace tables {

/// Replaces a file by one that only its owner can read.  After a crash, the file has the old or the
/// new content.  Others may be able to write to the directory, so the temporary file gets a name
/// that they cannot predict.  Throws UsageError and std::system_error.
void write_private_file(const std::string& path, std::string_view text);

}  // namespace tables
