// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/contracts/contract_rights.hpp"
#include "base/json.hpp"
#include "chain/chain.hpp"
#include "ledger/apply.hpp"

namespace api {

/// Returns 0 if there is no such function, or if it is retired.
std::int64_t find_current_version(const ledger::State& state, std::string_view name);

/// Tells the admins if the network has a contract with a known fault.
std::vector<Notice> list_contract_notices(const ledger::State& state);

/// The record of a function in the tip's state, with the token that registered it.  `version` 0
/// means the current version.  Returns nullopt if there is none.  It lacks `token` and `source` if
/// the function is older than the snapshot from which the node has started.
std::optional<base::Json> function_document(const chain::ValidBlock& tip, std::string_view name,
                                            std::int64_t version);

/// Explains why a transaction failed in the block at `height`, by default the one after `tip`:
/// `action` (its index), `function`, `version` and `message`.  If the function's token contains a
/// source that compiles to its image, `line` and `source` show where the program stopped.  Returns
/// nullopt if no action failed.
std::optional<base::Json> failure_document(const chain::ValidBlock& tip, std::string_view token,
                                           const ledger::Receipt& receipt,
                                           std::optional<base::Height> height = {});
/// The same for a failed call of the function with this name.
base::Json describe_failed_call(const chain::ValidBlock& tip, const std::string& name,
                                const ledger::Receipt& receipt,
                                std::optional<base::Height> height = {});

/// The message of the contract, or why its program was stopped.
std::string failure_message(const ledger::Receipt& receipt);
/// Why a transaction failed: for example "refused by the contract: there is no such book", or
/// "out of gas".  Requires: it did fail.
std::string failure_reason(const ledger::Receipt& receipt);

/// Where a transaction failed, from its `failure_document`: `lend_book version 2, line 24`.
std::string place_of(const base::Json& failure);

}  // namespace api
