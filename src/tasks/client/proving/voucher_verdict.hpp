// SPDX-License-Identifier: Apache-2.0
// What `verify` says about the vouchers in a proof.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "chain/proof_token.hpp"

namespace client {

struct VoucherOptions {
    std::vector<std::string> certificates;  // files
    std::string policy;                     // file
    bool requires_stamp = false;
    bool requires_witnesses = false;
};

struct VoucherVerdict {
    std::string refusal;               // empty if the proof is accepted
    std::vector<std::string> vouched;  // "no later than …, according to …", the earliest first
    std::vector<std::string> notes;    // sentences about what does not count
    base::Json json;                   // null if the proof has no vouchers
    std::optional<base::Time> earliest = {};  // the time in the first of `vouched`
};
/// Requires: `token` is that of the proof.  Throws UsageError.
VoucherVerdict check_proof_vouchers(const VoucherOptions& options, std::string_view token,
                                    const chain::CheckedProof& proof);

}  // namespace client
