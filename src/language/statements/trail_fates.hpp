// SPDX-License-Identifier: Apache-2.0
// Why a statement lacks a private value.  The answer depends on later entries, so it takes passes
// over the trail.  A statement that has all its values never needs them.
#pragma once
#include <optional>
#include <string>

#include "base/id.hpp"
#include "statements/fates.hpp"
#include "statements/format_1_fates.hpp"
#include "statements/record.hpp"
#include "statements/scope.hpp"
#include "statements/trail.hpp"

namespace statements {

/// The result explains each value at the time `now`.  It needs memory only for the records whose
/// values can have ended.  `has_gaps` is false if the trail also shows the entries of other owners.
Fates read_fates(const Trail& trail, const Scope& scope, base::Time now, bool has_gaps = true);

class TrailFates {
  public:
    /// The first two arguments must outlive it.  `now` is the time of the proof's block.
    TrailFates(const Trail& trail, const Scope& scope, base::Time now)
        : trail_{trail}, scope_{scope}, now_{now}, format_1_{trail, scope, now} {}

    Fate explain(const std::string& key, const Secret& secret) {
        if (scope_.imitates_format_1) return format_1_.explain(key, secret);
        if (!fates_) fates_ = read_fates(trail_, scope_, now_);
        return fates_->explain(key, secret.number, secret.place, now_);
    }

  private:
    const Trail& trail_;
    const Scope& scope_;
    base::Time now_;
    std::optional<Fates> fates_;
    Format1Fates format_1_;
};

}  // namespace statements
