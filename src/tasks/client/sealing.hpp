// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <set>
#include <string>
#include <vector>

#include "client/node.hpp"
#include "contract/disclosure.hpp"
#include "lang/syntax.hpp"

namespace client {

/// Adds the command that shows the fields of the action.
std::string add_fields_hint(const std::string& action, const std::string& mistake);

/// Throws RefusedError with a mistake that ArgumentFields has found, and says where to find help.
[[noreturn]] void refuse_arguments(const std::string& action, const std::string& mistake);

/// Replaces the private arguments of the actions by digests, and appends their disclosures.  The
/// schemas come from the node.
///
/// Throws RefusedError if an action is unknown or does not fit its schema.  The node would refuse
/// it too, but then a private value under a mistyped name would already be in a signed token.
///
/// Returns a sentence for each action that gives a sign-off.
std::vector<std::string> seal_actions(const Node& node, std::vector<base::Json>& actions,
                                      std::vector<contract::Disclosure>& disclosures);

class ArgumentFields;
/// Seals one action of a contract, whose schema the caller has already.  Throws RefusedError.
base::Json seal_action(const Node& node, const ArgumentFields& fields, base::Json action,
                       std::vector<contract::Disclosure>& disclosures);

/// Returns the role `reads_COLLECTION` for each collection with private values.  Requires: the
/// contract compiles.
std::set<std::string> find_reader_roles(const lang::File& contract);

/// Returns an action `set_roles` that gives these roles to the wallet with this id.
base::Json give_roles_action(const std::string& wallet, const std::set<std::string>& roles);

}  // namespace client
