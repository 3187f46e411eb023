// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>

#include "ledger/apply.hpp"

namespace ledger {

/// The consensus rules for a block: a protocol version and the network's parameters.
struct Rules {
    std::int64_t version = 1;  // see protocol_version.hpp
    Params params;
};

/// The record `params/next`.
struct Plan {
    Rules rules;
    base::Height from;  // the first block to which the rules can apply
    /// From version 2 on, the notice is also a time, because a leader can add blocks quickly.  The
    /// rules apply only after a block with this time, which removes the member.
    std::optional<base::Time> not_before;

    [[nodiscard]] bool applies_to(base::Height height) const {
        return !not_before && from <= height;
    }
};
std::optional<Plan> read_plan(const contract::RecordView& state);

/// Returns how long `set_params` with this `after` waits from protocol version 2 on.  A miner can
/// date its blocks ahead, but must not shorten the notice by that.
inline std::int64_t notice_seconds(std::int64_t after, const Params& params) {
    return after * params.interval_seconds + params.future_seconds_max;
}

/// Returns the rules for a block at `height` whose parent has this state: the record `params/now`,
/// or `params/next` if that applies from this height on.
Rules rules_at(const contract::RecordView& state, base::Height height);

/// Returns the height up to which a state determines the rules.  Each later block can only plan
/// rules for heights that are at least kNoticeBlocks above its own.  Requires: `state` is the one
/// after the block at `height`.
base::Height rules_known_up_to(const contract::RecordView& state, base::Height height);

/// Writes `params/now`.
void write_rules(Overlay& changes, const Rules& rules);
/// Call this before the entries of a block are applied.  Moves `params/next` to `params/now` if
/// that record applies from this height on.
void activate_planned_rules(Overlay& changes, base::Height height, base::Time time);

/// The action `set_params` {`after`, `changes`} writes `params/next`.  `changes` names only what
/// changes, so that a change that was proposed long ago does not revert later ones.  See
/// ProtocolAction::Apply.
base::RuleResult<void> set_params(const base::Json& arguments, const TxContext& context,
                                  Overlay& changes, ValidationCache& cache);

}  // namespace ledger
