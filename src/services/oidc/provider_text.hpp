// SPDX-License-Identifier: Apache-2.0
// Reads and quotes what a provider has written.  None of it reaches the consensus.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace oidc {

/// Parses a JSON object that `base::parse_json` may refuse.  Of duplicate members, the last one
/// counts (RFC 7519 section 4).  A number that is not an integer of 53 bits becomes a string with
/// its spelling, so that an id loses no digit.
std::optional<base::Json> parse_provider_json(std::string_view text);

/// Returns the beginning of the first line as a JSON string that is safe in a log or a terminal.
/// Requires: valid UTF-8.
std::string quote(std::string_view text);

/// Returns the first `count` code points.  Requires: valid UTF-8.
std::string_view take_letters(std::string_view text, std::size_t count);

/// Returns whether the text is ASCII without control characters, and not empty.
bool is_printable(std::string_view text);

/// Returns true for an address with https://, and for one with http:// on loopback.
bool is_secure_url(const std::string& url);

}  // namespace oidc
