// SPDX-License-Identifier: Apache-2.0
// Checks a statement against its proofs, and finds what it shows (SPEC 15, Checking a statement).
//
// The first pass only hashes the trails.  So the memory of the later passes depends on what the
// network has really recorded, and not on what a stranger has put into the file.
#pragma once
#include <string>

#include "sheets/workbook_writer.hpp"
#include "statements/contents.hpp"
#include "statements/findings.hpp"
#include "statements/report.hpp"
#include "statements/rows.hpp"

namespace statements {

struct CheckOptions {
    /// Gets the workbook.  The maker writes it, and a verifier compares it.
    sheets::PartSink* workbook = nullptr;
    bool reports_rows = false;  // see CollectionFindings::report
    /// Gets each missing file once, with its secret revealed.
    Record::FileVisitor visit_missing_file = {};
    RowLimit row_limit = {};
};

Trail open_trail(const Contents& contents, const Proven& proven, const std::string& name);

/// Refuses proven heads that no statement about this subject can have.
void check_proven(const Subject& subject, const Proven& proven);

/// Requires: `proven` has the head of each trail.
Findings check(const Contents& contents, const Proven& proven, const CheckOptions& options);

}  // namespace statements
