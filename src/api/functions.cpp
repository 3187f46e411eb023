// SPDX-License-Identifier: Apache-2.0
#include "api/functions.hpp"

#include "api/documents.hpp"
#include "lang/compiler.hpp"

namespace api {

using base::Json;

namespace {

std::optional<Json> record(const ledger::State& state, const std::string& key) {
    const auto text = state.get({"functions", key});
    if (!text) return std::nullopt;
    auto json = base::parse_json(*text);
    if (!json) return std::nullopt;
    return std::move(*json);
}

/// The message of the contract, or why its program was stopped.
std::string failure_message(const ledger::Receipt& receipt) {
    switch (receipt.status) {
        case contract::Status::applied: break;
        case contract::Status::refused: return receipt.message;
        case contract::Status::out_of_gas: return "out of gas";
        case contract::Status::trapped: return "the program trapped: " + receipt.trap;
    }
    return {};
}

/// The token with this id, from the actions in a block.
std::optional<std::string> token_in(const chain::ValidBlock& block, const std::string& id) {
    for (const auto& entry : block.content.entries) {
        const auto payload = payload_of(entry);
        const Json* actions = payload ? payload->find("actions") : nullptr;
        if (actions == nullptr) continue;  // a vote
        for (const Json& action : *actions->array()) {
            const Json* token = action.find("token");
            if (token != nullptr && token->string() != nullptr &&
                base::hex(base::sha256(*token->string())) == id)
                return *token->string();
        }
    }
    return std::nullopt;
}

}  // namespace

std::string failure_reason(const ledger::Receipt& receipt) {
    if (receipt.status != contract::Status::refused) return failure_message(receipt);
    return "refused by the contract" + (receipt.message.empty() ? "" : ": " + receipt.message);
}

std::optional<Json> function_document(const chain::ValidBlock& tip, std::string_view name,
                                      std::int64_t version) {
    if (version == 0) {
        const auto current = record(tip.state, std::string{name});
        const Json* number = current ? current->find("version") : nullptr;
        if (number == nullptr || current->find("retired") != nullptr) return std::nullopt;
        version = *number->integer();
    }
    auto document = record(tip.state, std::string{name} + '@' + std::to_string(version));
    if (!document) return std::nullopt;
    const auto* block = tip.ancestor({*document->find("height")->integer()});
    const auto token =
        block == nullptr ? std::nullopt : token_in(*block, *document->find("token")->string());
    if (!token) return std::nullopt;
    document->set("id", *document->find("token"));
    document->set("token", *token);
    if (const auto payload = payload_of(*token))
        if (const Json* source = payload->find("source")) document->set("source", *source);
    return document;
}

std::optional<Json> failure_document(const chain::ValidBlock& before, std::string_view token,
                                     const ledger::Receipt& receipt) {
    if (receipt.status == contract::Status::applied) return std::nullopt;
    const auto tx = payload_of(token);
    const Json* list = tx ? tx->find("actions") : nullptr;
    const auto* actions = list != nullptr ? list->array() : nullptr;
    const auto index = static_cast<std::size_t>(receipt.action);
    if (actions == nullptr || index >= actions->size()) return std::nullopt;
    const auto& name = *(*actions)[index].find("action")->string();
    auto failure = Json::object(
        {{"action", receipt.action}, {"function", name}, {"message", failure_message(receipt)}});
    const auto function = function_document(before, name, 0);
    if (!function) return failure;
    failure.set("version", *function->find("version"));
    const int line = lang::line_at(lang::source_lines(*function), receipt.pc);
    if (line == 0) return failure;
    const auto text = lang::line_of(*function->find("source")->string(), line);
    failure.set("line", line);
    failure.set("source",
                std::string{text.substr(std::min(text.find_first_not_of(" \t"), text.size()))});
    return failure;
}

std::string place_of(const Json& failure) {
    std::string place = *failure.find("function")->string();
    if (const Json* version = failure.find("version"))
        place += " version " + std::to_string(*version->integer());
    if (const Json* line = failure.find("line"))
        place += ", line " + std::to_string(*line->integer());
    return place;
}

}  // namespace api
