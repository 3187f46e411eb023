// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>
#include <vector>

#include "registers/differences/contract_difference.hpp"
#include "registers/differences/record_hazards.hpp"

namespace registers {

/// Finds out who has written the records of a collection, and with which type: the contract that
/// owns it, or single functions.
class CollectionHistory {
  public:
    /// The arguments are those of `compare_contract`, and must outlive this.
    CollectionHistory(const contract::RecordView& state, const std::vector<std::string>& functions,
                      const FunctionSources& sources)
        : state_{state}, functions_{functions}, sources_{sources} {}

    /// Returns how a new version of `contract` could break the records of one of its collections.
    std::vector<std::string> find_hazards(const std::string& contract,
                                          const LaterCollection& later);

    /// The same for all collections of a source whose actions become single functions.
    std::vector<std::string> find_single_hazards(const std::string& source);

  private:
    std::vector<std::string> compare_with_functions(const LaterCollection& later);
    /// Returns the tables that the source of a single function writes.
    const Register& find_written_tables(const std::string& name, std::int64_t version);

    const contract::RecordView& state_;
    const std::vector<std::string>& functions_;
    const FunctionSources& sources_;
    std::map<std::string, Register> written_;  // by source
};

}  // namespace registers
