// SPDX-License-Identifier: Apache-2.0
// Why a path in the tree of records is a proof.
//
// The bits of a record's key hash give its position in the tree, so only one path can lead to the
// record.  If the leaf at the end of this path is the record's own, the record has this value.  If
// the path ends at an empty subtree or at the leaf of another record, the record is absent.  If it
// were present, there would be an inner node instead.
//
// The leaf of another record proves this only if its own path begins in the same way.  The root
// does not depend on that, so it needs a check of its own.
#include "chain/proof.hpp"

#include <algorithm>

namespace chain {

using base::Fault;
using base::Hash;
using base::Refusal;

namespace {

constexpr std::size_t kPathMax = 256;  // bits of a key hash

bool bit(const Hash& key, std::size_t depth) {
    return ((key.at(depth / 8) >> (7 - (depth % 8))) & 1U) != 0;
}

bool begin_with_same_bits(const Hash& a, const Hash& b, std::size_t count) {
    for (std::size_t depth = 0; depth < count; ++depth)
        if (bit(a, depth) != bit(b, depth)) return false;
    return true;
}

Hash leaf_hash(const OtherLeaf& leaf) {
    const std::string_view zero{"\0", 1};
    return base::sha256_of({zero, base::view(leaf.key_hash), base::view(leaf.value_hash)});
}

}  // namespace

RecordProof prove_record(const ledger::State& state, const ledger::RecordKey& key) {
    auto path = state.path_to(key);
    RecordProof proof{key, std::nullopt, std::nullopt, std::move(path.siblings)};
    if (!path.leaf) return proof;
    if (path.leaf->key_hash == ledger::key_hash(key))
        proof.text = state.get(key);
    else
        proof.other_leaf = OtherLeaf{path.leaf->key_hash, path.leaf->value_hash};
    return proof;
}

base::RuleResult<Hash> root_of(const RecordProof& proof) {
    const auto key = ledger::key_hash(proof.key);
    if (proof.path.size() > kPathMax)
        return Refusal{Fault::bad_proof, "path: it has more than 256 hashes"};
    Hash hash = ledger::RecordHasher::empty();
    if (proof.text) {
        if (proof.other_leaf)
            return Refusal{Fault::bad_proof, "record: it cannot have the leaf of another record"};
        hash = leaf_hash({key, base::sha256(*proof.text)});
    } else if (proof.other_leaf) {
        const auto& other = proof.other_leaf->key_hash;
        if (other == key || !begin_with_same_bits(other, key, proof.path.size()))
            return Refusal{Fault::bad_proof, "absent: the leaf does not prove this absence"};
        hash = leaf_hash(*proof.other_leaf);
    }
    for (auto depth = proof.path.size(); depth-- > 0;) {
        const auto& sibling = proof.path[depth];
        hash = bit(key, depth) ? ledger::RecordHasher::node(sibling, hash)
                               : ledger::RecordHasher::node(hash, sibling);
    }
    return hash;
}

base::RuleResult<void> check(const RecordProof& proof, const Hash& root) {
    const auto found = root_of(proof);
    if (!found) return found.error();
    if (*found != root)
        return Refusal{Fault::bad_proof, "path: it does not lead to the root of the records"};
    return {};
}

LineProof prove_line(const std::vector<std::string>& lines, std::int64_t index) {
    return {index, merkle_path(lines, static_cast<std::size_t>(index))};
}

base::RuleResult<void> check(const LineProof& proof, std::string_view line, std::int64_t size,
                             const Hash& root) {
    if (proof.index < 0 || size < 0) return Refusal{Fault::bad_proof, "path: the index is invalid"};
    const auto found = root_of_path(line, static_cast<std::uint64_t>(proof.index),
                                    static_cast<std::uint64_t>(size), proof.path);
    if (!found)
        return Refusal{Fault::bad_proof, "path: its length does not match the index and the list"};
    if (*found != root)
        return Refusal{Fault::bad_proof, "path: it does not lead to the root of the list"};
    return {};
}

}  // namespace chain
