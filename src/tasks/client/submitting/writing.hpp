// SPDX-License-Identifier: Apache-2.0
// How every command writes: its success means that the transaction is final.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "client/submitting/open_outcomes.hpp"
#include "client/transactions.hpp"
#include "jose/jws.hpp"

namespace client {

struct WriteOptions {
    std::string idempotency_key = {};
    DoubtAnswers answers = {};
    bool may_propose = true;
    bool no_wait = false;
    int block_seconds = kBlockWaitSeconds;
    int final_seconds = kFinalWaitSeconds;
    bool awaits_repair = false;  // wait for finality even if the actions repair it
    /// A command that has several transactions, or derives its actions from records, passes its own
    /// outcome, and closes it after its last transaction.
    OpenOutcome* outcome = nullptr;
    std::function<void(const Submission&)> on_accepted = {};
};

struct Written {
    Submission submission;
    base::Json transaction;  // as the node describes it; null with `no_wait`
};

/// Submits the actions, and waits until they are final.  Actions that `repair_finality` need only a
/// block.  Throws UnknownOutcomeError if the time ends first, and later calls with this wallet then
/// do so too: see open_outcomes.hpp.
Written write_actions(jose::Signer& signer, const Node& node, std::vector<base::Json> actions,
                      const WriteOptions& options = {});

/// Returns true if one of the actions changes who mines or votes, or the timeout of finality, also
/// as part of a proposal.  Finality may stand still until such an action is in a block.
bool repair_finality(const Node& node, const std::vector<base::Json>& actions);

}  // namespace client
