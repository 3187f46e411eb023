// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>

#include "api/endpoints.hpp"
#include "ledger/apply.hpp"

namespace api {

/// Returns true for an admin or a manager of the node's organisation, and for any admin if it has
/// none.  The key must be their own.  Others could not open the backup, but their download would
/// count as one.  `node` is the wallet of the node.
bool may_download_backup(const ledger::Wallet& person, const std::optional<ledger::Wallet>& node);

/// POST /v1/backup and POST /v1/backup/receipt
Outcome download_backup(const NodeRequest& request);
Outcome confirm_backup(const NodeRequest& request);

}  // namespace api
