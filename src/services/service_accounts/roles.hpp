// SPDX-License-Identifier: Apache-2.0
// The roles that a manager can choose for a new account.  All lists are sorted.
#pragma once
#include <string>
#include <vector>

#include "ledger/organisations/organisation.hpp"
#include "ledger/state.hpp"

namespace service_accounts {

std::vector<std::string> list_givable_roles(const ledger::Organisation& organisation,
                                            const ledger::State& state);
/// Returns those with which an account reads, creates and updates the records of each table.
std::vector<std::string> list_default_roles(const ledger::Organisation& organisation,
                                            const ledger::State& state);

}  // namespace service_accounts
