// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/records/proof_output.hpp"

#include <sys/stat.h>

#include "client/errors.hpp"
#include "client/files/earlier_output.hpp"
#include "client/proving/disclosed_values.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

void write_proof(const cli::CommonOptions& common, const SignedProof& proof,
                 const std::string& file) {
    if (const auto valid = DisclosedValues::check(proof.content, proof.disclosures); !valid)
        throw RefusedError{valid.error()};
    const auto text = contract::write_sd_jwt({proof.token, proof.disclosures});
    if (file.empty()) return print(text);
    if (!proof.disclosures.empty()) ::umask(0077);  // other users must not read the new file
    write_output(file, text + '\n');
    if (common.json) return;
    const auto& start = proof.content.start;
    print_error(
        "To verify the proof: jotchain verify " + file +
        (start.height.value == 0 ? " --network " + start.id.hex() : " --pin " + pin_text(start)));
}

}  // namespace programs
