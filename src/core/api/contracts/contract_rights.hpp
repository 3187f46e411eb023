// SPDX-License-Identifier: Apache-2.0
// What admins must know about the rights that a contract gives.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "lang/lineage.hpp"
#include "ledger/state.hpp"
#include "registers/register.hpp"

namespace api {

/// Says who has these roles already, and those that the actions of a change guard.
base::Json::Array warn_of_role_holders(std::set<std::string> roles,
                                       const base::Json::Array& actions,
                                       const ledger::State& state);

/// Says what lang/registers/faults.hpp finds in a contract, or returns an empty text.  `lineage`
/// can show names that its erasures miss.
std::string describe_rights_faults(const registers::Register& contract, const std::string& source,
                                   const lang::Lineage& lineage = {});
/// Does the same for a contract in this state.
std::string describe_registered_faults(const registers::Register& contract,
                                       const ledger::State& state);
/// Says which faults of its template a registered contract has, or returns an empty text.
std::string describe_inherited_faults(const registers::Register& contract,
                                      const ledger::State& state);

struct Notice {
    std::string text;
    std::string contract = {};  // if the notice is about a registered one
};

/// Returns a notice for each registered contract with such faults, and one for unguarded roles.
std::vector<Notice> list_rights_notices(const ledger::State& state);

/// Returns a notice for each contract that can get the next version of its template.  That needs
/// protocol version 4.
std::vector<Notice> list_template_upgrades(const ledger::State& state);

/// Returns the member `undecided_histories` of `GET /v1/network`.
base::Json::Array describe_undecided_histories(const ledger::State& state);

}  // namespace api
