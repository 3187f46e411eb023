// SPDX-License-Identifier: Apache-2.0
// A contract is a unit: one action registers all its functions, retires those that it no longer
// has, and makes it the owner of its collections.
#pragma once
#include "ledger/actions.hpp"

namespace ledger {

ProtocolAction::Apply register_contract;  // {token}
ProtocolAction::Apply retire_contract;    // {name}

}  // namespace ledger
