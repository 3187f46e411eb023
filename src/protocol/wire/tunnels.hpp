// SPDX-License-Identifier: Apache-2.0
// Connections of peers through HTTPS (SPEC, section 9, "Tunnels").
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/hash.hpp"

namespace wire {

inline constexpr const char* kPeerPath = "/v1/peer";
inline constexpr const char* kPassScheme = "Pass ";  // in the header Authorization
inline constexpr std::size_t kLinkOriginsMax = 8;

/// Returns true for https://HOST or https://HOST:PORT as a browser writes it.
bool is_https_origin(std::string_view text);

/// Returns the member `link` of a pass for the node with this origin.
inline base::Hash hash_pass_origin(std::string_view origin) {
    return base::sha256("jotchain tunnel to " + std::string{origin});
}

// libtorrent sees each tunnel as a peer with a loopback address that begins like this.
inline constexpr std::string_view kOriginAliases = "127.201.";
inline constexpr std::string_view kCallerAliases = "127.202.";

std::string make_alias(std::string_view beginning, std::uint16_t number);
/// Callers with a pass get the upper half of kCallerAliases, where libtorrent treats them as
/// members.
inline constexpr std::uint16_t kFirstMemberAlias = 0x8000;
inline std::string make_caller_alias(std::uint16_t number, bool has_pass) {
    return make_alias(kCallerAliases,
                      static_cast<std::uint16_t>((number % kFirstMemberAlias) +
                                                 (has_pass ? kFirstMemberAlias : 0)));
}
inline bool is_alias(std::string_view address) {
    return address.starts_with(kOriginAliases) || address.starts_with(kCallerAliases);
}

}  // namespace wire
