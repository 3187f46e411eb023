// SPDX-License-Identifier: Apache-2.0
// Finds the lineage of a registered contract.  Before generation 4, a description forgets where the
// values of a column were stored.  The state keeps the sources of all versions, which tell it.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "lang/lineage.hpp"
#include "ledger/state.hpp"

namespace registers {

// `contract` is the token or the record of a version.

/// Returns false if the description has the whole lineage.
bool needs_earlier_sources(const base::Json& contract);
/// The sources can have any order.  Those of other contracts and of later versions are ignored.
lang::Lineage derive_lineage(const base::Json& contract, const std::vector<std::string>& sources);
/// Parses all sources in the state if the contract needs them, so do not call it for each record.
lang::Lineage find_lineage(const base::Json& contract, const ledger::State& state);

}  // namespace registers
