// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "chain/merkle.hpp"
#include "ledger/state.hpp"

namespace chain {

/// A leaf of another record, which proves that a record is absent.
struct OtherLeaf {
    base::Hash key_hash{};
    base::Hash value_hash{};
    bool operator==(const OtherLeaf&) const = default;
};

/// Proves to someone who has the root of the tree that a record has a certain value, or that there
/// is no such record.
struct RecordProof {
    ledger::RecordKey key;
    std::optional<std::string> text;  // canonical JSON; nullopt if the record is absent
    /// For an absent record: the leaf at the end of the path.  Nullopt if the path ends at an empty
    /// subtree.
    std::optional<OtherLeaf> other_leaf;
    std::vector<base::Hash> path;  // sibling hashes, beginning at the root
    bool operator==(const RecordProof&) const = default;
};
RecordProof prove_record(const ledger::State& state, const ledger::RecordKey& key);
/// Returns the root to which the path leads.  Refuses with `bad_proof` if no tree can have such a
/// path.
base::RuleResult<base::Hash> root_of(const RecordProof& proof);
/// Refuses with `bad_proof` if the path does not lead to this root.
base::RuleResult<void> check(const RecordProof& proof, const base::Hash& root);

/// The position of a line in a list with a Merkle root of RFC 6962.  The verifier must know the
/// line and the length of the list from elsewhere.
struct LineProof {
    std::int64_t index = 0;
    std::vector<base::Hash> path;  // sibling hashes, beginning at the leaf
    bool operator==(const LineProof&) const = default;
};
/// Requires: index < lines.size().
LineProof prove_line(const std::vector<std::string>& lines, std::int64_t index);
/// Refuses with `bad_proof` unless a list with `size` lines and this root has the line at this
/// position.
base::RuleResult<void> check(const LineProof& proof, std::string_view line, std::int64_t size,
                             const base::Hash& root);

}  // namespace chain
