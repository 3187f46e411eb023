// SPDX-License-Identifier: Apache-2.0
#include "client/organisations/role_changes.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <string_view>

#include "base/json.hpp"
#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/members.hpp"
#include "contract/contract.hpp"
#include "jose/jws.hpp"
#include "ledger/organisations/organisation.hpp"

namespace client {

using base::Json;

namespace {

/// Removes the roles from `all` that only a manager gives and takes, and returns them.
RoleDifference extract_staff_roles(RoleDifference& all) {
    auto staff = all;
    for (auto* roles : {&staff.give, &staff.take}) std::erase_if(*roles, ledger::is_network_role);
    for (auto* roles : {&all.give, &all.take})
        std::erase_if(*roles, std::not_fn(ledger::is_network_role));
    return staff;
}

/// Whether the role reads a collection whose records belong to organisations.
bool needs_no_grant(const Node& node, const std::string& role) {
    constexpr std::string_view kPrefix = "reads_";
    if (!role.starts_with(kPrefix) || !contract::is_name(role)) return false;
    const auto record = node.find("/v1/state/epochs/collection." + role.substr(kPrefix.size()));
    return record && base::loose::member_or_null(*record, "owned") == Json{true};
}

/// Returns those of the roles that the admins must grant before this manager can take them.  It
/// returns none if that grant would concern anybody else.
Json::Array list_own_grants(const Node& node, const Json& manager, RoleSet roles) {
    if (!is_admin(manager) || roles.empty()) return {};
    const auto organisation = request_organisation(node, organisation_of(manager));
    if (texts_of(organisation, "managers").size() > 1 ||
        texts_of(node.get("/v1/state/roles/admin"), "wallets").size() > 1 ||
        texts_of(node.get("/v1/state/roles/organisations"), "ids").size() > 1)
        return {};
    for (const auto& role : texts_of(organisation, "roles")) roles.erase(role);
    // Staff still list a role whose grant was taken, and would get it back.
    for (const Json& member : list_of(organisation, "staff"))
        for (const auto& role : texts_of(member, "roles")) roles.erase(role);
    std::erase_if(roles, [&](const std::string& role) { return needs_no_grant(node, role); });
    return Json::Array(roles.begin(), roles.end());
}

}  // namespace

RoleDifference find_role_difference(const RoleRequest& request, const RoleSet& present) {
    const auto& roles = request.roles;
    auto give = request.give;
    auto take = request.take;
    const bool changes_some = !give.empty() || !take.empty();
    if (!roles.empty() && request.none) throw UsageError{"Pass either roles or --none, not both."};
    if ((!roles.empty() || request.none) && changes_some)
        throw UsageError{
            "Pass either all roles that the wallet should have, or the differences with --give and "
            "--take."};
    if (changes_some) {
        std::erase_if(give, [&](const auto& role) { return present.contains(role); });
        std::erase_if(take, [&](const auto& role) { return !present.contains(role); });
        return {give, take};
    }
    if (roles.empty() && !request.none && (request.manager || request.no_manager)) return {};
    if (roles.empty() && !request.none)
        throw UsageError{
            "No roles given. List all roles that the wallet should have, pass --none to remove "
            "them, or pass --give or --take."};
    RoleDifference difference;
    std::ranges::set_difference(roles, present,
                                std::inserter(difference.give, difference.give.end()));
    std::ranges::set_difference(present, roles,
                                std::inserter(difference.take, difference.take.end()));
    return difference;
}

void check_typed_roles(const RoleRequest& request, const Node& node, const RoleSet& present) {
    RoleSet typed;
    for (const auto* roles : {&request.roles, &request.give, &request.take})
        typed.insert(roles->begin(), roles->end());
    std::erase_if(typed, [&](const auto& role) { return present.contains(role); });
    check_roles(node, {typed.begin(), typed.end()});
}

Json make_roles_action(const char* name, const std::string& wallet,
                       const RoleDifference& difference) {
    const auto& [give, take] = difference;
    return Json::object({{"action", name},
                         {"give", Json::Array(give.begin(), give.end())},
                         {"take", Json::Array(take.begin(), take.end())},
                         {"wallet", wallet}});
}

Json make_grant_action(const std::string& organisation, const Json& roles) {
    return Json::object({{"action", "organisation.grant"},
                         {"give", roles},
                         {"organisation", organisation},
                         {"take", Json::Array{}}});
}

Json::Array plan_staff_actions(const RoleRequest& request, const Node& node, const Json& wallet,
                               const jose::Signer& signer, RoleDifference& difference) {
    const auto id = text_of(wallet, "id");
    const auto organisation = organisation_of(wallet);
    const auto own = request_own_wallet(node, signer);
    auto staff = extract_staff_roles(difference);
    // A list of all roles means those about which the user decides.
    if (!request.has_take && !is_admin(own)) difference.take.clear();
    if (!request.has_take && is_admin(own) && !is_manager_of(organisation, own)) staff.take.clear();
    if (!difference.empty() && !is_admin(own))
        throw RefusedError{"Only the admins give and take the roles admin, miner and witness."};
    Json::Array actions;
    if (id == text_of(own, "id"))
        if (const auto roles = list_own_grants(node, own, staff.give); !roles.empty())
            actions.push_back(make_grant_action(organisation, roles));
    if (!staff.empty()) actions.push_back(make_roles_action("staff.set_roles", id, staff));
    if (flag_of(wallet, "manager") ? request.no_manager : request.manager)
        actions.push_back(Json::object(
            {{"action", "staff.set_manager"}, {"manager", request.manager}, {"wallet", id}}));
    if (!actions.empty()) require_manager(node, signer, organisation);
    return actions;
}

}  // namespace client
