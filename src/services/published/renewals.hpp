// SPDX-License-Identifier: Apache-2.0
// Passes a manager's decision on to the versions of a contract that are unrelated to the offer.
//
// Each version since the decision counts.  Otherwise the admins could register one that writes into
// a published column, use it, and return to the one that the manager has seen.
#pragma once
#include "api/records/queries.hpp"
#include "engine/view.hpp"
#include "log/logger.hpp"
#include "published/catalog.hpp"

namespace published {

/// Whether `renew_switches` has work.  It is cheap.
bool is_renewal_due(const Offers& offers, const engine::View& node);
/// Compiles the new versions, and waits for the disk.
void renew_switches(const Offers& offers, api::Queries& queries, const engine::View& node,
                    const logging::Logger& log);

}  // namespace published
