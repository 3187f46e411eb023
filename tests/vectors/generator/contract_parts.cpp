// SPDX-License-Identifier: Apache-2.0
#include "contract_parts.hpp"

#include <utility>

#include "contract/moves_fixture.hpp"
#include "functions.hpp"
#include "token_vectors.hpp"

namespace vectors {

namespace {

std::string function_token(const Json& function) {
    return sign(jose::Typ::function, base::write_json(function));
}

}  // namespace

Json idle_function(const char* name, std::int64_t version, Json::Array collections) {
    auto function = function_of(name, contract::make_function({}).image);
    function.set("collections", Json(std::move(collections)));
    return with_member(function, "version", version);
}

Json upload_function(const Json& function) {
    return with_member(action_of("contract.upload"), "token", function_token(function));
}

Json upload_source(const std::string& source) {
    return with_member(action_of("contract.upload"), "source", source);
}

Json contract_payload(const char* name, std::int64_t version, const std::vector<Json>& functions,
                      std::string_view collections) {
    Json::Array ids;
    for (const auto& function : functions)
        ids.emplace_back(base::hex(base::sha256(function_token(function))));
    return Json::object({{"collections", json(collections)},
                         {"functions", Json(std::move(ids))},
                         {"iat", 0},
                         {"name", name},
                         {"source", base::hex(base::sha256("source"))},
                         {"version", version}});
}

Json register_contract(const Json& payload, const std::string& who) {
    return with_member(action_of("contract.register"), "token",
                       sign(jose::Typ::contract, base::write_json(payload), who));
}

std::vector<Json> install_contract(const char* name, std::int64_t version,
                                   const std::vector<Json>& functions,
                                   std::string_view collections) {
    std::vector<Json> actions(1, upload_source("source"));
    for (const auto& function : functions) actions.push_back(upload_function(function));
    actions.push_back(register_contract(contract_payload(name, version, functions, collections)));
    return actions;
}

}  // namespace vectors
