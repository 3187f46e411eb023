// SPDX-License-Identifier: Apache-2.0
// What the roll call (engine/sites/roll_call.hpp) tells operators.
#pragma once
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"

namespace api {

/// Answers GET /v1/sites.
base::Json describe_sites(const engine::View& view, const NodeInfo& info);

/// Returns true if a connection to this member has ended in the last seconds.  Its last votes are
/// then still recent, and the notes of others may still list it.
bool has_just_left(const engine::View& view, const base::WalletId& wallet);
/// Returns null unless the roll call shows that this node runs, directly connected or not.
const engine::Site* find_running_site(const engine::View& view, const base::WalletId& wallet);

/// Returns how many voters the table shows as absent or unable to vote at present.
std::size_t count_lacking_voters(const engine::View& view);
/// Returns the other witnesses that have been so for two minutes.
std::vector<base::WalletId> list_missed_witnesses(const engine::View& view);
/// Returns an empty text if there are none.  It does not change with the time.
std::string warn_of_missed_witnesses(const engine::View& view);

/// See engine::SiteTable::bottlenecks.  It is empty while nodes may still be connecting.
std::vector<base::WalletId> list_bottlenecks(const engine::View& view);

}  // namespace api
