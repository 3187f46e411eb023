// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>

#include "base/base64url.hpp"
#include "contract/contract.hpp"

namespace contract {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

constexpr auto kProtocolCollections =
    std::to_array<std::string_view>({"changes", "epochs", "finality", "functions", "keys",
                                     "open_changes", "params", "roles", "seqs", "wallets"});
constexpr auto kReservedActions = std::to_array<std::string_view>(
    {"approve_change", "evidence", "propose_change", "register_function", "register_wallet",
     "restore_wallet", "retire_function", "revoke_wallet", "rotate_epoch", "set_key", "set_params",
     "set_roles", "share_key", "vote", "withdraw_change"});

/// Parses a sorted list of different names.
base::RuleResult<std::vector<std::string>> parse_names(const Json& payload, const char* member,
                                                       const Limits& limits) {
    const std::size_t count_max = limits.protocol_version >= 4 ? 64 : 16;
    const auto* list = payload.find(member)->array();
    if (list == nullptr || list->size() > count_max) return Refusal{Fault::payload_value, member};
    std::vector<std::string> sorted;
    for (const Json& item : *list) {
        const auto* name = item.string();
        if (name == nullptr || !is_name(*name) || (!sorted.empty() && sorted.back() >= *name))
            return Refusal{Fault::payload_value, member};
        sorted.push_back(*name);
    }
    return sorted;
}

base::RuleResult<oisc::Image> parse_image(std::string_view text) {
    const auto bytes = base::base64url_decode(text);
    if (!bytes) return Refusal{Fault::bad_image, "base64url"};
    auto image = oisc::decode(*bytes);
    if (!image) return Refusal{image.fault(), "image"};
    return std::move(*image);
}

}  // namespace

bool is_protocol_collection(std::string_view name) {
    return std::ranges::find(kProtocolCollections, name) != kProtocolCollections.end();
}

bool is_reserved_action(std::string_view name) {
    return std::ranges::find(kReservedActions, name) != kReservedActions.end();
}

bool is_name(std::string_view name) {
    const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
    const auto is_allowed = [&](char c) {
        return is_letter(c) || (c >= '0' && c <= '9') || c == '_';
    };
    return !name.empty() && name.size() <= 64 && is_letter(name.front()) &&
           std::ranges::all_of(name, is_allowed);
}

base::RuleResult<Function> parse_function(const Json& payload, const Limits& limits) {
    if (!base::has_members(payload,
                           {"cells", "collections", "gas_max", "iat", "image", "name", "params",
                            "roles", "version"},
                           {"source"}))
        return Refusal{Fault::payload_members, "function token"};
    Function function;
    const auto* name = payload.find("name")->string();
    if (name == nullptr || !is_name(*name)) return Refusal{Fault::payload_value, "name"};
    function.name = *name;
    if (const Json* source = payload.find("source"); source != nullptr && !source->string())
        return Refusal{Fault::payload_value, "source"};
    const auto* image_text = payload.find("image")->string();
    if (image_text == nullptr) return Refusal{Fault::payload_value, "image"};
    for (const char* member : {"cells", "gas_max", "iat", "version"})
        if (payload.find(member)->integer() == nullptr || *payload.find(member)->integer() < 0)
            return Refusal{Fault::payload_value, member};
    function.version = *payload.find("version")->integer();
    if (function.version < 1) return Refusal{Fault::payload_value, "version"};
    auto collections = parse_names(payload, "collections", limits);
    if (!collections) return collections.error();
    auto roles = parse_names(payload, "roles", limits);
    if (!roles) return roles.error();
    function.collections = std::move(*collections);
    function.roles = std::move(*roles);
    for (const auto& collection : function.collections)
        if (is_protocol_collection(collection)) return Refusal{Fault::reserved_name, collection};
    auto params = Schema::parse(*payload.find("params"), limits.protocol_version);
    if (!params) return params.error();
    if (const auto* type = params->document().find("type")->string(); *type != "object")
        return Refusal{Fault::bad_schema, "/: the type must be object"};
    if (const Json* properties = params->document().find("properties");
        properties != nullptr && properties->find("action") != nullptr)
        return Refusal{
            Fault::bad_schema,
            "/properties/action: the name `action` is reserved for the name of the function"};
    function.params = std::move(*params);
    auto image = parse_image(*image_text);
    if (!image) return image.error();
    function.image = std::move(*image);
    function.ports = port_list(function.image.ports);
    // The list N exists from protocol version N on.
    if (function.ports == nullptr || function.image.ports > limits.protocol_version)
        return Refusal{Fault::bad_image,
                       "image: unknown list of ports " + std::to_string(function.image.ports)};
    function.cells = *payload.find("cells")->integer();
    function.gas_max = *payload.find("gas_max")->integer();
    const auto image_cells = static_cast<std::int64_t>(function.image.cells.size());
    if (function.cells < std::max<std::int64_t>(image_cells, 1) ||
        function.cells > limits.cells_max)
        return Refusal{Fault::bad_budget, "cells"};
    if (function.gas_max < 1 || function.gas_max > limits.gas_per_tx_max)
        return Refusal{Fault::bad_budget, "gas_max"};
    return function;
}

std::optional<std::string> missing_role(const Function& function,
                                        std::span<const std::string> roles) {
    const auto holds = [&](const std::string& role) {
        return std::ranges::find(roles, role) != roles.end();
    };
    if (function.roles.empty() || std::ranges::any_of(function.roles, holds)) return std::nullopt;
    std::string detail = function.name + ": ";
    for (const auto& role : function.roles)
        detail += (&role == &function.roles.front() ? "" : " or ") + role;
    return detail;
}

base::RuleResult<void> check_arguments(const Function& function, const Json& action) {
    return function.params.check(action, "action");
}

}  // namespace contract
