// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace base {

/// The standard alphabet, with padding (RFC 4648 section 4).
std::string base64(std::string_view bytes);
/// Returns nullopt for a text that `base64` would not write.
std::optional<std::string> base64_decode(std::string_view text);

}  // namespace base
