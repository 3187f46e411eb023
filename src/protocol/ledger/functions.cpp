// SPDX-License-Identifier: Apache-2.0
#include "ledger/functions.hpp"

#include <utility>

#include "base/assert.hpp"
#include "ledger/actions.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/limits.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/protocol.hpp"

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

/// Empty for a function without a contract.
std::string contract_of(const Json& record) {
    const Json* contract = record.find("contract");
    return contract == nullptr ? "" : *contract->find("name")->string();
}

base::RuleResult<void> refuse_owned_function(const Overlay& changes, const std::string& name) {
    const auto owner = function_owner(changes, name);
    if (owner.empty()) return {};
    return Refusal{Fault::name_owned, name + " belongs to " + owner};
}

/// The text changes whenever the rights of the function to its collections can change.
std::string owner_records(const contract::RecordView& state, const contract::Function& function) {
    std::string texts;
    for (const auto& collection : function.collections)
        texts += state.get(collection_owner_key(collection)).value_or("-");
    return texts;
}

std::shared_ptr<const contract::Function> read_function(const contract::RecordView& state,
                                                        std::string_view record) {
    auto payload = *base::parse_json(record);
    const auto own = contract_of(payload);
    payload.erase("contract");
    payload.erase("height");
    payload.erase("token");
    payload.set("iat", 0);
    // The network's limits may have been higher when the function was registered, so this uses the
    // highest limits of the protocol.
    auto function = contract::parse_function(payload, {kCellsCeiling, kTxGasCeiling});
    JOT_ASSERT(function.has_value());
    for (const auto& collection : function->collections) {
        const auto access = access_of(own, find_collection_owner(state, collection));
        if (access == CollectionAccess::read) function->read_only.push_back(collection);
        if (access == CollectionAccess::none) function->hidden.push_back(collection);
    }
    return std::make_shared<const contract::Function>(std::move(*function));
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
    if (is_same && cached->second.record == *record &&
        cached->second.owners == owner_records(state, *cached->second.function))
        return cached->second.function;
    auto function = read_function(state, *record);
    cache.functions.insert_or_assign(std::string{name},
                                     CachedFunction{std::string{*current}, std::string{*record},
                                                    owner_records(state, *function), function});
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

base::RuleResult<SignedPayload> open_signed_token(const Json& token, jose::Typ typ,
                                                  const TxContext& context,
                                                  ValidationCache& cache) {
    if (token.string() == nullptr) return Refusal{Fault::bad_arguments, "/token"};
    const char* what = typ == jose::Typ::function ? "function token" : "contract token";
    const auto jws = jose::parse_jws(*token.string(), typ);
    if (!jws) return Refusal{jws.fault(), what};
    auto payload = base::parse_json(jws->payload);
    if (!payload) return Refusal{payload.fault(), what};
    const auto author = cache.wallets.find_by_key(context.before, jws->kid);
    if (author == nullptr || author->revoked) return Refusal{Fault::unknown_key, what};
    if (const auto valid = cache.verifier.verify(*jws, author->key); !valid)
        return Refusal{valid.fault(), what};
    return SignedPayload{std::move(*payload), author->id, base::hex(base::sha256(jws->token))};
}

base::RuleResult<void> check_function_payload(const Json& payload, const TxContext& context) {
    const contract::Limits limits{context.params.cells_max, context.params.tx_gas_max,
                                  rules_at(context.before, context.height).version};
    const auto function = contract::parse_function(payload, limits);
    if (!function) return function.error();
    const auto& name = function->name;
    if (find_protocol_action(name) != nullptr || contract::is_reserved_action(name))
        return Refusal{Fault::reserved_name, name};
    return {};
}

base::RuleResult<Json> check_function_token(const Json& token, const TxContext& context,
                                            ValidationCache& cache) {
    auto opened = open_signed_token(token, jose::Typ::function, context, cache);
    if (!opened) return opened.error();
    auto& payload = opened->payload;
    if (const auto valid = check_function_payload(payload, context); !valid) return valid.error();
    payload.erase("source");
    payload.erase("iat");
    payload.set("token", opened->id);
    return std::move(payload);
}

std::string function_owner(const contract::RecordView& state, std::string_view name) {
    const auto record = *base::parse_json(state.get(name_key(name)).value_or("{}"));
    const Json* owner = record.find("contract");
    return owner == nullptr ? "" : *owner->string();
}

base::RuleResult<void> put_function(Json record, base::Height height, Overlay& changes) {
    const auto name = *record.find("name")->string();
    const auto version = *record.find("version")->integer();
    if (const auto registered = changes.get(name_key(name)))
        if (*base::parse_json(*registered)->find("version")->integer() >= version)
            return Refusal{Fault::old_version, name};
    const auto own = contract_of(record);
    for (const auto& collection : strings_in(record.find("collections")))
        if (const auto owner = find_collection_owner(changes, collection);
            owner && access_of(own, owner) == CollectionAccess::none)
            return Refusal{Fault::name_owned, collection + " belongs to " + owner->contract};
    auto current = Json::object({{"version", version}});
    if (!own.empty()) current.set("contract", own);
    record.set("height", height.value);
    changes.put(version_key(name, version), record);
    changes.put(name_key(name), current);
    return {};
}

base::RuleResult<void> register_function(const Json& arguments, const TxContext& context,
                                         Overlay& changes, ValidationCache& cache) {
    if (!base::has_members(arguments, {"action", "token"}))
        return Refusal{Fault::bad_arguments, "register_function takes the argument token"};
    auto record = check_function_token(*arguments.find("token"), context, cache);
    if (!record) return record.error();
    if (const auto allowed = refuse_owned_function(changes, *record->find("name")->string());
        !allowed)
        return allowed;
    return put_function(std::move(*record), context.height, changes);
}

/// Keeps the record functions/NAME, because the next version must be above the retired one.
bool mark_retired(std::string_view name, base::Height height, Overlay& changes) {
    const auto registered = changes.get(name_key(name));
    auto record = registered ? *base::parse_json(*registered) : Json{};
    if (!registered || record.find("retired") != nullptr) return false;
    record.set("retired", height.value);
    changes.put(name_key(name), record);
    return true;
}

base::RuleResult<void> retire_function(const Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "name"}))
        return Refusal{Fault::bad_arguments, "retire_function takes the argument name"};
    const auto* name = arguments.find("name")->string();
    if (name == nullptr || !contract::is_name(*name)) return Refusal{Fault::bad_arguments, "/name"};
    if (const auto allowed = refuse_owned_function(changes, *name); !allowed) return allowed;
    if (mark_retired(*name, context.height, changes)) return {};
    return Refusal{Fault::unknown_action, describe_unknown_function(changes, *name)};
}

}  // namespace ledger
