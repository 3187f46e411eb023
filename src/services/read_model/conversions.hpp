// SPDX-License-Identifier: Apache-2.0
// The current form of a record of an earlier height lacks the values of each member that a change
// of type has replaced since.  registers::Table::converted_form shows them in the present columns.
#pragma once
#include <optional>
#include <string>

#include "ledger/state.hpp"
#include "read_model/selection.hpp"
#include "registers/cell_history.hpp"

namespace read_model {

/// Returns the result of registers::Table::trace_conversions for the versions since this height, or
/// nullopt if no column had another member then.  `state` is the newest one.
std::optional<registers::Lineage> read_conversions(const Collection& collection,
                                                   const std::string& name,
                                                   const ledger::State& state, base::Height at);

/// Adds the present columns of the members that were erased before their conversion.
registers::ErasedNames add_converted_names(registers::ErasedNames erased,
                                           const registers::Lineage& conversions);

}  // namespace read_model
