// SPDX-License-Identifier: Apache-2.0
#include "ledger/functions.hpp"

#include <utility>

#include "base/assert.hpp"
#include "ledger/actions.hpp"
#include "ledger/limits.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

/// The record functions/NAME: the last version, and whether the function was retired.
RecordKey name_key(std::string_view name) { return {"functions", std::string{name}}; }
/// The record functions/NAME@VERSION: the function itself.
RecordKey version_key(std::string_view name, std::int64_t version) {
    return {"functions", std::string{name} + "@" + std::to_string(version)};
}

std::shared_ptr<const contract::Function> read_function(std::string_view record) {
    auto payload = *base::parse_json(record);
    payload.erase("height");
    payload.erase("token");
    payload.set("iat", 0);
    // The network's limits may have been higher when the function was registered, so this uses the
    // highest limits of the protocol.
    auto function = contract::parse_function(payload, {kCellsCeiling, kTxGasCeiling});
    JOT_ASSERT(function.has_value());
    return std::make_shared<const contract::Function>(std::move(*function));
}

/// Checks the token's form and its signature.  Returns its payload.
base::RuleResult<Json> open_function_token(const std::string& token, const TxContext& context,
                                           ValidationCache& cache) {
    const auto jws = jose::parse_jws(token, jose::Typ::function);
    if (!jws) return Refusal{jws.fault(), "function token"};
    auto payload = base::parse_json(jws->payload);
    if (!payload) return Refusal{payload.fault(), "function token"};
    const auto author = cache.wallets.find_by_key(context.before, jws->kid);
    if (author == nullptr || author->revoked) return Refusal{Fault::unknown_key, "function token"};
    if (const auto valid = cache.verifier.verify(*jws, author->key); !valid)
        return Refusal{valid.fault(), "function token"};
    return std::move(*payload);
}

}  // namespace

std::shared_ptr<const contract::Function> find_function(const contract::RecordView& state,
                                                        std::string_view name,
                                                        ValidationCache& cache) {
    if (!contract::is_name(name)) return nullptr;
    const auto current = state.get(name_key(name));
    if (!current) return nullptr;
    const auto cached = cache.functions.find(name);
    const bool is_same = cached != cache.functions.end() && cached->second.current == *current;
    if (!is_same && base::parse_json(*current)->find("retired") != nullptr) return nullptr;
    const auto version = is_same ? cached->second.function->version
                                 : *base::parse_json(*current)->find("version")->integer();
    const auto record = state.get(version_key(name, version));
    JOT_ASSERT(record.has_value());
    if (is_same && cached->second.record == *record) return cached->second.function;
    auto function = read_function(*record);
    cache.functions.insert_or_assign(
        std::string{name}, CachedFunction{std::string{*current}, std::string{*record}, function});
    return function;
}

std::shared_ptr<const contract::Function> find_function(const State& state, std::string_view name,
                                                        ValidationCache& cache) {
    const contract::RecordView& records = state;
    return cache.recent_functions.find(state.ledger_root(), name,
                                       [&] { return find_function(records, name, cache); });
}

std::string describe_unknown_function(const contract::RecordView& state, const std::string& name) {
    const auto record = contract::is_name(name) ? state.get(name_key(name)) : std::nullopt;
    if (!record) return name;
    const auto json = base::parse_json(*record);
    const auto* retired = json->find("retired");
    return retired == nullptr ? name : name + " was retired in block " + base::write_json(*retired);
}

base::RuleResult<void> register_function(const Json& arguments, const TxContext& context,
                                         Overlay& changes, ValidationCache& cache) {
    if (!base::has_members(arguments, {"action", "token"}))
        return Refusal{Fault::bad_arguments, "register_function takes the argument token"};
    const auto* token = arguments.find("token")->string();
    if (token == nullptr) return Refusal{Fault::bad_arguments, "/token"};
    auto payload = open_function_token(*token, context, cache);
    if (!payload) return payload.error();
    const contract::Limits limits{context.params.cells_max, context.params.tx_gas_max};
    const auto function = contract::parse_function(*payload, limits);
    if (!function) return function.error();
    const auto& name = function->name;
    if (find_protocol_action(name) != nullptr || contract::is_reserved_action(name))
        return Refusal{Fault::reserved_name, name};
    if (const auto registered = changes.get(name_key(name)))
        if (*base::parse_json(*registered)->find("version")->integer() >= function->version)
            return Refusal{Fault::old_version, name};
    payload->erase("source");
    payload->erase("iat");
    payload->set("height", context.height.value);
    payload->set("token", base::hex(base::sha256(*token)));
    changes.put(version_key(name, function->version), *payload);
    changes.put(name_key(name), Json::object({{"version", function->version}}));
    return {};
}

/// Keeps the record functions/NAME, because the next version must be above the retired one.
base::RuleResult<void> retire_function(const Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "name"}))
        return Refusal{Fault::bad_arguments, "retire_function takes the argument name"};
    const auto* name = arguments.find("name")->string();
    if (name == nullptr || !contract::is_name(*name)) return Refusal{Fault::bad_arguments, "/name"};
    const auto registered = changes.get(name_key(*name));
    auto record = registered ? *base::parse_json(*registered) : Json{};
    if (!registered || record.find("retired") != nullptr)
        return Refusal{Fault::unknown_action, describe_unknown_function(changes, *name)};
    record.set("retired", context.height.value);
    changes.put(name_key(*name), record);
    return {};
}

}  // namespace ledger
