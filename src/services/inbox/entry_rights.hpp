// SPDX-License-Identifier: Apache-2.0
// Decides who sees an entry: those who may add its record, and may read all of its columns, also
// those of the linked record.
//
// The record does not exist yet.  So a `read` right counts only if the values of the entry prove
// its condition, and a `create` only if it has none.  In a table without such a `create`, the
// managers of the node take the place of the clerks, or nobody could find and erase its entries.
// For the same reason, they see the number of an entry there whose values they may not read.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "api/rights/read_rights.hpp"
#include "inbox/entry.hpp"
#include "registers/register.hpp"

namespace inbox {

/// What a caller sees of an entry.
enum class Sight : std::uint8_t { nothing, number, values };

/// Serves one request.
class EntryRights {
  public:
    EntryRights(const engine::View& node, const api::Caller& caller, api::Queries& queries);

    Sight find_sight(const Entry& entry);
    const registers::Table& table_of(const EntryPart& part) {
        return *find_access(part.collection).table;
    }
    [[nodiscard]] const std::optional<ledger::Wallet>& wallet() const { return wallet_; }

  private:
    struct Access {
        registers::SharedTable table;
        api::ReadRights reading;
        std::optional<registers::ColumnRight> create;  // unless it has a condition
    };
    const Access& find_access(const std::string& collection);

    const engine::View& node_;
    const api::Caller& caller_;
    api::Queries& queries_;
    std::optional<ledger::Wallet> wallet_;
    bool is_colleague_;  // confirmed staff of the node's organisation
    bool oversees_node_;
    std::map<std::string, Access> by_collection_;
};

}  // namespace inbox
