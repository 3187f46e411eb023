// SPDX-License-Identifier: Apache-2.0
// Verifies a stranger's statement: its proofs and vouchers here, and the rest in `statements`.
#pragma once
#include <expected>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "base/json.hpp"
#include "client/proving/trusted_proof.hpp"
#include "client/user_files.hpp"
#include "statements/findings.hpp"

namespace statement_files {

struct VerifierOptions {
    client::TrustOptions trust;
    std::string home;
    std::string earlier;  // the file of an earlier statement, or empty
    bool reports_rows = false;
};

/// The earliest voucher that counts.
struct Sighting {
    base::Time time;
    std::string phrase;  // "no later than …, according to …"
};

struct Verdict {
    statements::Findings findings;
    chain::CheckedProof proof;
    bool proves_network = false;
    // By collection.  SPEC 15 defines both.
    std::map<std::string, Sighting> seen = {};
    std::map<std::string, Sighting> sealed = {};
    std::set<std::string> notes = {};  // about vouchers that do not count
    /// The time of the earlier statement's block, and the collections that continue it.
    std::optional<base::Time> earlier = {};
    std::set<std::string> continued = {};

    [[nodiscard]] base::Json to_json() const;
};

/// Returns the reason if the statement proves nothing.  Throws UsageError and TooLargeError.
std::expected<Verdict, std::string> verify_statement(const client::InputFile& file,
                                                     const VerifierOptions& options);

}  // namespace statement_files
