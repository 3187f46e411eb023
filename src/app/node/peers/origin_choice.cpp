// SPDX-License-Identifier: Apache-2.0
#include "node/peers/origin_choice.hpp"

#include <algorithm>

namespace node {

std::set<std::string> OriginChoice::choose(const Origins& origins,
                                           const std::vector<Connection>& connections, Time now) {
    std::set<base::WalletId> connected;
    std::set<base::WalletId> direct;
    for (const auto& connection : connections) {
        if (!connection.wallet) continue;
        connected.insert(*connection.wallet);
        if (!connection.is_tunnel) direct.insert(*connection.wallet);
    }
    // Anyone can connect, and a stranger must not keep this node from the network.
    const bool has_peer =
        !connected.empty() || std::ranges::any_of(connections, &Connection::is_outgoing);
    auto needed = has_peer ? std::set<std::string>{} : origins.given;
    for (const auto& [wallet, origin] : origins.announced)
        if (!connected.contains(wallet)) needed.insert(origin);
    for (const auto& connection : connections)
        if (!connection.origin.empty() &&
            (!connection.wallet || !direct.contains(*connection.wallet)))
            needed.insert(connection.origin);

    std::erase_if(needed_since_, [&](const auto& one) { return !needed.contains(one.first); });
    std::erase_if(needed, [&](const std::string& origin) {
        return now < needed_since_.try_emplace(origin, now).first->second + kDirectWait;
    });
    return needed;
}

}  // namespace node
