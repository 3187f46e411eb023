// SPDX-License-Identifier: Apache-2.0
#include "api/functions/function_catalog.hpp"

#include <algorithm>

#include "api/functions/functions.hpp"
#include "api/functions/opened_arguments.hpp"
#include "api/json_response.hpp"
#include "lang/documentation.hpp"
#include "registers/examples.hpp"

namespace api {

using base::Json;

namespace {

/// Adds `contract`, `description` and `examples` to a `function_document`.
void add_documentation(Json& function) {
    lang::Documentation found;
    if (const Json* source = function.find("source")) {
        found = lang::read_documentation(*source->string(), *function.find("name")->string());
        auto contract = function.find("contract") ? *function.find("contract") : Json::object();
        contract.set("id", base::hex(base::sha256(*source->string())));
        if (!found.contract.empty()) contract.set("description", found.contract);
        function.set("contract", std::move(contract));
    }
    const Json params = *function.find("params");
    if (!found.action.empty())
        function.set("description", found.action);
    else if (const Json* description = params.find("description"))
        function.set("description", *description);
    function.set("examples", registers::choose_examples(params, found.calls));
}

Json::Array read_earlier_versions(const ledger::State& state, const std::string& name,
                                  std::int64_t version) {
    Json::Array earlier;
    const auto prefix = name + '@';
    state.for_each_from({"functions", prefix}, [&](auto collection, auto key, auto text) {
        if (collection != "functions" || !key.starts_with(prefix)) return false;
        if (auto record = *base::parse_json(text); *record.find("version")->integer() < version)
            earlier.push_back(std::move(record));
        return true;
    });
    return earlier;
}

}  // namespace

std::shared_ptr<const Response> FunctionCatalog::respond(const FunctionRequest& request,
                                                         const chain::ValidBlock& tip) {
    if (!request.name) {
        update_list(tip);
        return list_;
    }
    if (const auto* entry = find(tip, *request.name, request.version)) return entry->response;
    return std::make_shared<const Response>(
        problem(404, "Not Found", "There is no such function."));
}

const FunctionCatalog::Entry* FunctionCatalog::find(const chain::ValidBlock& tip,
                                                    const std::string& name, std::int64_t version) {
    if (!contract::is_name(name)) return nullptr;
    if (version == 0) version = find_current_version(tip.state, name);
    const auto key = name + '@' + std::to_string(version);
    const auto record = tip.state.get({"functions", key});
    if (!record) return nullptr;
    auto& entry = entries_[key];
    if (entry.record == *record) return &entry;
    auto function = function_document(tip, name, version);
    if (!function) return nullptr;
    add_documentation(*function);
    if (auto opened = find_opened_arguments(*function->find("params"),
                                            read_earlier_versions(tip.state, name, version)))
        function->set("opened", std::move(*opened));
    auto response = std::make_shared<const Response>(json_response(*function));
    for (const char* member : {"cells", "image", "source", "token"}) function->erase(member);
    entry = {std::string{*record}, std::move(*function), std::move(response)};
    return &entry;
}

void FunctionCatalog::update_list(const chain::ValidBlock& tip) {
    std::string current;
    tip.state.for_each_from({"functions", ""}, [&](auto collection, auto key, auto text) {
        if (collection != "functions") return false;
        if (!key.contains('@')) current.append(key).append(text);
        return true;
    });
    if (!list_ || current != listed_) {
        Json::Array functions;
        for (const auto& record : tip.state.collection("functions"))
            if (const auto* entry = find(tip, record.key.key, 0))
                functions.push_back(entry->summary);
        list_ = std::make_shared<const Response>(
            json_response(Json::object({{"functions", std::move(functions)}})));
    }
    listed_ = std::move(current);
}

}  // namespace api
