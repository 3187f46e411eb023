// SPDX-License-Identifier: Apache-2.0
#include "api/functions/functions.hpp"

#include "api/contracts/contract_rights.hpp"

#include <algorithm>

#include "api/access/role_advice.hpp"
#include "api/records/documents.hpp"
#include "api/records/old_blocks.hpp"
#include "base/loose_json.hpp"
#include "lang/compiler.hpp"
#include "lang/registers/refusals.hpp"
#include "ledger/contracts/records.hpp"
#include "registers/catalog.hpp"
#include "templates/catalog.hpp"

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

/// Finds the function token with this id in a transaction or a proposal.
std::optional<std::string> token_in_actions(const Json& owner, const std::string& id) {
    const Json* actions = owner.find("actions");
    if (actions == nullptr) return std::nullopt;  // a vote
    for (const Json& action : *actions->array()) {
        const auto& name = *action.find("action")->string();
        const Json* token = name == "register_function" ? action.find("token") : nullptr;
        if (token && token->string() && base::hex(base::sha256(*token->string())) == id)
            return *token->string();
        // A proposal is the only action of its transaction.
        if (name == "propose_change") return token_in_actions(action, id);
    }
    return std::nullopt;
}

/// The token with this id, which the block has registered.
std::optional<std::string> token_in(const chain::ExecutedBlock& block, const std::string& id) {
    for (const auto& change : block.body->closed_changes)
        if (auto token = token_in_actions(*base::parse_json(change), id)) return token;
    for (std::size_t i = 0; i < block.receipts.size(); ++i) {
        // In a transaction that has failed, the ledger has not validated all arguments.
        if (block.receipts[i].status != contract::Status::applied) continue;
        if (const auto payload = payload_of(block.content.entries.at(i)))
            if (auto token = token_in_actions(*payload, id)) return token;
    }
    return std::nullopt;
}

/// Returns the version of the function that the block at this height has called, or 0.
std::int64_t find_version_before(const ledger::State& state, const std::string& name,
                                 base::Height height) {
    const auto prefix = name + '@';
    std::int64_t version = 0;
    state.for_each_from({"functions", prefix}, [&](auto collection, auto key, auto text) {
        if (collection != "functions" || !key.starts_with(prefix)) return false;
        const Json function = *base::parse_json(text);
        if (*function.find("height")->integer() < height.value)
            version = std::max(version, *function.find("version")->integer());
        return true;
    });
    return version;
}

}  // namespace

// A network begins with the functions of its template, and a replacement needs a higher version.
// So the faulty version is always ours.
std::vector<Notice> list_contract_notices(const ledger::State& state) {
    const auto has_had = [&](const std::string& name) { return record(state, name).has_value(); };
    std::vector<Notice> notices;
    for (const auto& used : templates::list_built_in())
        for (const auto& fault : used.faults) {
            const auto is_faulty = [&](const std::string& name) {
                return find_current_version(state, name) == fault.version;
            };
            if (std::ranges::any_of(fault.functions, is_faulty) &&
                std::ranges::all_of(used.recognised_by, has_had))
                notices.emplace_back(fault.notice);
        }
    for (auto& notice : list_rights_notices(state)) notices.push_back(std::move(notice));
    return notices;
}

std::string failure_message(const ledger::Receipt& receipt) {
    switch (receipt.status) {
        case contract::Status::applied: break;
        case contract::Status::refused: {
            const auto refusal = lang::recognise_refusal(receipt.message);
            return refusal && refusal->values.find("roles")
                       ? receipt.message + ". " + kWhoGivesRoles
                       : receipt.message;
        }
        case contract::Status::out_of_gas: return "out of gas";
        case contract::Status::trapped: return "the program trapped: " + receipt.trap;
    }
    return {};
}

std::string failure_reason(const ledger::Receipt& receipt) {
    if (receipt.status != contract::Status::refused) return failure_message(receipt);
    return "refused by the contract" +
           (receipt.message.empty() ? "" : ": " + failure_message(receipt));
}

std::int64_t find_current_version(const ledger::State& state, std::string_view name) {
    const auto current = record(state, std::string{name});
    return !current || current->find("retired") ? 0 : *current->find("version")->integer();
}

std::optional<Json> function_document(const chain::ValidBlock& tip, std::string_view name,
                                      std::int64_t version) {
    if (version == 0) version = find_current_version(tip.state, name);
    auto document = record(tip.state, std::string{name} + '@' + std::to_string(version));
    if (!document) return std::nullopt;
    const base::Height height{*document->find("height")->integer()};
    const auto id = *document->find("token")->string();
    document->set("id", id);
    document->erase("token");
    if (const Json* contract = document->find("contract")) {
        const auto& source = *contract->find("id")->string();
        document->set("source", ledger::find_contract_source(tip.state, source).value());
        return document;
    }
    if (height < first_with_receipts(tip)) return document;
    const auto token = token_in(tip.block_at(height), id);
    if (!token) return std::nullopt;
    document->set("token", *token);
    if (const auto payload = payload_of(*token))
        if (const Json* source = payload->find("source")) document->set("source", *source);
    return document;
}

std::optional<Json> failure_document(const chain::ValidBlock& tip, std::string_view token,
                                     const ledger::Receipt& receipt,
                                     std::optional<base::Height> height) {
    if (receipt.status == contract::Status::applied) return std::nullopt;
    const auto tx = payload_of(token);
    const Json* list = tx ? tx->find("actions") : nullptr;
    const auto* actions = list != nullptr ? list->array() : nullptr;
    const auto index = static_cast<std::size_t>(receipt.action);
    if (actions == nullptr || index >= actions->size()) return std::nullopt;
    return describe_failed_call(tip, *(*actions)[index].find("action")->string(), receipt, height);
}

Json describe_failed_call(const chain::ValidBlock& tip, const std::string& name,
                          const ledger::Receipt& receipt, std::optional<base::Height> height) {
    auto failure = Json::object(
        {{"action", receipt.action}, {"function", name}, {"message", failure_message(receipt)}});
    if (const auto refusal = lang::recognise_refusal(receipt.message)) {
        failure.set("code", std::string{refusal->code});
        failure.set("values", refusal->values);
    }
    const auto function =
        function_document(tip, name, height ? find_version_before(tip.state, name, *height) : 0);
    if (!function) return failure;
    failure.set("version", *function->find("version"));
    const int line = lang::line_at(registers::find_source_lines(*function, tip.state), receipt.pc);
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
