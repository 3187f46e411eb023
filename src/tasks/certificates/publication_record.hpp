// SPDX-License-Identifier: Apache-2.0
// Records in the ledger that a site was published.
#pragma once
#include <cstdint>
#include <vector>

#include "base/json.hpp"
#include "certificates/publication.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"

namespace certificates {

/// Returns the actions for the sites whose record lacks something of this run.  `height` is that of
/// the node before the run, so the site has at least the changes up to that block.
std::vector<base::Json> list_due_records(const std::vector<Site>& sites,
                                         const Publication::Summary& summary, std::int64_t height);

/// Submits one of these actions, and waits until it is saved.  Throws RefusedError.
void record_publication(const client::Node& node, jose::Signer& wallet, const base::Json& action);

}  // namespace certificates
