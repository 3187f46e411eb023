// SPDX-License-Identifier: Apache-2.0
// Reads a trail of a statement from its beginning, as often as needed, and keeps only one line.
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "archive/zip.hpp"
#include "ledger/trails/head.hpp"
#include "statements/entry.hpp"

namespace statements {

/// A head that the trail must once have had.
struct OldHead {
    std::string trail;
    ledger::TrailHead head;
    std::string source;  // for the refusal, such as "the earlier statement"
};

struct Trail {
    const archive::Input& zip;
    archive::Part part;
    std::string name;
    ledger::TrailHead head;  // the proven one

    /// Refuses unless the lines give `head`, and those of `old` that are of this trail.  Until this
    /// has returned, the lines are a stranger's, and nothing may be kept of them.
    void authenticate(const std::vector<OldHead>& old) const;

    /// These check `head` again at the end, because the file could change meanwhile.  `visit` gets
    /// the head after its line.
    void read_lines(const std::function<void(const Line&, const ledger::TrailHead&)>& visit) const;
    void read_entries(const std::function<void(const Entry&)>& visit) const;

    /// `what` continues "entry N of the trail NAME".
    [[noreturn]] void refuse(std::int64_t number, const std::string& what) const;
};

}  // namespace statements
