// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "engine/view.hpp"
#include "ledger/members.hpp"

namespace api {

/// What the operator should do, the most urgent problem first.  Empty if all is well.  Each text
/// says what is wrong and how to solve it.
std::vector<std::string> advice(const engine::View& view, const NodeInfo& info);

/// Dangers that do not keep the node from working.  Each text says how to remove one, and does not
/// change with the time.
std::vector<std::string> list_warnings(const engine::View& view, const NodeInfo& info);

/// Why the wallet of this node cannot do its task, and what to do about it.  Empty if it can, or if
/// it only has to wait because of `miner_spacing`.
std::string wallet_advice(const engine::View& view, const NodeInfo& info);
/// Returns true if this text of `advice` is from `wallet_advice`, and about mining or voting.
bool is_role_advice(const std::string& text);

/// Returns true if the members of a closed network seem to refuse this node.
bool is_cut_off(const engine::View& view, const NodeInfo& info);

/// How many more of the voters must vote to reach two thirds.
std::size_t count_missing_votes(std::size_t votes, std::size_t voters);
/// How many more witnesses must vote for the newest checkpoint.
std::int64_t missing_votes(const engine::View& view);

/// Returns the wallet to which a key belongs or belonged.
std::optional<ledger::Wallet> find_key_owner(const ledger::State& state, const base::KeyId& key);

/// Returns nullopt unless the node uses the current key of a wallet that is not revoked.
std::optional<ledger::Wallet> find_own_wallet(const engine::View& view, const NodeInfo& info);

}  // namespace api
