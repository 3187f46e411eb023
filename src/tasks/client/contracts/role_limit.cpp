// SPDX-License-Identifier: Apache-2.0
#include "client/contracts/role_limit.hpp"

#include <fmt/core.h>

#include <utility>

#include "base/percent.hpp"
#include "client/client.hpp"
#include "contract/role_limit.hpp"

namespace client {

std::string RoleExcess::describe() const {
    return fmt::format(
        "The wallet {} would have {} roles; the limit is {}. Each table with private "
        "columns needs one for reading.{}",
        name, count, limit,
        limit <= contract::limit_wallet_roles(3).count
            ? " Protocol version 4 allows 320, and the admins switch to it with `jotchain network "
              "params --protocol-version 4`."
            : "");
}

std::optional<RoleExcess> find_role_excess(const Node& node, const RoleGrants& grants) {
    if (grants.empty()) return std::nullopt;
    const auto limit =
        contract::limit_wallet_roles(number_of(node.get("/v1/network"), "protocol_version"));
    for (const auto& [id, given] : grants) {
        if (id.empty()) continue;
        const auto wallet = node.find("/v1/state/wallets/" + base::percent_encode(id));
        if (!wallet) continue;
        auto roles = given;
        for (auto& role : texts_of(*wallet, "roles")) roles.insert(std::move(role));
        if (limit.allows(roles)) continue;
        // Long names can reach the limit of bytes first.
        auto fitting = roles;
        while (!limit.allows(fitting)) fitting.erase(fitting.begin());
        return RoleExcess{text_of(*wallet, "name"), roles.size(), fitting.size()};
    }
    return std::nullopt;
}

}  // namespace client
