// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>
#include <string_view>

#include "ledger/apply.hpp"

namespace ledger {

/// Returns the registered function with this name in its current version.  Returns null if there is
/// none, or if it was retired.
std::shared_ptr<const contract::Function> find_function(const contract::RecordView& state,
                                                        std::string_view name,
                                                        ValidationCache& cache);
/// Does the same, but reads no records if it has just found the function in this state.
std::shared_ptr<const contract::Function> find_function(const State& state, std::string_view name,
                                                        ValidationCache& cache);

/// The detail of `unknown_action` for a function that find_function does not find: its name, and
/// the block in which it was retired.
std::string describe_unknown_function(const contract::RecordView& state, const std::string& name);

/// Actions of the protocol: see ProtocolAction::Apply.
base::RuleResult<void> register_function(const base::Json& arguments, const TxContext& context,
                                         Overlay& changes, ValidationCache& cache);
base::RuleResult<void> retire_function(const base::Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& cache);

}  // namespace ledger
