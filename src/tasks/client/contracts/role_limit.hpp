// SPDX-License-Identifier: Apache-2.0
// Finds out before a register exists whether its users could get their roles.
#pragma once
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "client/node.hpp"

namespace client {

/// The roles that each wallet is to get, by its id.
using RoleGrants = std::map<std::string, std::set<std::string>>;

struct RoleExcess {
    std::string name;       // of the wallet
    std::size_t count = 0;  // with its present roles
    std::size_t limit = 0;

    [[nodiscard]] std::string describe() const;
};

/// Returns a wallet that would have more roles than the protocol allows.  Ignores unknown wallets.
std::optional<RoleExcess> find_role_excess(const Node& node, const RoleGrants& grants);

}  // namespace client
