// SPDX-License-Identifier: Apache-2.0
// Rewrites the records that are older than a formula of their collection.
#pragma once
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "client/node.hpp"
#include "jose/jws.hpp"
#include "tables/row_sender.hpp"

namespace tables {

struct RecomputeSettings {
    std::string collection;
    bool is_dry_run = false;
    int wait_seconds = 120;  // for one block
};

struct Recomputation {
    std::int64_t outdated = 0;    // at the start
    std::int64_t recomputed = 0;  // or would be, in a dry run
    std::int64_t of_others = 0;   // refused, and owned by another organisation than the signer's
    std::vector<std::pair<std::string, std::string>> refused = {};  // the others: key and reason
};

/// Sends the generated action `recompute` for each outdated record that the signer may write.  The
/// node knows which records remain, so it can be repeated after an interruption.  Throws
/// RefusedError and ConnectionError.
Recomputation recompute_records(const client::Node& node, const RecomputeSettings& settings,
                                jose::Signer& signer, const RowProgress& progress);

}  // namespace tables
