// SPDX-License-Identifier: Apache-2.0
// Decides who sees an entry: those who may add its record, and may read all of its columns.
//
// The record does not exist yet.  So a `read` right counts only if the values of the entry prove
// its condition, and a `create` only if it has none.  In a table without such a `create`, the
// managers of the node take the place of the clerks, or nobody could find and erase its entries.
#pragma once
#include <map>
#include <optional>
#include <string>

#include "api/rights/read_rights.hpp"
#include "inbox/entry.hpp"
#include "registers/table.hpp"

namespace inbox {

/// Serves one request.
class EntryRights {
  public:
    EntryRights(const engine::View& node, const api::Caller& caller, api::Queries& queries);

    bool may_see(const Entry& entry);
    const registers::Table& table_of(const Entry& entry) { return find_access(entry).table; }
    [[nodiscard]] const std::optional<ledger::Wallet>& wallet() const { return wallet_; }

  private:
    struct Access {
        registers::Table table;
        api::ReadRights reading;
        bool may_add;
    };
    const Access& find_access(const Entry& entry);
    [[nodiscard]] bool may_add(const std::string& collection, const registers::Table& table) const;

    const engine::View& node_;
    const api::Caller& caller_;
    api::Queries& queries_;
    std::optional<ledger::Wallet> wallet_;
    std::map<std::string, Access> by_collection_;
};

}  // namespace inbox
