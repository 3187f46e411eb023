// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

namespace mail {

/// Returns true for NAME@DOMAIN in ASCII.  Such a text cannot end a header or a command of SMTP,
/// name a second recipient, or choose a route.
bool is_address(std::string_view text);

/// Returns a text that the usual spellings of one mailbox share: those with capitals, with dots in
/// the name, or with a `+tag`.  Requires: `is_address`.
std::string mailbox_of(std::string_view address);

}  // namespace mail
