// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>
#include <vector>

#include "client/node.hpp"

namespace client {

// The wallets of a network and their roles, as the commands of admins name them.

/// Returns the id of a registered wallet.  `wallet` is its id, or its name if no other wallet has
/// that name.  Revoked wallets count too: one admin alone can revoke a wallet and register another
/// one with its name.  Throws UsageError if the text does not identify one wallet.
std::string find_wallet_id(const Node& node, const std::string& wallet);

inline constexpr const char* kLeavingWitnessNote =
    "Its node must continue to vote until `jotchain wallet list` no longer shows it in the list of "
    "witnesses.";

/// Which keys of a wallet can vote.
struct VotingKeys {
    bool present = false;
    bool old = false;  // one that the wallet has replaced
};
/// The wallets that have such keys, by id.
std::map<std::string, VotingKeys> find_voting_keys(const Node& node);

/// Throws UsageError if neither the protocol nor a registered function uses one of these roles: it
/// is probably mistyped.
void check_roles(const Node& node, const std::vector<std::string>& roles);

}  // namespace client
