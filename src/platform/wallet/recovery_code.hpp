// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace wallet {

// A recovery code opens a compact JWE that contains a passphrase (SPEC.md, section 8).  The code
// has 140 random bits.  Nobody can guess it, so its hash is the key, without a slow derivation.
//
// The caller must wipe the codes and the passphrase that these functions return.

/// Returns eight groups of four letters and digits.  The last group is a checksum.
std::string generate_recovery_code();
/// Returns the code as it was printed, or nullopt if it was mistyped.  Ignores case, spaces and
/// hyphens, and reads O as 0, and I and L as 1.
std::optional<std::string> parse_recovery_code(std::string_view typed);

/// Returns the text of a recovery file.
std::string encrypt_passphrase(std::string_view passphrase, std::string_view code);
/// Returns the passphrase, or `bad_jwe` if the file is damaged or belongs to another code.
base::Result<std::string> decrypt_passphrase(std::string_view text, std::string_view code);

}  // namespace wallet
