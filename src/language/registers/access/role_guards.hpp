// SPDX-License-Identifier: Apache-2.0
// A role of an action `for any owner` opens the records of all organisations, so one admin alone
// must not be able to give it.  From protocol version 3 on, the contract token names such roles.
// Version 2 demands approval for each role that was ever granted to an organisation.  So there a
// *guard*, an `organisation.grant` that gives and takes the role at once, protects it.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "ledger/state.hpp"
#include "registers/differences/contract_difference.hpp"

namespace registers {

std::set<std::string> list_roles_for_any_owner(const ContractDraft& draft);

/// Returns those roles for any owner in the registered contracts that have no guard.
std::vector<std::string> list_unguarded_roles(const ledger::State& state);

base::Json make_role_guard(const std::string& organisation, const std::vector<std::string>& roles);
/// Returns the roles that an action guards.  The list is empty if it is not a guard.
std::vector<std::string> read_role_guard(const base::Json& action);

/// Returns the actions that must follow the registration.  A network without organisations gets its
/// guard together with the first one.
base::Json::Array make_role_guards(const ContractDraft& draft, const contract::RecordView& state);

}  // namespace registers
