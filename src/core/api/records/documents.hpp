// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "api/status/node_info.hpp"
#include "base/json.hpp"
#include "chain/chain.hpp"
#include "engine/view.hpp"

namespace api {

// The JSON documents of the HTTP API.  docs/HTTP.md describes their members.

/// The payload of a token.  Null if it cannot be read.
std::optional<base::Json> payload_of(std::string_view token);
base::Json block_document(const chain::ExecutedBlock& block, const ledger::State& state);
/// Up to `count` blocks of the tip's chain at and below `from`, newest first, without their
/// entries.  The list ends early at a snapshot, and at the limit of LimitedBlocks.
base::Json blocks_document(const chain::ValidBlock& tip, base::Height from, std::int64_t count);
/// An entry and its status: in a block, pending or lost.  Null if the node does not know it.
base::Json transaction_document(const engine::View& view, const base::EntryId& id,
                                std::optional<chain::EntryPosition> place);
/// The best chain, and up to 100 other branches that contain the last final block, newest first.
base::Json chain_document(const engine::View& view);
/// The collections that any version of a registered function declares.
std::set<std::string> known_collections(const ledger::State& state);
bool is_known_collection(const ledger::State& state, const std::string& name);
/// The records of a collection of the protocol, by key.
/// Each record lacks the member `omitted`.
base::Json collection_document(const ledger::State& state, std::string_view name,
                               std::string_view omitted);
inline constexpr std::size_t kJwksKeysMax = 4'096;  // a client must read the whole set at once
/// The JWK Set (RFC 7517) of the registered wallets, in the order of their ids.
base::Json jwks_document(const ledger::State& state);
base::Json wallet_document(const engine::View& view, const ledger::Wallet& wallet);
base::Json network_document(const engine::View& view, const NodeInfo& info);
base::Json rule_document(const base::Refusal& why);
/// The refusal in one sentence.  Programs match the messages that api_test.cpp pins, so keep them.
std::string sentence(const base::Refusal& why);

}  // namespace api
