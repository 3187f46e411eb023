// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "jose/jws.hpp"

namespace ledger {

inline constexpr std::size_t kLinkTokenBytesMax = 4'096;
inline constexpr std::int64_t kLinkLifetimeMax = 24 * 60 * 60;

/// A parsed `link+jwt` whose signature is not verified.  With it, a wallet states that the node
/// with a certain TLS key speaks for it.  The token is useless to anyone who does not have that
/// key.
struct LinkToken {
    jose::Jws jws;
    base::Time iat;
    base::Time exp;

    [[nodiscard]] bool is_valid_at(base::Time now) const { return iat <= now && now <= exp; }
};

/// Checks everything that depends neither on the state nor on the time.  `tls_key` is the hash of
/// the key that the sender has used in the TLS handshake.  Refuses with rules of chapters 1 and 2,
/// `wrong_network` and `lifetime_too_long`.
base::RuleResult<LinkToken> parse_link_token(std::string_view token, const base::NetworkId& network,
                                             const base::Hash& tls_key);

/// Returns the payload that the wallet signs.
std::string link_payload(const base::NetworkId& network, const base::Hash& tls_key, base::Time iat,
                         base::Time exp);

}  // namespace ledger
