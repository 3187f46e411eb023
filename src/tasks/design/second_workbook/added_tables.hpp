// SPDX-License-Identifier: Apache-2.0
// What a table takes from the contract to which it is added.
#pragma once
#include "design/proposal.hpp"
#include "lang/syntax.hpp"

namespace design {

/// Returns a context without tables.
ProposalContext list_taken_names(const lang::File& file);
/// Completes what the user has not stated with the roles, the reasons and the history of a declared
/// table.  New tables lack a history only if an admin has declined that of this table.
Choices follow_table(const lang::File& file, const lang::Collection& table, Choices choices);

}  // namespace design
