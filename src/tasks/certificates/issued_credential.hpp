// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "base/json.hpp"
#include "certificates/open_badge.hpp"
#include "jose/jws.hpp"

namespace certificates {

/// The valid credential of a certificate.  The student and the grades come from its proof.
struct IssuedCredential {
    std::string text;
    OpenBadge badge;
    std::string student;                            // id
    std::int64_t proven = 0;                        // height of the block that the proof is about
    std::map<std::string, std::string> grade_keys;  // of the records in `grades`, by course
};

/// Verifies the credential in a record of `certificates`, as the check page does.  Its proof must
/// begin with one of the blocks whose ids are in `trusted`.  Throws RefusedError if the credential
/// is not valid, or if the record says something else.
IssuedCredential verify_certificate(const base::Json& record, const std::set<std::string>& trusted,
                                    jose::Verifier& verifier);

}  // namespace certificates
