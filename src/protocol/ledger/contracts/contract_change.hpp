// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "ledger/apply.hpp"

namespace ledger {

/// The steps that replace or retire the present version of a contract, whichever form the two
/// versions have.
class ContractChange {
  public:
    /// Reads the present version.  `context` and `changes` must outlive the object.
    ContractChange(std::string name, const TxContext& context, Overlay& changes);

    /// Returns the present record, if there is one.
    [[nodiscard]] const std::optional<base::Json>& record() const { return record_; }
    /// Returns the record of a description part that the next version need not upload, or null.
    [[nodiscard]] const base::Json* find_kept_part(const std::string& id) const;
    [[nodiscard]] bool keeps_function(const std::string& name, const std::string& id) const;

    /// Releases the present parts, apart from the kept ones among `next`.
    void release_parts(const std::vector<std::string>& next);
    /// `described` is a whole token, or the description part with the id `part`.
    base::RuleResult<void> claim_collections(const base::Json& described, const std::string& part);
    /// `function` is its record without `contract` and `height`.  `source` is the id of the source.
    base::RuleResult<void> put_function(base::Json function, const base::Json& source);
    /// Retires the present functions that are not among the sorted names.
    void retire_functions(const std::vector<std::string>& kept);

  private:
    [[nodiscard]] base::RuleResult<void> check_free(const std::string& name,
                                                    const std::string& owner) const;

    std::string name_;
    const TxContext& context_;
    Overlay& changes_;
    std::optional<base::Json> record_;
    bool is_in_use_ = false;                   // it is registered, and not retired
    std::map<std::string, base::Json> parts_;  // by id
    /// The id of each function's part, which is empty in a whole contract.
    std::map<std::string, std::string> functions_;
};

}  // namespace ledger
