// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "base/hash.hpp"
#include "base/id.hpp"

namespace setup {

/// What a server knows about the link to its setup page.  The secret does not follow from it.
struct SetupLink {
    static constexpr std::int64_t kPublicSeconds = 3600;

    base::Hash secret_hash{};
    base::Time expires;
    std::string host;  // the name with which browsers reach the page; empty on loopback

    /// The time of the comparison can reveal only the hash.
    [[nodiscard]] bool accepts(std::string_view secret, base::Time now) const {
        return now.seconds < expires.seconds && base::sha256(secret) == secret_hash;
    }
};

/// Returns 256 random bits as base64url.
std::string make_link_secret();

/// Browsers do not send what follows the #, so the secret appears in no log of a proxy.
inline std::string write_setup_link(const std::string& origin, const std::string& secret) {
    return origin + "/#welcome/setup/" + secret;
}

}  // namespace setup
