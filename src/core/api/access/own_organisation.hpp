// SPDX-License-Identifier: Apache-2.0
// Only staff can have a held key, so an office needs an organisation for its first service account.
// One admin becomes its manager, and nobody else joins it.  If the node joined too, the colleagues
// would lose its mail, and the other admins its backups and its log of reads.
#pragma once
#include <string>

#include "api/endpoints.hpp"

namespace api {

/// Returns the organisation whose service accounts the person may manage on this node, or an empty
/// text.  A node without an organisation belongs to the admins, so there the manager must be one.
std::string find_managed_here(const engine::View& view, const base::WalletId& person);

/// GET /v1/wallets/{wallet}/organisation-plan
Outcome plan_own_organisation(const NodeRequest& request);

}  // namespace api
