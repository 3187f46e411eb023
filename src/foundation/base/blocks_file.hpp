// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace base {

/// The name of the file to which an operator exports blocks.
inline constexpr std::string_view kExportName = "blocks.txt";

/// Returns the file name of a segment: `blocks-NNNNNN.txt`, where the first segment is 000000.
std::string segment_name(std::int64_t number);
/// Returns the number in the file name of a segment, or nullopt for any other name.
std::optional<std::int64_t> segment_number(std::string_view name);

/// Returns whether nodes may offer a file with this name.  A peer chooses the name that it sends,
/// and the node stores the file under that name, so every other name must be refused.
bool is_blocks_file(std::string_view name);

}  // namespace base
