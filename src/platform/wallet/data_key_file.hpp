// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>
#include <string_view>

#include "base/result.hpp"
#include "jose/data_keys.hpp"

namespace wallet {

// The plaintext of `private.jwe` is a JWK Set with an `oct` key and an X25519 key (RFC 8037).

/// Returns such a JWK Set with new keys.  The caller must wipe it.
std::string generate_data_keys();

/// Returns `bad_jwe` if the text is not such a JWK Set.
base::Result<std::shared_ptr<const jose::DataKeys>> parse_data_keys(std::string_view jwk_set);

}  // namespace wallet
