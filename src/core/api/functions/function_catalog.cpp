// SPDX-License-Identifier: Apache-2.0
#include "api/functions/function_catalog.hpp"

#include <algorithm>

#include "api/functions/functions.hpp"
#include "api/functions/opened_arguments.hpp"
#include "api/json_response.hpp"
#include "lang/documentation.hpp"
#include "registers/examples.hpp"
#include "registers/types/type_json.hpp"

namespace api {

using base::Json;

namespace {

/// Adds `description` and `examples` to a `function_document`.
void add_documentation(Json& function, const lang::ActionDocumentation& found) {
    const Json params = *function.find("params");
    if (!found.comment.empty())
        function.set("description", found.comment);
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
    const auto* entry = find(tip, *request.name, request.version);
    if (entry == nullptr)
        return std::make_shared<const Response>(
            problem(404, "Not Found", "There is no such function."));
    if (!request.has_source || !entry->source) return entry->response;
    // A copy of a large source for each of its functions would need too much memory.
    auto whole = *entry->response;
    whole.body.insert(entry->source_offset, R"(,"source":)" + entry->source->quoted);
    return std::make_shared<const Response>(std::move(whole));
}

std::shared_ptr<const FunctionCatalog::Source> FunctionCatalog::share_source(
    const std::string& text) {
    const auto id = base::hex(base::sha256(text));
    auto& source = sources_[id];
    if (!source)
        source = std::make_shared<const Source>(id, base::quote_json(text),
                                                lang::read_documentation(text));
    return source;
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
    std::shared_ptr<const Source> source;
    lang::ActionDocumentation found;
    if (const Json* text = function->find("source")) {
        source = share_source(*text->string());
        auto owner = function->find("contract") ? *function->find("contract") : Json::object();
        owner.set("id", source->id);
        if (const auto& [comment, actions] = source->documentation; actions.contains(name)) {
            found = actions.at(name);
            if (!comment.empty()) owner.set("description", comment);
        }
        function->set("contract", std::move(owner));
        function->erase("source");
    }
    add_documentation(*function, found);
    function->set("parameters", registers::write_type(*function->find("params")));
    if (auto opened = find_opened_arguments(*function->find("params"),
                                            read_earlier_versions(tip.state, name, version)))
        function->set("opened", std::move(*opened));
    auto response = std::make_shared<const Response>(json_response(*function));
    const auto source_offset =
        response->body.rfind(function->find("token") ? R"(,"token":)" : R"(,"version":)");
    for (const char* member : {"cells", "image", "token"}) function->erase(member);
    entry = {std::string{*record}, std::move(*function), std::move(response), std::move(source),
             source_offset};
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
