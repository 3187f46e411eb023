// SPDX-License-Identifier: Apache-2.0
// A table whose records belong to people.  Its column `account` has the wallet of each person.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "ledger/apply.hpp"
#include "registers/register.hpp"

namespace sign_on {

/// A contract gives this role the right to fill the column, and the node's manager wallet has it.
inline constexpr const char* kLinkingRole = "sign_on";

/// Enters a wallet in a record.
struct RecordLink {
    std::string collection;
    std::string key;
    bool replaces_wallet;
    base::Json action;  // without a reason
};

/// The arguments of the constructor must outlive it.  Not thread-safe.
class OwnRecords {
  public:
    OwnRecords(const ledger::State& state, const std::string& collection);

    /// Returns a sentence for the operator if the contract lacks something.
    [[nodiscard]] std::optional<std::string> find_mistake(bool is_filled_by_node) const;
    /// Returns true if one of the roles reads a record because it is the caller's own.
    [[nodiscard]] bool has_reader_among(const std::vector<std::string>& roles) const;
    /// Returns nullopt if there is no such record, or if it has this wallet already.
    [[nodiscard]] std::optional<RecordLink> find_link(const std::string& key,
                                                      const base::WalletId& wallet) const;
    /// Has the parsed action of each link that was found.
    [[nodiscard]] ledger::ValidationCache& cache() const { return cache_; }

  private:
    const ledger::State& state_;
    const std::string& collection_;
    mutable ledger::ValidationCache cache_;
    registers::SharedTable table_;
    std::string update_;  // the name of the action
    std::string column_;  // empty unless the records can belong to people
};

}  // namespace sign_on
