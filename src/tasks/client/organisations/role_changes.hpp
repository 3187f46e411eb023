// SPDX-License-Identifier: Apache-2.0
// Turns the roles that a user asks for into the actions of admins and managers.
#pragma once
#include <set>
#include <string>

#include "base/json.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"

namespace client {

using RoleSet = std::set<std::string>;

/// What the user has asked for.
struct RoleRequest {
    RoleSet roles;  // all that the wallet should have
    RoleSet give;
    RoleSet take;
    bool has_take = false;  // --take was given, even without a role
    bool none = false;
    bool manager = false;
    bool no_manager = false;
};

/// The difference between the roles that a wallet has and those that it should have.
struct RoleDifference {
    RoleSet give;
    RoleSet take;

    [[nodiscard]] bool empty() const { return give.empty() && take.empty(); }
};

/// Throws UsageError if the request is empty or contradicts itself.
RoleDifference find_role_difference(const RoleRequest& request, const RoleSet& present);

/// Finds mistyped roles.  The wallet may have one that no function uses any more.
void check_typed_roles(const RoleRequest& request, const Node& node, const RoleSet& present);

base::Json make_roles_action(const char* name, const std::string& wallet,
                             const RoleDifference& difference);

base::Json make_grant_action(const std::string& organisation, const base::Json& roles);

/// Returns the actions of a manager, and leaves those of the admins in `difference`.  If the only
/// admin manages the only organisation alone, and takes a new role, its grant comes first.
base::Json::Array plan_staff_actions(const RoleRequest& request, const Node& node,
                                     const base::Json& wallet, const jose::Signer& signer,
                                     RoleDifference& difference);

}  // namespace client
