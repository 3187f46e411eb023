// SPDX-License-Identifier: Apache-2.0
#include "http/connection_slots.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "http/addresses.hpp"

namespace http {

std::optional<ConnectionSlots::Id> ConnectionSlots::add(const std::string& address, bool is_proxy,
                                                        std::function<void()> close) {
    auto group = address_group(address);
    const std::scoped_lock lock{mutex_};
    if (!is_proxy && count_slots(address) >= per_address_max_) return std::nullopt;
    if (slots_.size() >= slots_max_ && !make_room(group)) return std::nullopt;
    const Id id = ++uses_;
    slots_[id] = {address, std::move(group), std::move(close), uses_};
    return id;
}

void ConnectionSlots::remove(Id id) {
    const std::scoped_lock lock{mutex_};
    slots_.erase(id);
}

bool ConnectionSlots::assign(Id id, const std::string& address) {
    const std::scoped_lock lock{mutex_};
    if (const auto found = slots_.find(id); found != slots_.end()) {
        found->second.address = address;
        found->second.group = address_group(address);
    }
    return count_slots(address) <= per_address_max_;
}

void ConnectionSlots::set_busy(Id id, bool is_busy) {
    const std::scoped_lock lock{mutex_};
    if (const auto found = slots_.find(id); found != slots_.end()) {
        found->second.is_busy = is_busy;
        found->second.last_use = ++uses_;
    }
}

std::size_t ConnectionSlots::count_slots(const std::string& address) const {
    return static_cast<std::size_t>(std::ranges::count_if(
        slots_, [&](const auto& entry) { return entry.second.address == address; }));
}

bool ConnectionSlots::make_room(const std::string& group) {
    std::map<std::string_view, std::size_t> counts;
    for (const auto& [id, slot] : slots_) ++counts[slot.group];
    const auto rank = [&](const auto& entry) {
        const Slot& slot = entry.second;
        return std::pair{slot.is_busy ? 0 : counts[slot.group], uses_ - slot.last_use};
    };
    const auto loser = std::ranges::max_element(slots_, {}, rank);
    // With a lead of only one, two addresses would take the same slot from each other in turn.
    if (rank(*loser).first <= counts[group] + 1) return false;
    loser->second.close();
    slots_.erase(loser);
    return true;
}

}  // namespace http
