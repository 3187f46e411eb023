// SPDX-License-Identifier: Apache-2.0
// A packed disclosure has the bytes of its salt, and then the JSON of its value.
#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace private_data {

/// Returns nullopt if unpacking would not restore the text.  Other clients can choose other salts,
/// or add white space.
std::optional<std::string> pack_disclosure(std::string_view text);
std::string unpack_disclosure(std::string_view packed);

}  // namespace private_data
