// SPDX-License-Identifier: Apache-2.0
#include "ledger/contracts/registration.hpp"

#include <algorithm>
#include <utility>

#include "contract/values.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/uploads.hpp"
#include "ledger/functions.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/protocol.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

bool is_hex_id(const Json& id) { return id.string() && base::hash_from_hex(*id.string()); }

bool is_collection_entry(const base::JsonMember& entry) {
    const auto is_flag = [&](const char* name) {
        return entry.value.find(name) == nullptr || *entry.value.find(name) == Json{true};
    };
    return contract::is_name(entry.name) && entry.value.members() && is_flag("owned") &&
           is_flag("shared");
}

/// The names of a retired contract are free for another one, but not for single functions.
base::RuleResult<void> check_free(const std::string& name, const std::string& owner,
                                  const std::string& contract, const Overlay& changes) {
    if (owner.empty() || owner == contract) return {};
    if (find_contract(changes, owner).value().find("retired") != nullptr) return {};
    return Refusal{Fault::name_owned, name + " belongs to " + owner};
}

base::RuleResult<void> claim_collections(const Json& payload, Overlay& changes) {
    const auto& contract = *payload.find("name")->string();
    for (const auto& [name, entry] : *payload.find("collections")->members()) {
        const auto owner = find_collection_owner(changes, name).value_or(CollectionOwner{});
        if (const auto is_free = check_free(name, owner.contract, contract, changes); !is_free)
            return is_free;
        put_collection_owner(
            changes, name,
            {contract, entry.find("shared") != nullptr, entry.find("owned") != nullptr});
    }
    return {};
}

/// Returns the names of the functions, sorted.
base::RuleResult<std::vector<std::string>> put_functions(const SignedPayload& token,
                                                         const TxContext& context,
                                                         Overlay& changes) {
    const auto& payload = token.payload;
    const auto& contract = *payload.find("name")->string();
    std::vector<std::string> names;
    for (const auto& id : strings_in(payload.find("functions"))) {
        auto record = take_upload(token.author, id, context.time, changes);
        if (!record || record->find("token") == nullptr) return Refusal{Fault::missing_upload, id};
        const auto name = *record->find("name")->string();
        if (*record->find("version") != *payload.find("version") || !insert_sorted(names, name))
            return Refusal{Fault::bad_contract, name + " has another version, or occurs twice"};
        const auto is_free = check_free(name, function_owner(changes, name), contract, changes);
        if (!is_free) return is_free.error();
        record->set("contract",
                    Json::object({{"id", *payload.find("source")}, {"name", contract}}));
        if (const auto put = put_function(std::move(*record), context.height, changes); !put)
            return put.error();
    }
    return names;
}

/// `earlier` is the record of a contract that is not retired.
void retire_functions(const Json& earlier, const std::vector<std::string>& kept,
                      base::Height height, Overlay& changes) {
    for (const auto& name : strings_in(earlier.find("functions")))
        if (!std::ranges::binary_search(kept, name)) mark_retired(name, height, changes);
}

}  // namespace

RecordKey source_key(std::string_view id) {
    return {kContractsCollection, "source." + std::string{id}};
}

RecordKey contract_key(std::string_view name) {
    return {kContractsCollection, "contract." + std::string{name}};
}

std::optional<Json> find_contract(const contract::RecordView& state, std::string_view name) {
    const auto text = contract::is_name(name) ? state.get(contract_key(name)) : std::nullopt;
    return text ? std::optional{*base::parse_json(*text)} : std::nullopt;
}

std::optional<std::string> find_contract_source(const contract::RecordView& state,
                                                std::string_view id) {
    const auto text = base::hash_from_hex(id) ? state.get(source_key(id)) : std::nullopt;
    if (!text) return std::nullopt;
    return *base::parse_json(*text)->find("source")->string();
}

base::RuleResult<void> check_contract_payload(const Json& payload, std::int64_t protocol_version) {
    const Json* roles = payload.find("powerful_roles");
    if (!base::has_members(payload,
                           {"collections", "functions", "iat", "name", "source", "version"},
                           {"description", "powerful_roles"}) ||
        (roles != nullptr && protocol_version < 3))
        return Refusal{Fault::payload_members, "contract token"};
    const auto refuse = [](const char* member) { return Refusal{Fault::payload_value, member}; };
    const auto* name = payload.find("name")->string();
    if (name == nullptr || !contract::is_name(*name)) return refuse("name");
    for (const auto& [member, lowest] : {std::pair{"iat", 0}, std::pair{"version", 1}})
        if (const auto* number = payload.find(member)->integer(); !number || *number < lowest)
            return refuse(member);
    if (!is_hex_id(*payload.find("source"))) return refuse("source");
    const auto* ids = payload.find("functions")->array();
    if (ids == nullptr || ids->empty() || ids->size() > kContractFunctionsMax ||
        !std::ranges::all_of(*ids, is_hex_id))
        return refuse("functions");
    const auto* collections = payload.find("collections")->members();
    if (collections == nullptr || collections->size() > kContractCollectionsMax ||
        !std::ranges::all_of(*collections, is_collection_entry) ||
        contract::depth_of(*payload.find("collections")) > kDescriptionDepthMax)
        return refuse("collections");
    if (const Json* description = payload.find("description"))
        if (!description->members() || contract::depth_of(*description) > kDescriptionDepthMax)
            return refuse("description");
    if (roles != nullptr && (!parse_roles(*roles, kPowerfulRolesMax) || roles->array()->empty()))
        return refuse("powerful_roles");
    for (const auto& collection : *collections)
        if (contract::is_protocol_collection(collection.name))
            return Refusal{Fault::reserved_name, collection.name};
    return {};
}

base::RuleResult<void> register_contract(const Json& arguments, const TxContext& context,
                                         Overlay& changes, ValidationCache& cache) {
    if (!base::has_members(arguments, {"action", "token"}))
        return Refusal{Fault::bad_arguments, "contract.register takes the argument token"};
    const auto token =
        open_signed_token(*arguments.find("token"), jose::Typ::contract, context, cache);
    if (!token) return token.error();
    auto record = token->payload;
    const auto version = rules_at(context.before, context.height).version;
    if (const auto valid = check_contract_payload(record, version); !valid) return valid;
    const auto name = *record.find("name")->string();
    const auto earlier = find_contract(changes, name);
    if (earlier && *earlier->find("version")->integer() >= *record.find("version")->integer())
        return Refusal{Fault::old_version, "contract " + name};
    const auto source_id = *record.find("source")->string();
    const auto source = take_upload(token->author, source_id, context.time, changes);
    if (!source || source->find("source") == nullptr)
        return Refusal{Fault::missing_upload, "the source"};
    changes.put(source_key(source_id), *source);
    if (const auto claimed = claim_collections(record, changes); !claimed) return claimed;
    const auto names = put_functions(*token, context, changes);
    if (!names) return names.error();
    if (earlier && earlier->find("retired") == nullptr)
        retire_functions(*earlier, *names, context.height, changes);
    record.erase("iat");
    record.set("functions", strings_to_json(*names));
    record.set("height", context.height.value);
    record.set("token", token->id);
    changes.put(contract_key(name), record);
    for (const auto& role : strings_in(record.find("powerful_roles")))
        mark_role_of_organisations(changes, role);
    return {};
}

base::RuleResult<void> retire_contract(const Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "name"}))
        return Refusal{Fault::bad_arguments, "contract.retire takes the argument name"};
    const auto* name = arguments.find("name")->string();
    if (name == nullptr || !contract::is_name(*name)) return Refusal{Fault::bad_arguments, "/name"};
    auto record = find_contract(changes, *name);
    if (!record || record->find("retired") != nullptr)
        return Refusal{Fault::bad_contract, *name + " is not registered, or was retired"};
    retire_functions(*record, {}, context.height, changes);
    record->set("retired", context.height.value);
    changes.put(contract_key(*name), *record);
    return {};
}

}  // namespace ledger
