// SPDX-License-Identifier: Apache-2.0
// Checks that a node's history continues a checkpoint that an auditor has saved.
#pragma once
#include "client/node.hpp"
#include "vouchers/signed_note.hpp"

namespace client {

/// A block, as an extension line `block HEIGHT ID TIME` of a saved checkpoint names it.
struct Landmark {
    std::int64_t height = 0;
    std::string id;
    base::Time time;
};

struct AuditResult {
    enum class Verdict : std::uint8_t { grown, shorter, rewritten, other_network };
    Verdict verdict = Verdict::rewritten;
    /// The node's checkpoint, with the last final block and earlier ones at growing distances.
    vouchers::Note now;
    bool has_proof = false;  // that the tree continues the saved one
    // The rest only says where to look, and rests on the node's word.
    std::optional<Landmark> unchanged = {};    // the newest saved block that the node still has
    std::optional<Landmark> replaced = {};     // the oldest one that it does not have
    std::optional<Landmark> replacement = {};  // what it has at that height
};

/// Returns the node's checkpoint, as in AuditResult.
vouchers::Note take_checkpoint(const Node& node);
/// Reads a checkpoint of C2SP as a user has saved it.  Throws UsageError.
vouchers::Note read_checkpoint(const std::string& file);
AuditResult audit(const Node& node, const vouchers::Note& saved);

}  // namespace client
