// SPDX-License-Identifier: Apache-2.0
#include "client/contracts/role_limit.hpp"

#include <fmt/core.h>

#include <utility>

#include "base/percent.hpp"
#include "client/client.hpp"
#include "ledger/limits.hpp"

namespace client {

std::string RoleExcess::describe() const {
    return fmt::format(
        "The wallet {} would have {} roles; the limit is {}. Each table with private "
        "columns needs one for reading.",
        name, count, ledger::kRolesMax);
}

std::optional<RoleExcess> find_role_excess(const Node& node, const RoleGrants& grants) {
    for (const auto& [id, given] : grants) {
        if (id.empty()) continue;
        const auto wallet = node.find("/v1/state/wallets/" + base::percent_encode(id));
        if (!wallet) continue;
        auto roles = given;
        for (auto& role : texts_of(*wallet, "roles")) roles.insert(std::move(role));
        if (roles.size() > ledger::kRolesMax)
            return RoleExcess{text_of(*wallet, "name"), roles.size()};
    }
    return std::nullopt;
}

}  // namespace client
