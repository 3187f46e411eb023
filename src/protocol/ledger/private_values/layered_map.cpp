// SPDX-License-Identifier: Apache-2.0
#include "ledger/private_values/layered_map.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <ranges>

#include "ledger/private_values/key_directory.hpp"

namespace ledger {

namespace {

/// Nearly all comparisons need only the prefix, and do not read the entry.
struct LayerSlot {
    std::uint64_t prefix = 0;
    const LayeredMap::Entry* entry = nullptr;

    [[nodiscard]] bool is_below(std::uint64_t key_prefix, const base::Hash& key) const {
        return prefix == key_prefix ? entry->first < key : prefix < key_prefix;
    }
    bool operator<(const LayerSlot& other) const {
        return is_below(other.prefix, other.entry->first);
    }
};
using LayerSlots = std::vector<LayerSlot>;

LayerSlots sort_into_slots(const LayeredMap::Entries& entries) {
    LayerSlots slots;
    slots.reserve(entries.size());
    for (const auto& entry : std::views::reverse(entries))
        slots.push_back({prefix_of(entry.first), &entry});
    std::ranges::stable_sort(slots, std::less{});
    const auto has_same_key = [](const LayerSlot& a, const LayerSlot& b) {
        return a.prefix == b.prefix && a.entry->first == b.entry->first;
    };
    slots.erase(std::ranges::unique(slots, has_same_key).begin(), slots.end());
    return slots;
}

LayerSlots merge_slots(const LayerSlots& newer, const LayerSlots& older) {
    LayerSlots slots;
    slots.reserve(newer.size() + older.size());
    std::ranges::set_union(newer, older, std::back_inserter(slots), std::less{});
    return slots;
}

}  // namespace

struct LayeredMap::Layer {
    KeyDirectory directory;
    std::shared_ptr<const Layer> below;
    LayerSlots slots;
    /// The lists of entries, as a tree.  It stays shallow, because each merge adds to `added`.
    std::shared_ptr<const void> owner;
    std::size_t added = 0;  // entries, also replaced ones

    [[nodiscard]] LayerSlots::const_iterator lower_bound(const base::Hash& key) const {
        const auto prefix = prefix_of(key);
        const auto range = directory.find_range(prefix);
        return std::partition_point(
            slots.begin() + static_cast<std::ptrdiff_t>(range.begin),
            slots.begin() + static_cast<std::ptrdiff_t>(range.end),
            [&](const LayerSlot& slot) { return slot.is_below(prefix, key); });
    }
};

LayeredMap LayeredMap::with(std::shared_ptr<const Entries> entries) const {
    using Owner = std::shared_ptr<const void>;
    constexpr std::size_t kGrowth = 4;
    if (entries->empty()) return *this;
    auto slots = sort_into_slots(*entries);
    auto added = entries->size();
    Owner owner = std::move(entries);
    auto below = top_;
    for (; below != nullptr && below->added < kGrowth * added; below = below->below) {
        slots = merge_slots(slots, below->slots);
        added += below->added;
        owner = std::make_shared<const std::pair<Owner, Owner>>(std::move(owner), below->owner);
    }
    KeyDirectory directory{slots.size(), [&](std::uint64_t at) { return slots[at].prefix; }};
    LayeredMap map;
    map.top_ = std::make_shared<const Layer>(
        Layer{std::move(directory), std::move(below), std::move(slots), std::move(owner), added});
    return map;
}

const std::string* LayeredMap::find(const base::Hash& key) const {
    const auto prefix = prefix_of(key);
    for (const auto* layer = top_.get(); layer != nullptr; layer = layer->below.get()) {
        if (!layer->directory.may_have(prefix)) continue;
        const auto slot = layer->lower_bound(key);
        if (slot != layer->slots.end() && slot->entry->first == key) return &slot->entry->second;
    }
    return nullptr;
}

const LayeredMap::Entry* LayeredMap::lower_bound(const base::Hash& key) const {
    return find_bound(key, false);
}

const LayeredMap::Entry* LayeredMap::upper_bound(const base::Hash& key) const {
    return find_bound(key, true);
}

const LayeredMap::Entry* LayeredMap::find_bound(const base::Hash& key, bool excludes_key) const {
    const LayerSlot* first = nullptr;
    for (const auto* layer = top_.get(); layer != nullptr; layer = layer->below.get()) {
        auto slot = layer->lower_bound(key);
        if (excludes_key && slot != layer->slots.end() && slot->entry->first == key) ++slot;
        if (slot != layer->slots.end() && (first == nullptr || *slot < *first)) first = &*slot;
    }
    return first == nullptr ? nullptr : first->entry;
}

void LayeredMap::for_each(
    const std::function<void(const base::Hash&, const std::string&)>& visit) const {
    LayerSlots slots;
    for (const auto* layer = top_.get(); layer != nullptr; layer = layer->below.get())
        slots = merge_slots(slots, layer->slots);
    for (const auto& slot : slots) visit(slot.entry->first, slot.entry->second);
}

}  // namespace ledger
