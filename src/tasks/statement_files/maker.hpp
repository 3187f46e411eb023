// SPDX-License-Identifier: Apache-2.0
// Makes a statement, for the command and for the page.  The workbook comes from the verifier's own
// check of the trails that were just written, so a statement that is made is also valid.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "archive/bytes.hpp"
#include "jose/jws.hpp"
#include "lang/utc_offset.hpp"
#include "ledger/vote.hpp"
#include "registers/period.hpp"
#include "statement_files/node_source.hpp"
#include "statement_files/trail_copier.hpp"
#include "statements/contents.hpp"
#include "statements/findings.hpp"

namespace statement_files {

struct Order {
    std::vector<std::string> collections;
    std::optional<registers::Moment> from = {};  // default: since trails began
    std::optional<registers::Moment> at = {};    // default: the last final block
    std::optional<lang::UtcOffset> zone = {};    // default: that of the contracts
    /// Without both, staff get their own organisation.
    std::optional<std::string> owner = {};
    bool has_all_owners = false;
    std::string language = "en";
    DisclosureChoice disclosures = {};
    bool has_files = false;
    std::optional<ledger::Checkpoint> pin = {};
    std::int64_t entries_max = statements::kEntriesMax;
    jose::Signer* signer = nullptr;  // of the proofs; default: a new key, which takes time to make
};

struct MadeStatement {
    statements::Findings findings;
    bool has_vouchers = false;
    std::string file_problem = {};  // why the node has not given the first file that is missing

    /// Returns a StatementSummary of the API.
    [[nodiscard]] base::Json summarise() const;
};

/// Both outputs must be empty.  `draft` gets no private values.  Throws UsageError, TooLargeError,
/// and as the requests of client::Node do.
MadeStatement make_statement(NodeSource& source, const Order& order, archive::Output& output,
                             archive::Output& draft);

}  // namespace statement_files
