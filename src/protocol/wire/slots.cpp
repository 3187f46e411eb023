// SPDX-License-Identifier: Apache-2.0
#include "wire/slots.hpp"

#include <algorithm>
#include <string_view>

namespace wire {

namespace {

/// An operator who allows more connections per address also allows more handshakes.
std::int64_t scaled(std::int64_t limit, std::int64_t per_address) {
    return std::max(limit, limit * per_address / kSlotsPerAddress);
}

}  // namespace

Slots::Slots(std::int64_t per_address)
    : per_address_{per_address},
      handshakes_{scaled(kHandshakesPerAddress, per_address),
                  scaled(kHandshakesPerAddressBurst, per_address)} {}

std::optional<PeerId> Slots::add(PeerId peer, const std::string& address, Kind kind,
                                 std::int64_t now_ms) {
    const Connection next{address, kind, {}};
    const auto surplus = find_surplus(next);
    // The node would only dial the replaced peer again.
    if (kind == Kind::outgoing && surplus && connections_.at(*surplus).address == address)
        return peer;
    if (!may_connect(next, surplus.has_value(), now_ms)) return peer;
    if (surplus) remove(*surplus);
    connections_.emplace(peer, next);
    return surplus;
}

bool Slots::may_connect(const Connection& next, bool replaces, std::int64_t now_ms) {
    auto& own = handshakes_.of(next.address, now_ms);
    if (!replaces && next.kind == Kind::outgoing) return true;
    if (!replaces && next.kind == Kind::file) return own.wait_ms(0, now_ms) == 0;
    const bool was_quiet = own.full(now_ms);
    if (!own.take(1, now_ms)) return false;
    if (member_addresses().contains(next.address)) return true;
    // Half of the handshakes are kept for addresses that have not connected lately.
    if (!was_quiet && all_handshakes_.wait_ms(kHandshakes, now_ms) > 0) return false;
    return all_handshakes_.take(1, now_ms);
}

std::optional<PeerId> Slots::find_surplus(const Connection& next) const {
    struct Group {
        PeerId oldest;
        std::int64_t count = 0;
    };
    std::map<std::string_view, Group> groups;
    std::int64_t total = 0;
    for (const auto& [id, connection] : connections_) {
        if (connection.wallet || connection.kind != next.kind) continue;
        ++groups.try_emplace(connection.address, Group{id}).first->second.count;
        ++total;
    }
    const auto address_max = next.kind == Kind::incoming ? per_address_ : 4 * per_address_;
    if (const auto own = groups.find(next.address);
        own != groups.end() && ++own->second.count > address_max)
        return own->second.oldest;
    if (total < std::max(kStrangerSlots, per_address_)) return std::nullopt;
    const auto largest_then_oldest = [](const auto& group) {
        return std::pair{-group.second.count, group.second.oldest};
    };
    return std::ranges::min_element(groups, {}, largest_then_oldest)->second.oldest;
}

bool Slots::set_wallet(PeerId peer, std::optional<base::WalletId> wallet) {
    const auto found = connections_.find(peer);
    if (found == connections_.end()) return true;
    const auto others = std::ranges::count_if(connections_, [&](const auto& other) {
        return other.first != peer && other.second.wallet == wallet;
    });
    if (others >= kSlotsPerWallet) wallet.reset();
    auto& connection = found->second;
    if (connection.wallet) last_addresses_.erase(*connection.wallet);
    if (wallet && std::ssize(last_addresses_) >= kConnectionsMax)
        last_addresses_.erase(last_addresses_.begin());
    if (wallet) last_addresses_[*wallet] = connection.address;
    if (connection.wallet && !wallet && find_surplus(connection)) {
        remove(peer);
        return false;
    }
    connection.wallet = wallet;
    return true;
}

void Slots::charge_waste(const std::string& address, std::int64_t bytes, std::int64_t now_ms) {
    handshakes_.of(address, now_ms).overdraw(bytes / kWasteBytesPerHandshake, now_ms);
}

bool Slots::is_member(PeerId peer) const {
    const auto found = connections_.find(peer);
    return found != connections_.end() && found->second.wallet;
}

std::set<std::string> Slots::member_addresses() const {
    std::set<std::string> addresses;
    for (const auto& [id, connection] : connections_)
        if (connection.wallet) addresses.insert(connection.address);
    for (const auto& [wallet, address] : last_addresses_) addresses.insert(address);
    return addresses;
}

}  // namespace wire
