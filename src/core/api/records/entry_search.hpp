// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <optional>

#include "api/endpoints.hpp"

namespace api {

/// The position is nullopt if the entry is pending or lost, or if no block of the chain has it.
using EntryAnswer = std::function<Response(const engine::View&, const base::EntryId&,
                                           std::optional<chain::EntryPosition>)>;

/// Whether the entry is pending, lost, or in a recent block of the best chain.
bool is_in_memory(const engine::View& view, const base::EntryId& id);

/// The EntryAnswer of `GET /v1/transactions/{transaction}`.
Response answer_transaction(const engine::View& view, const base::EntryId& id,
                            std::optional<chain::EntryPosition> position);

/// Answers `GET /v1/applied`.  It reads only a limited number of blocks, so the absence of a
/// transaction says nothing about it.
Outcome list_applied(const NodeRequest& request);

/// Searches for the entry whose id is `transaction` in the path: in memory, in the block that the
/// parameter `height` names, and in the read model.  WALLET@SEQ in place of the id names the
/// pending or mined transaction with this number.
///
/// If these do not cover the whole chain and do not have the entry, it responds with an error and
/// does not call `answer`.  After 404, a client might sign the same actions a second time.
Outcome search_entry(const NodeRequest& request, const EntryAnswer& answer);

}  // namespace api
