// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>

#include "vectors.hpp"

namespace vectors {

/// A vector of tokens.json.
struct TokenVector {
    const char* typ;
    std::string token;
    const char* signed_by = "founder";  // whose key verifies it, unless the token contains its key
    std::int64_t key_bits_max = 2'048;
};
/// Checks the token with the rules for its type, and adds the vector.
void add_token(VectorFiles& out, const std::string& name, Rule rule, const TokenVector& vector);

/// Signs the payload, with the usual header.
std::string sign(jose::Typ typ, std::string_view payload, const std::string& who = "founder");
/// Signs the payload with another header.
std::string sign_with_header(std::string_view header, std::string_view payload,
                             const std::string& who = "founder");
/// Changes a character of the signature.
std::string with_wrong_signature(std::string token);

}  // namespace vectors
