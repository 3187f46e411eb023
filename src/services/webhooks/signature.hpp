// SPDX-License-Identifier: Apache-2.0
// The symmetric signatures of Standard Webhooks 1.0.0.
#pragma once
#include <string>
#include <string_view>

#include "base/id.hpp"

namespace webhooks {

/// Returns `whsec_` and 32 random bytes in base64.
std::string new_secret();
/// A secret has 24 to 64 bytes.
bool is_secret(std::string_view text);
/// Returns the value of the header `webhook-signature`.  Requires: is_secret(secret).
std::string sign(std::string_view secret, std::string_view id, base::Time time,
                 std::string_view body);

}  // namespace webhooks
