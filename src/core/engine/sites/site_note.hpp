// SPDX-License-Identifier: Apache-2.0
// The token with which a node tells all members that it runs (SPEC, section 9, "The roll call").
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "jose/jws.hpp"

namespace engine {

inline constexpr std::size_t kSiteNoteBytesMax = 8'192;
inline constexpr std::size_t kNotedConnectionsMax = 64;

enum class SiteVoting : std::uint8_t {
    no,     // it has no key for votes
    waits,  // it does not know its last vote, or has paused
    yes,
};
std::string_view name(SiteVoting voting);

/// What a node says about itself.  Nothing here shows how much an organisation works.
struct SiteFacts {
    std::string release = {};
    std::int64_t protocol_version = 1;  // the highest that it implements
    bool mines = false;                 // it would, if its wallet had the role
    SiteVoting voting = SiteVoting::no;
    /// The connected members, with the highest protocol version of each.
    std::map<base::WalletId, std::int64_t> connections = {};
    std::string address = {};  // HOST:PORT, at which it announces to accept peers; may be empty
    std::string origin = {};   // at which it opens tunnels; may be empty
    bool operator==(const SiteFacts&) const = default;
};

struct SiteNote {
    jose::Jws jws;  // not verified yet
    std::int64_t counter = 0;
    SiteFacts facts;
};

/// Returns true for a HOST:PORT that a note may have.
bool is_site_address(std::string_view text);

std::string write_site_payload(const base::NetworkId& network, std::int64_t counter,
                               const SiteFacts& facts);

/// Returns nullopt unless it is a note of this network.  It ignores members that it does not know.
std::optional<SiteNote> parse_site_note(std::string_view token, const base::NetworkId& network);

}  // namespace engine
