// SPDX-License-Identifier: Apache-2.0
// Lists, totals and exports treat a derived column like a member.  Nothing that writes does.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "ledger/state.hpp"
#include "registers/collection_description.hpp"

namespace registers {

struct ListedColumns {
    CollectionDescription description;  // its `members` and `types` include the derived columns
    std::vector<std::string> derived = {};

    /// `entry` is a member of `collections` in a contract token.  Any JSON is accepted.
    static ListedColumns parse(const base::Json& entry);
    static ListedColumns find(const ledger::State& state, const std::string& collection);
};

/// Returns the record of the contract that owns a collection, or null.
base::Json find_owning_contract(const ledger::State& state, const std::string& collection);

}  // namespace registers
