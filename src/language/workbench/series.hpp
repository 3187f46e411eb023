// SPDX-License-Identifier: Apache-2.0
// A series of calls that begins without records: what `--fuzz` makes, shortens and prints.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "workbench/session.hpp"

namespace workbench {

struct PlannedCall {
    Invocation invocation;
    base::Time time;
    /// The argument `revision` follows the record, also if earlier calls are removed.
    bool has_right_revision = false;
};
using Series = std::vector<PlannedCall>;

/// What no contract should do: trap, run out of gas, or break an invariant.
struct Defect {
    std::string identity;  // the same for all series that show this defect
    std::string reason;
};

/// Returns the record that a generated action names, or that of the first parameter that is a
/// `ref`.
std::optional<contract::RecordKey> find_target(const Session& session,
                                               const Invocation& invocation);

/// Sets the time of the session and the revision in the plan, and makes the call.
MadeCall make_planned_call(Session& session, PlannedCall& plan);
/// Checks a call that the session has just made.
std::optional<Defect> find_defect(const Session& session, const MadeCall& call);
/// Returns a session in which the wallets of random calls are registered.
Session begin_series(const lang::Contract& contract, const Functions& functions);

/// Returns the source of a test that makes these calls.
std::string write_test(const Session& session, const Series& series, const std::string& name);

}  // namespace workbench
