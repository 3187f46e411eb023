// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace base {

/// Encodes bytes as base64url without padding (RFC 4648 section 5).
std::string base64url(std::string_view bytes);

/// Decodes a text.  Returns `bad_base64url` for a text that `base64url` would not write: with
/// padding, whitespace, or unused bits that are not zero.  A lenient decoder accepts 16 texts for
/// the signature of an RSA-2048 key, so one token could have 16 ids.
Result<std::string> base64url_decode(std::string_view text);

}  // namespace base
