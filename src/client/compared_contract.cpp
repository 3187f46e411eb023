// SPDX-License-Identifier: Apache-2.0
#include "client/compared_contract.hpp"

#include "client/node_records.hpp"
#include "ledger/contracts/registration.hpp"

namespace client {

ComparedContract::ComparedContract(const std::string& url, const Source& source)
    : draft{lang::contract_payload(source.contract, source.text, {}), {}} {
    for (const auto& action : source.contract.actions)
        draft.functions.push_back(lang::payload(action, {}));
    NodeRecords records{url};
    auto names = records.load("functions");
    std::erase_if(names, [](const std::string& key) { return key.contains('@'); });
    difference = api::compare_contract(draft, records, names);
    heading = api::announce_contract(draft.payload, records);
    const auto registered = ledger::find_contract(records, source.contract.file.name);
    is_registered = registered && !registered->find("retired") && difference.sentences.empty() &&
                    member_of(*registered, "source") == member_of(draft.payload, "source");
}

}  // namespace client
