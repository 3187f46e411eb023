// SPDX-License-Identifier: Apache-2.0
#include "read_model/conversions.hpp"

#include <algorithm>
#include <vector>

#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/records.hpp"

namespace read_model {

std::optional<registers::Lineage> read_conversions(const Collection& collection,
                                                   const std::string& name,
                                                   const ledger::State& state, base::Height at) {
    const auto& table = *collection.description;
    if (table.lineage.removed.empty() && table.lineage.replaced.empty()) return std::nullopt;
    const auto owner = ledger::find_collection_owner(state, name);
    if (!owner) return std::nullopt;
    const auto contract = ledger::contract_key(owner->contract);
    std::vector<registers::SharedTable> versions;
    auto row = collection.database.query(
        "SELECT height, value FROM history WHERE collection = ? AND key = ? ORDER BY position DESC",
        {contract.collection, contract.key});
    while (row.next()) {
        versions.push_back(share_stored_table(collection.database, row.view(1), name));
        if (row.integer(0) <= at.value) break;
    }
    std::ranges::reverse(versions);
    auto conversions = table.trace_conversions(versions);
    if (conversions.predecessors.empty()) return std::nullopt;
    return conversions;
}

registers::ErasedNames add_converted_names(registers::ErasedNames erased,
                                           const registers::Lineage& conversions) {
    for (const auto& [column, names] : conversions.predecessors)
        if (std::ranges::any_of(names, [&](const auto& name) { return erased.contains(name); }))
            erased.insert(column);
    return erased;
}

}  // namespace read_model
