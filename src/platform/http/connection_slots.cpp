// SPDX-License-Identifier: Apache-2.0
#include "http/connection_slots.hpp"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "http/addresses.hpp"

namespace http {

std::optional<ConnectionSlots::Id> ConnectionSlots::add(const std::string& address, bool is_proxy,
                                                        std::function<void()> close) {
    auto group = address_group(address);
    const std::scoped_lock lock{mutex_};
    if (is_proxy) remember(group);
    if (!is_proxy && count_slots(address) >= per_address_max_ && !make_room_within(address))
        return std::nullopt;
    if (slots_.size() >= slots_max_ && !make_room(group)) return std::nullopt;
    const Id id = ++uses_;
    slots_[id] = {address, std::move(group), std::move(close), uses_, is_proxy ? address : ""};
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
        found->second.is_signed_in = false;
        found->second.assigned = std::chrono::steady_clock::now();
    }
    return count_slots(address) <= per_address_max_;
}

std::size_t ConnectionSlots::count_unassigned(Time earliest) {
    const std::scoped_lock lock{mutex_};
    return static_cast<std::size_t>(std::ranges::count_if(slots_, [&](const auto& entry) {
        const Slot& slot = entry.second;
        return slot.address == slot.proxy && !slot.is_busy && slot.assigned >= earliest;
    }));
}

void ConnectionSlots::set_busy(Id id, bool is_busy) {
    const std::scoped_lock lock{mutex_};
    if (const auto found = slots_.find(id); found != slots_.end()) {
        found->second.is_busy = is_busy;
        found->second.last_use = ++uses_;
    }
}

void ConnectionSlots::set_idle(Id id, bool is_idle) {
    const std::scoped_lock lock{mutex_};
    if (const auto found = slots_.find(id); found != slots_.end()) found->second.is_idle = is_idle;
}

void ConnectionSlots::set_signed_in(Id id, bool is_signed_in) {
    const std::scoped_lock lock{mutex_};
    if (const auto found = slots_.find(id); found != slots_.end()) {
        found->second.is_signed_in = is_signed_in;
        if (is_signed_in) remember(found->second.group);
    }
}

void ConnectionSlots::remember(const std::string& group) {
    known_[group] = ++uses_;
    if (known_.size() > kKnownAddressesMax)
        known_.erase(std::ranges::min_element(known_, {}, &decltype(known_)::value_type::second));
}

std::size_t ConnectionSlots::count_slots(const std::string& address) const {
    return static_cast<std::size_t>(std::ranges::count_if(
        slots_, [&](const auto& entry) { return entry.second.address == address; }));
}

bool ConnectionSlots::make_room(const std::string& group) {
    std::size_t signed_in = 0;
    std::size_t of_known = 0;
    std::map<std::string_view, std::size_t> counts;
    for (const auto& [id, slot] : slots_) {
        ++counts[slot.group];
        if (slot.is_signed_in)
            ++signed_in;
        else if (known_.contains(slot.group))
            ++of_known;
    }
    const auto is_reserved = [&](const Slot& slot) {
        return slot.is_signed_in ? signed_in <= slots_max_ / 2
                                 : of_known <= slots_max_ / 4 && known_.contains(slot.group);
    };
    const auto rank = [&](const auto& entry) {
        const Slot& slot = entry.second;
        return std::tuple{!slot.is_busy, !is_reserved(slot), std::max(counts[slot.group], few_),
                          uses_ - slot.last_use};
    };
    const auto& [id, loser] = *std::ranges::max_element(slots_, {}, rank);
    // With a lead of only one, two large holders would take the same slot from each other in turn.
    const bool is_fair = counts[group] < few_ || counts[loser.group] > counts[group] + 1;
    const bool may_replace = known_.contains(group) || (is_fair && !is_reserved(loser));
    if (loser.is_busy || !may_replace) return false;
    close_slot(id);
    return true;
}

/// Staff can share an address with strangers, behind a router or a proxy that names no clients.
/// And each of their browsers keeps several idle connections.
bool ConnectionSlots::make_room_within(const std::string& address) {
    if (!known_.contains(address_group(address))) return false;
    const auto rank = [&](const auto& entry) {
        const Slot& slot = entry.second;
        const bool may_lose = !slot.is_busy && (!slot.is_signed_in || slot.is_idle);
        return std::tuple{slot.address == address && may_lose, !slot.is_signed_in,
                          uses_ - slot.last_use};
    };
    const auto loser = std::ranges::max_element(slots_, {}, rank);
    if (!std::get<0>(rank(*loser))) return false;
    close_slot(loser->first);
    return true;
}

void ConnectionSlots::close_slot(Id id) {
    slots_.at(id).close();
    slots_.erase(id);
}

}  // namespace http
