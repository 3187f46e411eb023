// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "cli/common_options.hpp"
#include "client/node.hpp"
#include "client/submitting/open_outcomes.hpp"
#include "client/transactions.hpp"
#include "jose/jws.hpp"

namespace programs {

/// Adds --force to a command that writes.
void add_force_option(cli::Command& command, cli::CommonOptions& common);
/// Returns the answers of --force.  On a terminal, the user is asked about the other doubts.
/// Throws UsageError if a code is unknown.
client::DoubtAnswers answer_doubts(const cli::CommonOptions& common);

/// How long a command waits after it has submitted a transaction.
struct WaitOptions {
    bool no_wait = false;
    int block_seconds = client::kBlockWaitSeconds;  // until it is in a block
    bool final = false;  // report finality on stdout, and wait for it after a repair too
    int final_seconds = client::kFinalWaitSeconds;
    base::Json::Array shown_warnings = {};   // which the report of a proposal does not repeat
    client::OpenOutcome* outcome = nullptr;  // see client::WriteOptions
};

/// Submits the actions, waits as the options say, and prints the result.  Returns true if they were
/// applied, and false if other admins must approve them first or if it has not waited.
bool submit_actions(const cli::CommonOptions& common, jose::Signer& signer,
                    std::vector<base::Json> actions, const WaitOptions& options = {},
                    const std::string& idempotency_key = {});

/// Does the same with the wallet that the options name.
bool submit_actions(const cli::CommonOptions& common, std::vector<base::Json> actions,
                    const WaitOptions& options = {}, const std::string& idempotency_key = {});

/// Submits an action that revokes the wallets for which `is_revoked` returns true; it gets the
/// node's description of a wallet.  A closed network does not tell them the result, so the command
/// does not wait if the signer or the node is among them.
void submit_revocation(const cli::CommonOptions& common, jose::Signer& signer, base::Json action,
                       const std::function<bool(const base::Json&)>& is_revoked);

/// Tells the user whether the change was applied by now, or who must still approve it.  With
/// `json`, prints {"applied", "id"}, and also "approvals" and "needed" if it is open.  `done` says
/// what has just happened, for example "Proposed.".  It leaves out the warnings in `shown`. Returns
/// true if it was applied.
bool report_change(const client::Node& node, const std::string& id, const std::string& done,
                   bool json, const base::Json::Array& shown = {});

}  // namespace programs
