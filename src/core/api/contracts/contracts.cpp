// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/contracts.hpp"

#include "api/contracts/contract_rights.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "ledger/contracts/registration.hpp"
#include "registers/catalog.hpp"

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
    Json::Array contracts;
    for (const auto text : registers::list_contract_texts(request.tip.state))
        contracts.push_back(summarise_contract(base::parse_json(text).value()));
    return json_response(Json::object({{"contracts", std::move(contracts)}}));
}

Response get_contract(const ChainRequest& request) {
    const auto& state = request.tip.state;
    const auto record = ledger::find_contract(state, request.path.at("contract"));
    if (!record) return not_found("There is no such contract.");
    auto document = summarise_contract(*record);
    document.set("source",
                 ledger::find_contract_source(state, *record->find("source")->string()).value());
    const auto parsed = registers::find_register(state, request.path.at("contract"));
    if (!describe_inherited_faults(*parsed, state).empty() ||
        (parsed->generation == 3 && !describe_registered_faults(*parsed, state).empty()))
        document.set("needs_correction", true);
    return json_response(document);
}

}  // namespace api
