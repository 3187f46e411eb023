// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "cli/common_options.hpp"
#include "client/proofs.hpp"

namespace programs {

/// Writes the proof to a file, or to stdout if `file` is empty.  Says on stderr how to verify it.
/// Throws RefusedError if a verifier would refuse its disclosures.
void write_proof(const cli::CommonOptions& common, const client::SignedProof& proof,
                 const std::string& file);

}  // namespace programs
