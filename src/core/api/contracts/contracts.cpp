// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/contracts.hpp"

#include "api/contracts/contract_rights.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "lang/compiler.hpp"
#include "ledger/contracts/registration.hpp"
#include "registers/table.hpp"

namespace api {

using base::Json;

namespace {

Json summarise_contract(Json record) {
    record.set("source_id", Json{*record.find("source")});
    record.erase("source");
    record.erase("token");
    return record;
}

}  // namespace

Response list_contracts(const ChainRequest& request) {
    auto contracts = registers::read_contract_records(request.tip.state);
    for (Json& contract : contracts) contract = summarise_contract(std::move(contract));
    return json_response(Json::object({{"contracts", std::move(contracts)}}));
}

Response get_contract(const ChainRequest& request) {
    const auto& state = request.tip.state;
    const auto record = ledger::find_contract(state, request.path.at("contract"));
    if (!record) return not_found("There is no such contract.");
    auto document = summarise_contract(*record);
    document.set("source",
                 ledger::find_contract_source(state, *record->find("source")->string()).value());
    if (!describe_inherited_faults(*record, state).empty() ||
        (lang::read_generation(*record) == 3 &&
         !describe_registered_faults(*record, state).empty()))
        document.set("needs_correction", true);
    return json_response(document);
}

}  // namespace api
