// SPDX-License-Identifier: Apache-2.0
#include "api/status/key_replacements.hpp"

namespace api {

std::optional<std::set<base::WalletId>> KeyReplacements::find(const std::string& change,
                                                              base::Height proposed,
                                                              const chain::ValidBlock& tip,
                                                              LimitedBlocks& blocks) {
    if (proposed < first_with_receipts(tip)) return std::nullopt;
    const auto known = searches_.find(change);
    auto search = known == searches_.end() ? Search{proposed} : known->second;
    while (search.next <= tip.last_transaction) {
        const auto* block = blocks.read(search.next);
        if (block == nullptr) return std::nullopt;
        search.add(change, *block);
        if (block->height() <= tip.finality.final) searches_.insert_or_assign(change, search);
    }
    return search.replaced;
}

void KeyReplacements::forget_ended(const ledger::State& state) {
    std::erase_if(searches_, [&](const auto& one) { return !state.get({"changes", one.first}); });
}

void KeyReplacements::Search::add(const std::string& change, const chain::ExecutedBlock& block) {
    next = block.height().next();
    for (const auto& receipt : block.receipts) {
        if (receipt.changes.contains({"changes", change})) approved.insert(receipt.sender);
        for (const auto& [key, text] : receipt.changes) {
            if (key.collection != "keys" || !text) continue;
            const auto record = *base::parse_json(*text);  // only a replaced key has `jwk`
            const auto wallet =
                *base::id_from_text<base::WalletId>(*record.find("wallet")->string());
            if (record.find("jwk") != nullptr && approved.contains(wallet)) replaced.insert(wallet);
        }
    }
}

}  // namespace api
