// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <iterator>

namespace contract {

/// How many roles a list can have, and how many bytes their names can have together.
struct RoleLimit {
    std::size_t count = 0;
    std::size_t bytes = SIZE_MAX;

    [[nodiscard]] bool allows(const auto& roles) const {
        std::size_t used = 0;
        for (const auto& role : roles) used += role.size();
        return std::size(roles) <= count && used <= bytes;
    }
};

/// The limit of protocol version 4.  The record of an organisation has no room for more.
inline constexpr RoleLimit kManyRoles{320, 12'000};

/// Returns the limit for a wallet, and for a list of roles in an action.
constexpr RoleLimit limit_wallet_roles(std::int64_t protocol_version) {
    return protocol_version >= 4 ? kManyRoles : RoleLimit{16};
}

/// Returns the limit for the roles that are granted to an organisation.
constexpr RoleLimit limit_granted_roles(std::int64_t protocol_version) {
    return protocol_version >= 4 ? kManyRoles : RoleLimit{64};
}

}  // namespace contract
