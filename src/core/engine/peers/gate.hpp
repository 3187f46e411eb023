// SPDX-License-Identifier: Apache-2.0
// What peers learn from a node of a closed network (SPEC, section 9, "Closed networks").
//
// Outbox drops each message to a peer that is not a member, unless it was sent with
// `send_to_stranger`.  It does so at the end of a step, so the block that revokes a wallet does not
// reach it.  `accepts_from_stranger` lists what the engine reads from such a peer.
//
// A node that was off while its peers replaced their keys takes them all for strangers.  So it asks
// strangers for headers.  Neither the question, nor whether it is asked, may depend visibly on the
// node's chain: a stranger could otherwise find the height with a few false claims.
#pragma once
#include "chain/chain.hpp"
#include "engine/peers/scheduler.hpp"
#include "wire/messages.hpp"

namespace engine {

[[nodiscard]] bool accepts_from_stranger(const wire::Message& message);

/// The `hello` that tells a peer that it is not a member.
[[nodiscard]] wire::Hello blank_hello(const base::NetworkId& network);
[[nodiscard]] inline bool is_blank(const wire::Hello& hello) { return hello.work == 0; }

/// Returns a locator that only a node with the same blocks can read: a salt, hashes of the last
/// final block and of an older one, and block 0.
[[nodiscard]] std::vector<base::BlockId> blind_locator(const chain::Chain& chain, base::Time now);
/// Replaces a blinded locator by an ordinary one.  Returns any other request as it is.
[[nodiscard]] wire::GetHeaders resolve_locator(wire::GetHeaders request, const chain::Chain& chain,
                                               Work& work);

/// Returns true while a node of a closed network lacks blocks 1 and 2.  The founder's key could
/// mine others in their place.
[[nodiscard]] bool lacks_first_blocks(const chain::Chain& chain);

}  // namespace engine
