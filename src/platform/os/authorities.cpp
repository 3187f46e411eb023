// SPDX-License-Identifier: Apache-2.0
#include "os/authorities.hpp"

#include <array>
#include <cstdlib>
#include <system_error>

namespace os {

std::optional<std::filesystem::path> find_system_authorities(const std::filesystem::path& root) {
    constexpr std::array kPlaces{
        "etc/ssl/certs/ca-certificates.crt",                 // Debian, Ubuntu, Alpine, Arch
        "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  // RHEL, Fedora
        "etc/pki/tls/certs/ca-bundle.crt",                   // RHEL
        "etc/ssl/ca-bundle.pem",                             // SUSE
        "etc/ssl/cert.pem",                                  // Alpine
    };
    for (const char* place : kPlaces)
        if (std::error_code ignored; std::filesystem::is_regular_file(root / place, ignored))
            return root / place;
    return std::nullopt;
}

void trust_system_authorities() {
    const char* chosen = std::getenv("SSL_CERT_FILE");
    if (chosen != nullptr && *chosen != '\0') return;
    if (const auto file = find_system_authorities()) ::setenv("SSL_CERT_FILE", file->c_str(), 1);
}

}  // namespace os
