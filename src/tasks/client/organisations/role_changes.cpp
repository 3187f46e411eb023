// SPDX-License-Identifier: Apache-2.0
#include "client/organisations/role_changes.hpp"

#include <algorithm>
#include <functional>
#include <iterator>

#include "base/json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/members.hpp"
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
    if (!staff.empty()) actions.push_back(make_roles_action("staff.set_roles", id, staff));
    if (flag_of(wallet, "manager") ? request.no_manager : request.manager)
        actions.push_back(Json::object(
            {{"action", "staff.set_manager"}, {"manager", request.manager}, {"wallet", id}}));
    if (!actions.empty()) require_manager(node, signer, organisation);
    return actions;
}

}  // namespace client
