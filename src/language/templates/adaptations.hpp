// SPDX-License-Identifier: Apache-2.0
// Adapts the source of a template to what a network has already.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "templates/catalog.hpp"

namespace templates {

/// Returns the contract that has or had an action, or an empty text for a single function.
using ActionOwners = std::function<std::optional<std::string>(const std::string& action)>;

/// Two templates have an action `withdraw`.  The one that comes second gets a longer name for it.
std::string avoid_taken_names(const std::string& contract, std::string source,
                              const ActionOwners& find_owner);

/// Corrects a source that descends from version 1 of `custody`.  Returns nullopt for any other one.
std::optional<std::string> protect_prices(std::string source);

/// Returns the faults that a contract has from the template of its name.  The corrections need
/// generation 3 of the compiler, so there are none for an earlier one.
std::vector<KnownFault> find_inherited_faults(const std::string& contract,
                                              const std::string& source, int generation);
/// The result may not compile, if admins have changed what the correction uses.
std::string correct_inherited_fault(const KnownFault& fault, std::string source);

/// Returns the upgrade that a contract with these actions can get from its template, or null.
const Upgrade* find_upgrade(const std::string& contract, const std::vector<std::string>& actions);

}  // namespace templates
