// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>
#include <vector>

#include "lang/compiler.hpp"
#include "ledger/state.hpp"
#include "registers/differences/contract_difference.hpp"

namespace registers {

/// Requires: the source declares a `contract`.
ContractDraft make_contract_draft(const lang::Contract& contract, const std::string& source);

/// The records that registrations leave in a state, for `compare_contract` without a network.
class OfflineRegistry {
  public:
    /// Registers a contract or single functions.  Requires: its version is the highest so far.
    void add(const lang::Contract& contract, const std::string& source);

    [[nodiscard]] ledger::Overlay& records() { return records_; }
    [[nodiscard]] const std::vector<std::string>& functions() const { return functions_; }
    [[nodiscard]] FunctionSources sources() const;

  private:
    ledger::State empty_;
    ledger::Overlay records_{&empty_};
    std::vector<std::string> functions_;          // sorted
    std::map<std::string, std::string> sources_;  // by the name of the function
};

}  // namespace registers
