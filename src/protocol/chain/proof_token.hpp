// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "chain/network_trust.hpp"
#include "chain/proof.hpp"
#include "chain/succession.hpp"

namespace chain {

inline constexpr std::size_t kProofRecordsMax = 256;

/// Proves what an entry of a block did.
struct ReceiptProof {
    std::string entry;  // its text; empty if the proof does not contain it
    std::string line;   // the receipt as canonical JSON
    LineProof in_receipts;
    std::vector<base::Hash> entry_path;  // for the same index; empty if `entry` is empty
    bool operator==(const ReceiptProof&) const = default;
};

/// The content of a `proof+jwt` (SPEC section 3, Proofs), without its signer and time.
///
/// It consists of three parts: a block that the verifier knows, the steps from there to a final
/// block, and the facts with the path from their block to the final one.
struct Proof {
    base::NetworkId network;
    std::string start;  // token of the block that the verifier knows
    /// The record `finality/now` after `start`.  Nullopt if there are no steps.
    std::optional<RecordProof> finality;
    std::vector<SuccessionStep> steps;
    Keys keys;          // of all signatures in `steps`
    std::string final;  // token of the last final block; empty if that is `start`
    /// The block that the facts are about, and its path in the `history_root` of the final block.
    struct Earlier {
        std::string block;
        std::vector<base::Hash> path;
        bool operator==(const Earlier&) const = default;
    };
    std::optional<Earlier> history;  // nullopt if the facts are about the final block itself
    std::variant<std::vector<RecordProof>, ReceiptProof> facts;
    bool operator==(const Proof&) const = default;
};
/// Returns the payload without `iss`, `iat` and `jwk`.  This is what a node serves.
base::Json to_json(const Proof& proof);
/// Adds the signer and the time.  Returns the payload that the private key of `signer` must sign.
std::string proof_payload(const base::Json& proof, const jose::PublicKey& signer, base::Time iat);

/// The payload of a `proof+jwt`.
struct SignedProof {
    Proof proof;
    base::KeyId iss;
    base::Time iat;
};
/// Checks only the form of the payload.  Refuses with rules of chapters 1 and 2.
base::RuleResult<SignedProof> read_proof(const jose::Jws& jws);

/// Proves the values or the absence of records after the block `at`.  Returns nullopt if the block
/// is not final, if its state is gone, or if no succession leads from `start` to it.  Requires:
/// both blocks are in the chain of `tip`, and `start` is final.
std::optional<Proof> prove(const ValidBlock& tip, const BlockSummary& start, const BlockSummary& at,
                           const std::vector<ledger::RecordKey>& keys);
/// The same for the receipt of the entry with this index.
std::optional<Proof> prove(const ValidBlock& tip, const BlockSummary& start,
                           const ExecutedBlock& at, int index);

/// A valid proof.  It proves something to those who know the block `start`: anyone can make a valid
/// proof in a network of their own.
struct CheckedProof : SignedProof {
    ledger::Checkpoint start;
    BlockToken block;  // that the facts are about
    BlockToken final;  // the last block of the proof
};
/// Checks a `proof+jwt`.  Refuses with rules of chapters 1 and 2, and with 3.02 for the blocks. The
/// detail of `bad_proof` begins with the invalid member of the payload.
base::RuleResult<CheckedProof> check_proof(std::string_view token, jose::Verifier& verifier);
/// Returns true if the proof begins with block 0 of this network, or with its pinned block.
bool is_trusted(const CheckedProof& proof, const NetworkTrust& trust);
/// Returns true if the text is a token with the type `proof+jwt`.
bool is_proof(std::string_view text);

}  // namespace chain
