// SPDX-License-Identifier: Apache-2.0
// The proof of notarised files.  docs/SPEC.md describes its format, and clients/js/src/notary.js
// reads and writes it too.
//
// The ledger has only the Merkle root of a batch.  Each leaf contains a random salt, so the hashes
// in the path of one file allow no guess about another.  Each leaf also contains the id of the
// wallet, so a wallet that records a copy of the root can prove no file with it.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "chain/proof_token.hpp"

namespace notary {

inline constexpr std::size_t kBatchFilesMax = 250'000;

struct SaltedFile {
    std::string salt;  // 32 hexadecimal digits
    base::Hash sha256{};
    bool operator==(const SaltedFile&) const = default;
};

/// A batch that may not be in the ledger yet.
struct UnfinishedBatch {
    std::string network;  // id
    std::string wallet;   // id
    std::vector<SaltedFile> files;
};

struct NotaryProof {
    struct Position {
        std::int64_t index = 0;
        std::int64_t count = 0;  // of the leaves in the batch
        std::vector<base::Hash> path;
    };
    std::string token;              // an ordinary proof of the records
    std::vector<SaltedFile> files;  // the whole batch, or the one file at `position`
    std::optional<Position> position;
};

/// Who has recorded a batch, and when.
struct Notarisation {
    std::string root;
    std::string wallet;
    std::string name;
    std::string organisation;  // id; empty if the wallet has none
    std::string organisation_name;
    base::Time time;
    base::Time proven_time;     // of the block whose records the proof shows
    bool was_key_held = false;  // the organisation's node has signed for the wallet
};

/// Gives each different hash a salt.  The order is random, so an index says nothing about a file.
std::vector<SaltedFile> add_salts(std::vector<base::Hash> hashes);
base::Hash batch_root(const std::vector<SaltedFile>& files, const std::string& wallet);
ledger::RecordKey notarisation_key(const base::Hash& root, const std::string& wallet);

// The readers take the result of text::unwrap_token, because no string of these files contains a
// blank.  They throw RefusedError, in which `name` is the file.

/// Returns true for an unfinished batch, too.
bool is_notary_proof(std::string_view text);
NotaryProof parse_notary_proof(std::string_view text, const std::string& name);
UnfinishedBatch parse_unfinished_batch(std::string_view text, const std::string& name);
base::Json to_json(const NotaryProof& proof);
base::Json to_json(const UnfinishedBatch& batch);

/// Throws RefusedError unless the files of the proof lead to the root in `records`, which must be
/// the content of its token.
Notarisation check_notarisation(const NotaryProof& proof, const chain::CheckedProof& records);
/// Returns `on TIME by "NAME" of "ORGANISATION"`.
std::string describe_notarisation(const Notarisation& notarisation);

/// Returns a proof of only this file, or nullopt if the proof does not contain it.
std::optional<NotaryProof> extract_file(const NotaryProof& proof, const std::string& wallet,
                                        const base::Hash& sha256);

}  // namespace notary
