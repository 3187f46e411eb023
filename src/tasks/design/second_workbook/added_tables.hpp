// SPDX-License-Identifier: Apache-2.0
// What a table takes from the contract to which it is added.
#pragma once
#include "design/proposal.hpp"
#include "lang/syntax.hpp"

namespace design {

/// Returns a context without tables.
ProposalContext list_taken_names(const lang::File& file);
/// Gives the choices the roles, the history and the reasons of a table, unless the user has stated
/// them.  A role in the result can be a list, such as `clerk, cashier`.
Choices follow_table(const lang::Declaration& model, Choices choices);

}  // namespace design
