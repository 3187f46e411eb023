// SPDX-License-Identifier: Apache-2.0
// Adapts the source of a template to what a network has already.
#pragma once
#include <functional>
#include <optional>
#include <string>

namespace templates {

/// Returns the contract that has or had an action, or an empty text for a single function.
using ActionOwners = std::function<std::optional<std::string>(const std::string& action)>;

/// Two templates have an action `withdraw`.  The one that comes second gets a longer name for it.
std::string avoid_taken_names(const std::string& contract, std::string source,
                              const ActionOwners& find_owner);

/// Corrects a source that descends from version 1 of `custody`.  Returns nullopt for any other one.
std::optional<std::string> protect_prices(std::string source);

}  // namespace templates
