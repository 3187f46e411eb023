// SPDX-License-Identifier: Apache-2.0
#include "swarm/connection_limits.hpp"

namespace swarm {

bool ConnectionLimits::add(wire::PeerId peer, const std::string& address_group) {
    if (count(address_group) >= max_) return false;
    if (groups_.emplace(peer, address_group).second) ++counts_[address_group];
    return true;
}

void ConnectionLimits::remove(wire::PeerId peer) {
    const auto group = groups_.find(peer);
    if (group == groups_.end()) return;
    const auto count = counts_.find(group->second);
    if (--count->second == 0) counts_.erase(count);
    groups_.erase(group);
}

std::size_t ConnectionLimits::count(const std::string& address_group) const {
    const auto at = counts_.find(address_group);
    return at == counts_.end() ? 0 : at->second;
}

}  // namespace swarm
