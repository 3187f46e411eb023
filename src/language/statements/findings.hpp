// SPDX-License-Identifier: Apache-2.0
// What a checked statement shows, as numbers, in words and as the report of SPEC 15.
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "ledger/trails/head.hpp"
#include "statements/fates.hpp"
#include "statements/incidents.hpp"
#include "statements/number_gaps.hpp"
#include "statements/replay.hpp"
#include "statements/subject.hpp"
#include "statements/totals.hpp"
#include "statements/trail.hpp"
#include "statements/wording.hpp"

namespace statements {

/// What the proofs of a statement say.
struct Proven {
    base::NetworkId network;
    base::BlockId block;
    base::Height height;
    base::Time time;    // of the block
    base::Time begins;  // of trails
    ledger::TrailHeads heads = {};
    std::vector<OldHead> old_heads = {};
};

struct CollectionFindings {
    std::string name;
    std::int64_t entries = 0;
    std::int64_t covered = 0;
    std::int64_t withheld = 0;
    std::int64_t last_replayed = 0;  // the number of this entry
    bool is_for_owner = false;       // the statement leaves out other owners
    bool names_owner = false;        // a covered entry does

    std::int64_t rows = 0;
    std::int64_t changes = 0;
    std::int64_t erasures = 0;  // that are listed
    std::vector<Total> totals = {};
    std::map<std::string, std::int64_t> signed_rows = {};  // by the name of the sign-off
    // Those of the changes, and of the sign-offs of the rows, that a node has signed.
    std::int64_t held_changes = 0;
    std::int64_t held_sign_offs = 0;
    bool has_service_author = false;     // a service account has made one of those changes
    std::int64_t partial_sign_offs = 0;  // that do not cover all values of their rows
    std::int64_t erased_cells = 0;
    std::int64_t outdated_rows = 0;
    std::int64_t derived_columns = 0;
    std::vector<NumberGap> gaps = {};
    std::vector<Incident> incidents = {};  // only in the collection kIncidents
    std::int64_t named_rows = 0;           // of other owners

    // These count each private value of the rows and the changes once.
    std::int64_t disclosed = 0;
    std::map<Fate::Kind, std::int64_t> lacking = {};

    std::int64_t undisclosed_changes = 0;  // as in the report
    /// The members of the report that grow with the rows, if they were asked for.
    base::Json report = base::Json::object();
};

struct Findings {
    Subject subject;
    Proven proven;
    std::vector<CollectionFindings> collections = {};
    std::size_t files = 0;
    std::size_t missing_files = 0;

    /// Returns the last second up to which no entry can be missing.
    [[nodiscard]] base::Time find_complete() const;
    /// Returns headings with their sentences.  The workbook has them too, so they must not change.
    [[nodiscard]] std::vector<std::pair<std::string, std::string>> describe(
        const Wording& words) const;
};

}  // namespace statements
