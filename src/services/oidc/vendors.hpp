// SPDX-License-Identifier: Apache-2.0
// The providers that need special settings.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace oidc {

enum class Vendor : std::uint8_t { other, entra, google };

Vendor find_vendor(std::string_view issuer);

/// Returns the rest of a sentence about the issuer, if it is not that of one tenant in version 2.
/// Requires: the vendor is Entra.
std::optional<std::string> find_entra_mistake(std::string_view issuer);

}  // namespace oidc
