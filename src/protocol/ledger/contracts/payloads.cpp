// SPDX-License-Identifier: Apache-2.0
#include "ledger/contracts/payloads.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "contract/parts.hpp"
#include "contract/values.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

Refusal refuse_member(const char* member) { return {Fault::payload_value, member}; }

bool is_hex_id(const Json& id) { return id.string() && base::hash_from_hex(*id.string()); }

bool is_collection_entry(const base::JsonMember& entry) {
    const auto is_flag = [&](const char* name) {
        return entry.value.find(name) == nullptr || *entry.value.find(name) == Json{true};
    };
    return contract::is_name(entry.name) && entry.value.members() && is_flag("owned") &&
           is_flag("shared");
}

bool has_contract_name(const Json& object) {
    const auto* name = object.find("name")->string();
    return name != nullptr && contract::is_name(*name);
}

/// Checks the members that both forms of the token have.
base::RuleResult<void> check_heading(const Json& payload) {
    if (!has_contract_name(payload)) return refuse_member("name");
    for (const auto& [member, lowest] : {std::pair{"iat", 0}, std::pair{"version", 1}})
        if (const auto* number = payload.find(member)->integer(); !number || *number < lowest)
            return refuse_member(member);
    if (!is_hex_id(*payload.find("source"))) return refuse_member("source");
    return {};
}

/// Checks the members that a whole token and a description part have in common.
base::RuleResult<void> check_described(const Json& object, std::size_t collections_max,
                                       contract::RoleLimit role_limit) {
    const auto* collections = object.find("collections")->members();
    if (collections == nullptr || collections->size() > collections_max ||
        !std::ranges::all_of(*collections, is_collection_entry) ||
        contract::depth_of(*object.find("collections")) > kDescriptionDepthMax)
        return refuse_member("collections");
    if (const Json* description = object.find("description"))
        if (!description->members() || contract::depth_of(*description) > kDescriptionDepthMax)
            return refuse_member("description");
    if (const Json* roles = object.find("powerful_roles"))
        if (!parse_roles(*roles, role_limit) || roles->array()->empty())
            return refuse_member("powerful_roles");
    for (const auto& collection : *collections)
        if (contract::is_protocol_collection(collection.name))
            return Refusal{Fault::reserved_name, collection.name};
    return {};
}

base::RuleResult<void> check_token_with_parts(const Json& payload) {
    if (!base::has_members(payload, {"iat", "name", "parts", "source", "source_parts", "version"}))
        return Refusal{Fault::payload_members, "contract token"};
    if (const auto valid = check_heading(payload); !valid) return valid;
    if (!is_id_list(*payload.find("source_parts"), contract::kSourcePartsMax))
        return refuse_member("source_parts");
    const auto ids = strings_in(payload.find("parts"));
    if (!is_id_list(*payload.find("parts"), contract::kDescriptionPartsMax) ||
        std::set(ids.begin(), ids.end()).size() != ids.size())
        return refuse_member("parts");
    return {};
}

}  // namespace

bool is_id_list(const Json& list, std::size_t count_max) {
    const auto* ids = list.array();
    return ids != nullptr && !ids->empty() && ids->size() <= count_max &&
           std::ranges::all_of(*ids, is_hex_id);
}

base::RuleResult<void> check_contract_payload(const Json& payload, std::int64_t protocol_version) {
    if (protocol_version >= contract::kPartsVersion && contract::has_parts(payload))
        return check_token_with_parts(payload);
    if (!base::has_members(payload,
                           {"collections", "functions", "iat", "name", "source", "version"},
                           {"description", "powerful_roles"}) ||
        (payload.find("powerful_roles") != nullptr && protocol_version < 3))
        return Refusal{Fault::payload_members, "contract token"};
    if (const auto valid = check_heading(payload); !valid) return valid;
    if (!is_id_list(*payload.find("functions"), kContractFunctionsMax))
        return refuse_member("functions");
    return check_described(payload, kContractCollectionsMax, {kPowerfulRolesMax});
}

base::RuleResult<void> check_description_part(const Json& part) {
    if (!base::has_members(part, {"collections", "functions", "name"},
                           {"description", "powerful_roles"}))
        return Refusal{Fault::payload_members, "description part"};
    if (!has_contract_name(part)) return refuse_member("name");
    const auto* functions = part.find("functions")->members();
    const auto is_function = [](const base::JsonMember& one) {
        return contract::is_name(one.name) && is_hex_id(one.value);
    };
    if (functions == nullptr || functions->size() > contract::kPartedFunctionsMax ||
        !std::ranges::all_of(*functions, is_function))
        return refuse_member("functions");
    return check_described(part, contract::kPartedCollectionsMax, contract::kManyRoles);
}

}  // namespace ledger
