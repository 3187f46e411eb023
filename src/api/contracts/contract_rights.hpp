// SPDX-License-Identifier: Apache-2.0
// What admins must know about the rights that a contract gives.
//
// A role of an action `for any owner` opens the records of all organisations, so one admin alone
// must not be able to give it.  The rules demand approval for each role that was ever granted to an
// organisation.  So a *guard*, an `organisation.grant` that gives and takes the role at once,
// protects it without a rule of its own.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "api/contracts/contract_difference.hpp"
#include "ledger/state.hpp"

namespace api {

std::set<std::string> list_roles_for_any_owner(const ContractDraft& draft);

/// Returns those roles for any owner in the registered contracts that have no guard.
std::vector<std::string> list_unguarded_roles(const ledger::State& state);

base::Json make_role_guard(const std::string& organisation, const std::vector<std::string>& roles);
/// Returns the roles that an action guards.  The list is empty if it is not a guard.
std::vector<std::string> read_role_guard(const base::Json& action);

/// Returns the actions that must follow the registration.  A network without organisations gets its
/// guard together with the first one.
base::Json::Array make_role_guards(const ContractDraft& draft, const contract::RecordView& state);

/// Says who has these roles already, and those that the actions of a change guard.
base::Json::Array warn_of_role_holders(std::set<std::string> roles,
                                       const base::Json::Array& actions,
                                       const ledger::State& state);

/// Says what lang/registers/faults.hpp finds in a contract, or returns an empty text.  `contract`
/// is its token or its record.
std::string describe_rights_faults(const base::Json& contract, const std::string& source);

/// Returns a text for each registered contract with such faults, and one for unguarded roles.
std::vector<std::string> list_rights_notices(const ledger::State& state);

}  // namespace api
