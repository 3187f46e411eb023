// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>

#include "workbench/calls.hpp"

namespace workbench {

/// Lets tests and dry runs use plain values where the contract sees digests.  The salts are a
/// counter, so that each run has the same digests.  Never submit them.
class PrivateValues {
  public:
    /// Replaces private arguments by digests.  Refuses one that does not fit its type.
    base::RuleResult<base::Json> seal_arguments(const lang::CompiledAction& action,
                                                const base::Json& arguments);
    /// Replaces the private values of a record by digests, without checking them.
    base::Json seal_record(const lang::File& file, const std::string& collection,
                           const base::Json& record);
    /// Replaces the digests that this object has made by their values.
    [[nodiscard]] base::Json reveal(const base::Json& value) const;

  private:
    base::Json seal(const lang::Type& type, const base::Json& value);
    std::string next_salt();

    std::map<std::string, base::Json> values_;  // by digest
    std::size_t salts_ = 0;
};

}  // namespace workbench
