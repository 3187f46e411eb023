// SPDX-License-Identifier: Apache-2.0
// The roles that a manager can choose for a new account.  The list is sorted.
#pragma once
#include <string>
#include <vector>

#include "ledger/organisations/organisation.hpp"
#include "ledger/state.hpp"

namespace service_accounts {

std::vector<std::string> list_givable_roles(const ledger::Organisation& organisation,
                                            const ledger::State& state);

}  // namespace service_accounts
