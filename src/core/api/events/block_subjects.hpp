// SPDX-License-Identifier: Apache-2.0
// What the filters `refers` and `changed` of events find in a block.  All of it follows from the
// stored records, which every listener can read.  A private reference is only a digest there.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ledger/state.hpp"
#include "registers/table.hpp"

namespace api {

class BlockSubjects {
  public:
    using Change = ledger::RecordDiff::value_type;
    using Names = std::set<std::string>;

    /// `changes` are in the order of the block.  Without the state `before` it, a filter matches
    /// whatever it might have matched.  `tip` has the descriptions of the tables.
    BlockSubjects(const std::vector<const Change*>& changes,
                  const std::optional<ledger::State>& before, const ledger::State& tip);

    /// Returns those `COLLECTION/KEY` to which a record refers before or after this change.  A
    /// record also refers to itself, and a column of wallets refers to `wallets/ID`.
    [[nodiscard]] base::Json::Array find_referred(const Change& change, const Names& wanted) const;
    /// Returns those `COLLECTION` and `COLLECTION.COLUMN` in which the block has changed a value.
    [[nodiscard]] base::Json::Array find_changed(const Names& wanted) const;

  private:
    void add(const Change& change, const std::optional<base::Json>& before,
             const registers::Table& table);

    // An entry that ends with the separator stands for all keys or columns.
    std::map<const Change*, Names> referred_;
    Names changed_;
};

}  // namespace api
