// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "api/endpoints.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"

namespace api {

/// A dropped or lost transaction: its token, the reason, and the block that once contained it.
base::Json lost_document(const engine::LostTransaction& lost, const engine::View& view);

struct UnappliedTransaction {
    std::string token;
    base::WalletId sender;
};
/// Returns the transaction that the path names, if it is dropped or lost, or if a block has refused
/// it.  An old block must be named by the parameter `height`.
std::optional<UnappliedTransaction> find_unapplied(const NodeRequest& request);

/// The ids of the wallet's lost transactions that it has not sent again, in the order of their
/// `seq`.
base::Json lost_ids(const engine::View& view, const base::WalletId& wallet);

/// For `status`: how many lost transactions were not sent again, and the newest 5 of them.
base::Json lost_summary(const engine::View& view);

}  // namespace api
