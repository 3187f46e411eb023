// SPDX-License-Identifier: Apache-2.0
// What the commands share that read and write proofs of notarised files.
#pragma once
#include <string>
#include <vector>

#include "notary/file_hashes.hpp"
#include "notary/notary_proof.hpp"

namespace notary {

/// Throws RefusedError if the file has another content.  It does not check the token.
NotaryProof read_notary_proof(const std::string& file);

/// Returns `out`, or else a free name in the working directory that is made of the name of `path`.
/// Throws UsageError if `out` exists.
std::string choose_proof_name(const std::string& out, const std::string& path);
/// Writes a new file, and returns when it is on the disk.  Never replaces a file.
void write_notary_file(const std::string& file, const base::Json& json);

/// Does what list_files does, and warns of the files that it has skipped.
std::vector<std::string> list_and_warn(const std::vector<std::string>& paths,
                                       const std::vector<std::string>& ignored);

struct FileVerdict {
    bool is_recorded = false;
    std::string sentence;
    base::Json json;
};

/// Says whether the proof contains the file at `path`, or all files below it.
FileVerdict compare_with_proof(const std::string& path, const std::vector<std::string>& ignored,
                               const NotaryProof& proof, const Notarisation& notarisation);

/// Returns who has recorded which root and when, for --json.
base::Json notarisation_document(const Notarisation& notarisation);

}  // namespace notary
