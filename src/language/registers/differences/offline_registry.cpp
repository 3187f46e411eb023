// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/offline_registry.hpp"

#include "base/assert.hpp"
#include "base/loose_json.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/functions.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

ContractDraft make_contract_draft(const lang::Contract& contract, const std::string& source) {
    ContractDraft draft{lang::contract_payload(contract, source, {}), {}, source};
    for (const auto& action : contract.actions)
        draft.functions.push_back(lang::payload(action, {}));
    return draft;
}

void OfflineRegistry::add(const lang::Contract& contract, const std::string& source) {
    const auto& name = contract.file.name;
    if (!name.empty()) {
        const auto payload = lang::contract_payload(contract, source, {});
        records_.put(ledger::contract_key(name), payload);
        records_.put(ledger::source_key(loose::text_or_empty(payload, "source")),
                     Json::object({{"source", source}}));
        const auto parsed = parse_register(payload);
        for (const auto& table : parsed->tables)
            ledger::put_collection_owner(records_, table.name,
                                         {name, table.is_shared, table.is_owned});
    }
    for (const auto& action : contract.actions) {
        auto function = lang::payload(action, {});
        if (!name.empty()) function.set("contract", Json::object({{"name", name}}));
        const auto put = ledger::put_function(std::move(function), {1}, records_);
        JOT_ASSERT(put.has_value());
        ledger::insert_sorted(functions_, action.name);
        sources_[action.name] = source;
    }
}

FunctionSources OfflineRegistry::sources() const {
    return [this](const std::string& name, std::int64_t /*version*/) { return sources_.at(name); };
}

}  // namespace registers
