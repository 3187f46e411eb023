// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "base/json.hpp"
#include "jose/jws.hpp"

namespace ledger {

/// A block that a vote names as its source or target.
struct Checkpoint {
    base::Height height;
    base::BlockId id;
    bool operator==(const Checkpoint&) const = default;
};

/// A parsed `vote+jwt` whose signature is not verified.
struct Vote {
    std::string token;
    base::EntryId id;
    jose::Jws jws;
    base::NetworkId network;  // aud
    Checkpoint source;
    Checkpoint target;
    /// SHA-256 of the record `finality/now` in the state of the target.  With it, votes prove who
    /// the next witnesses are.
    base::Hash finality{};
};

/// Parses a token.  Refuses with rules of chapters 1 and 2, among them `payload_value` if the
/// target is not higher than the source.  Header and payload must be in canonical form, so that a
/// vote has only one text.
base::RuleResult<Vote> parse_vote(std::string_view token);

/// Returns true if the header of the token says that it is a vote.
bool is_vote_token(std::string_view token);

/// Returns the payload that a witness signs.
std::string vote_payload(const base::NetworkId& network, const Checkpoint& source,
                         const Checkpoint& target, const base::Hash& finality);

/// Returns true if no honest witness signs both votes: they differ and have targets of the same
/// height, or one surrounds the other (Casper FFG, Buterin and Griffith 2017).  Requires: the same
/// key signed both.
bool is_equivocation(const Vote& a, const Vote& b);

}  // namespace ledger
