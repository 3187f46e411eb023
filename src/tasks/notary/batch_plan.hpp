// SPDX-License-Identifier: Apache-2.0
// Begins a batch, or continues the one of an interrupted run.
#pragma once
#include <string>
#include <vector>

#include "client/node.hpp"
#include "jose/key.hpp"
#include "notary/notary_proof.hpp"

namespace notary {

/// The files that a run reads and writes.
struct NotarisePlan {
    std::vector<std::string> files;  // empty with --finish
    std::string proof;
    std::string unfinished;  // has the salts until the proof exists
};

/// Returns the batch of the files.  It is on the disk, so no interruption can lose its salts.
UnfinishedBatch prepare_batch(const NotarisePlan& plan, const client::Node& node,
                              const jose::PublicKey& key);

}  // namespace notary
