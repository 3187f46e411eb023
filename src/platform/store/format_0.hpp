// SPDX-License-Identifier: Apache-2.0
// Recognises what release 0.1.0 has written.  Its blocks follow other consensus rules, so this
// program would take them for damaged.  docs/OLDER_NETWORKS.md describes the migration.
#pragma once
#include <string>
#include <string_view>

namespace store {

/// Returns true if the text begins with a block token of format 0.  Does not validate the block.
bool begins_with_format_0_block(std::string_view text);

/// Throws UnknownFormat if the data directory has blocks of format 0.  Writes nothing.
void refuse_format_0(const std::string& folder);

/// Returns what to do with this file if its text is a proof or blocks of format 0, and an empty
/// text otherwise.
std::string explain_format_0_file(const std::string& name, std::string_view text);

}  // namespace store
