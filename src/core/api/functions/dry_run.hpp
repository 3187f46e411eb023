// SPDX-License-Identifier: Apache-2.0
// A dry run says what a transaction would do in the next block.  It builds the real token with a
// signature of zeros and gives it to the ledger, so rules and gas are those of a real transaction.
//
// Anyone may name any wallet.  This reveals nothing, because contracts see only public records,
// and guards only what the caller may read.
#pragma once
#include <functional>
#include <string>
#include <string_view>

#include "api/request.hpp"
#include "ledger/apply.hpp"

namespace engine {
struct View;
}

namespace api {

class Guards;

/// Finds a wallet by its id, or by the thumbprint of its current key.
base::RuleResult<ledger::Wallet> find_named_wallet(const ledger::State& state,
                                                   std::string_view text);

/// Executes the actions as the next transaction of the wallet, and applies it to `changes`.
base::RuleResult<ledger::Receipt> try_actions(const ledger::Wallet& wallet,
                                              base::Json::Array actions,
                                              const ledger::TxContext& context,
                                              ledger::Overlay& changes,
                                              ledger::ValidationCache& cache);

/// Refuses a call whose private values this node must not see (rule 4.14).
base::RuleResult<void> check_receiving_node(const base::Json& action,
                                            const contract::Function& function,
                                            const ledger::Wallet& sender, const engine::View& view);

using RandomBytes = std::function<std::string(std::size_t)>;

/// Answers POST /v1/dry-run.  `random_bytes` makes the salts for private values.
Response answer_dry_run(const Request& request, const engine::View& view, base::Time now,
                        const RandomBytes& random_bytes, ledger::ValidationCache& cache,
                        const Guards& guards);

}  // namespace api
