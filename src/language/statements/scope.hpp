// SPDX-License-Identifier: Apache-2.0
// Which entries of a trail count for a statement, and how its records are read.
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "registers/table.hpp"
#include "statements/entry.hpp"
#include "statements/fates.hpp"
#include "statements/subject.hpp"
#include "statements/trail.hpp"
#include "statements/versions.hpp"

namespace statements {

struct Scope {
    base::Time from;
    base::Time at;
    std::optional<std::string> owner = {};           // only in an owned collection
    registers::Table description = {};               // it has no name if no contract describes it
    std::map<std::string, std::string> labels = {};  // by their subjects
    std::vector<Retention> retentions = {};
    Versions versions = {};
    std::vector<std::string> parties = {};  // the members that can name another organisation
    bool may_show_foreign = false;
    /// The records are read as for the workbook of format 1, only to compare that.
    bool imitates_format_1 = false;

    [[nodiscard]] bool is_covered(const Label& label) const { return label.time <= at; }
    [[nodiscard]] bool is_foreign(const Label& label) const;
    [[nodiscard]] bool is_replayed(const Label& label) const;
    [[nodiscard]] bool is_hand_over(const Label& label) const;
    [[nodiscard]] bool is_change(const Entry& entry) const;
    /// Returns true if the record's previous entry can be withheld.
    [[nodiscard]] bool follows_gap(const Label& label) const;
    /// Returns true if a record with its present names has the statement's owner as a party.
    [[nodiscard]] bool names_owner(const base::Json& record) const;
    [[nodiscard]] bool must_show(const Label& label) const;
    /// Refuses an entry that is withheld although it must be shown, or the reverse.
    void check_shown(const Trail& trail, const Entry& entry) const;
};

/// Returns the scope of each collection by its name.  Checks which bodies of `contracts` are shown,
/// and passes those on.
std::map<std::string, Scope> read_scopes(const Subject& subject, const Trail& contracts,
                                         const std::function<void(const Entry&)>& visit);

}  // namespace statements
