// SPDX-License-Identifier: Apache-2.0
// The signatures of ID tokens.  `jose` accepts only the one algorithm and the keys of the protocol.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace oidc {

struct Signature {
    std::string algorithm;
    std::string key_id;  // empty if the header has none
    std::string input;
    std::string bytes;
};

/// Returns true for RS, PS and ES with 256, 384 or 512.  So `none` and HS256 never verify.
bool is_accepted_algorithm(std::string_view name);

enum class Verdict : std::uint8_t { valid, invalid, no_key };

/// `key_set` is the provider's JWK Set.  Keys that are malformed, have another purpose, or are RSA
/// keys of less than 2047 bits are passed over.
Verdict verify_signature(const Signature& signature, const base::Json& key_set);

}  // namespace oidc
