// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/contracts.hpp"

#include "api/contracts/contract_rights.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "contract/parts.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/part_uploads.hpp"
#include "ledger/contracts/records.hpp"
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

/// Returns the owner of a collection.  Of a contract in parts, it has only the collection's part.
std::optional<Json> find_contract_of_collection(const std::string& collection,
                                                const ledger::State& state) {
    const auto owner = contract::is_name(collection)
                           ? ledger::find_collection_owner(state, collection)
                           : std::nullopt;
    auto record = ledger::find_contract_record(state, owner ? owner->contract : "");
    if (!record || !contract::has_parts(*record)) return record;
    if (owner->part.empty()) return std::nullopt;
    record->set("parts", Json::Array(1, owner->part));
    return ledger::join_contract(std::move(*record), state);
}

}  // namespace

Response list_contracts(const ChainRequest& request) {
    Json::Array contracts;
    if (const auto collection = query_value(request.query, "collection")) {
        if (auto found = find_contract_of_collection(*collection, request.tip.state))
            contracts.push_back(summarise_contract(std::move(*found)));
        return json_response(Json::object({{"contracts", std::move(contracts)}}));
    }
    for (const auto text : registers::list_contract_texts(request.tip.state))
        contracts.push_back(summarise_contract(
            ledger::join_contract(base::parse_json(text).value(), request.tip.state)));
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

Response list_uploaded_parts(const ChainRequest& request) {
    const auto& wallet = request.path.at("wallet");
    if (!base::id_from_text<base::WalletId>(wallet))
        return bad_request("The path must end with the id of a wallet.");
    const auto first = ledger::uploaded_part_key(wallet, "");
    Json::Array ids;
    request.tip.state.for_each_from(first, [&](auto collection, auto key, auto /*text*/) {
        if (collection != first.collection || !key.starts_with(first.key)) return false;
        ids.emplace_back(key.substr(first.key.size()));
        return true;
    });
    return json_response(Json::object({{"parts", std::move(ids)}}));
}

}  // namespace api
