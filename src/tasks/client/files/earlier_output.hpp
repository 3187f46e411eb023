// SPDX-License-Identifier: Apache-2.0
// A command may replace the file of its earlier run, because scripts write to the same name each
// night.  Any other file with that name can be the only copy of somebody's work.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

namespace client {

/// The number of first bytes by which `may_replace` knows a file.
inline constexpr std::size_t kOutputStartBytes = 64 << 10;

/// Returns true if nothing would be lost at `path`, or if that file is of the kind that begins with
/// `start`: a workbook that no spreadsheet program has saved, an exported CSV file, a token of the
/// same type, or a text with the same first line or first member.
bool may_replace(const std::string& path, std::string_view start);
/// Returns true if nothing would be lost at `path`, or if that file is the result of an import.
bool may_replace_with_import_result(const std::string& path);

/// Calls `write_text` if `may_replace` allows it, and otherwise throws UsageError.
void write_output(const std::string& path, std::string_view text);

}  // namespace client
