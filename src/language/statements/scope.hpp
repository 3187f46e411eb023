// SPDX-License-Identifier: Apache-2.0
// Which entries of a trail count for a statement, and how its records are read.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "registers/collection_description.hpp"
#include "statements/entry.hpp"
#include "statements/subject.hpp"
#include "statements/trail.hpp"

namespace statements {

inline constexpr std::int64_t kEndlessPeriod = base::kJsonIntegerMax;

struct Scope {
    base::Time from;
    base::Time at;
    std::optional<std::string> owner = {};  // only in an owned collection
    base::Json declaration = {};            // the description as JSON; null if there is none
    registers::CollectionDescription description = {};
    std::map<std::string, std::string> labels = {};  // by their subjects
    std::int64_t keep_seconds = 0;                   // the longest period of its earlier values

    [[nodiscard]] bool is_covered(const Label& label) const { return label.time <= at; }
    [[nodiscard]] bool is_foreign(const Label& label) const;
    [[nodiscard]] bool is_replayed(const Label& label) const;
    [[nodiscard]] bool is_hand_over(const Label& label) const;
    [[nodiscard]] bool is_change(const Entry& entry) const;
    /// Of the other bodies, only those of erasures may be shown.
    [[nodiscard]] bool must_show(const Label& label) const;
    /// Refuses an entry that is withheld although it must be shown, or the reverse.
    void check_shown(const Trail& trail, const Entry& entry) const;
};

/// Returns the scope of each collection by its name.  Checks which bodies of `contracts` are shown,
/// and passes those on.
std::map<std::string, Scope> read_scopes(const Subject& subject, const Trail& contracts,
                                         const std::function<void(const Entry&)>& visit);

}  // namespace statements
