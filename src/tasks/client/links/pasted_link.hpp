// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <string>
#include <string_view>

#include "wire/magnet.hpp"

namespace client {

/// Returns true if the pasted or saved text contains the beginning of a magnet link.
bool contains_magnet(std::string_view bytes);

/// Reads a magnet link as a mail program or a web page has left it.  Returns a message for the user
/// if it is invalid, or if it has a part that would be lost: `wire::parse_magnet` ignores what it
/// does not know, and without its network id and pin a link protects less.
std::expected<wire::Magnet, std::string> parse_pasted_magnet(std::string_view bytes);

/// Returns a pasted id in hex, or a pin, in the spelling that the strict parsers accept.
std::string unwrap_hex_id(std::string_view bytes);

}  // namespace client
