// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace base {

/// Entries in the order in which they were added, which can be found by their member `kKey`.
///
/// The entries and the hash table take one block of memory each.  A std::unordered_map of the
/// 12,000 private values of a page misses the cache several times in each search.
template <class Entry, std::string Entry::* kKey>
class IndexedList {
  public:
    void reserve(std::size_t count) { entries_.reserve(count); }

    /// Returns null if it has added the entry.  Otherwise it returns the one with the same key,
    /// and has not moved from `entry`.
    Entry* try_add(Entry& entry) {
        if (2 * entries_.size() >= slots_.size()) grow();
        const auto hash = hash_key(entry.*kKey);
        auto& slot = slots_[find_slot(entry.*kKey, hash)];
        if (slot.number != 0) return &entries_[slot.number - 1];
        entries_.push_back(std::move(entry));
        slot = {hash, static_cast<std::uint32_t>(entries_.size())};
        return nullptr;
    }

    /// Returns null if there is no such entry.  The pointer is valid until the list changes.
    [[nodiscard]] const Entry* find(std::string_view key) const {
        const auto number = entries_.empty() ? 0 : slots_[find_slot(key, hash_key(key))].number;
        return number == 0 ? nullptr : &entries_[number - 1];
    }

    [[nodiscard]] const std::vector<Entry>& entries() const { return entries_; }
    /// The list is then empty.
    std::vector<Entry> take_entries() {
        slots_.clear();
        return std::exchange(entries_, {});
    }

  private:
    struct Slot {
        std::uint32_t hash = 0;
        std::uint32_t number = 0;  // of the entry, counted from 1; 0 if the slot is free
    };

    static std::uint32_t hash_key(std::string_view key) {
        return static_cast<std::uint32_t>(std::hash<std::string_view>{}(key));
    }

    /// Returns the slot of the key, or the free one that it would get.
    [[nodiscard]] std::size_t find_slot(std::string_view key, std::uint32_t hash) const {
        const auto mask = slots_.size() - 1;
        auto at = hash & mask;
        while (slots_[at].number != 0 &&
               (slots_[at].hash != hash || entries_[slots_[at].number - 1].*kKey != key))
            at = (at + 1) & mask;
        return at;
    }

    void grow() {
        constexpr std::size_t kSlotsMin = 32;
        const auto size = std::max(kSlotsMin, 4 * slots_.size());
        for (const auto slot : std::exchange(slots_, std::vector<Slot>(size)))
            if (slot.number != 0)
                slots_[find_slot(entries_[slot.number - 1].*kKey, slot.hash)] = slot;
    }

    std::vector<Entry> entries_;
    std::vector<Slot> slots_;  // their number is a power of two, and at least half of them are free
};

}  // namespace base
