// SPDX-License-Identifier: Apache-2.0
#include "disk/memory_content.hpp"

#include <algorithm>

#include "base/assert.hpp"

namespace disk {

Mapping MemoryContent::map(std::uint64_t bytes_max, std::uint64_t growth_max) {
    const auto reserved = std::min(bytes_max, bytes_.size() + growth_max);
    // The bytes are not initialised, so the unused ones cost no memory.
    const std::shared_ptr<char> data{new char[reserved], std::default_delete<char[]>{}};
    bytes_.copy(data.get(), reserved);
    std::erase_if(mappings_, [](const MappedCopy& copy) { return copy.data.expired(); });
    mappings_.push_back({data, bytes_max, reserved});
    return data;
}

void MemoryContent::write(std::uint64_t offset, std::string_view bytes) {
    if (bytes.empty()) return;
    update_mappings(offset, bytes);
    unsynced_.push_back({offset, std::string{bytes}});
    bytes_.replace(offset, bytes.size(), bytes);
}

void MemoryContent::truncate(std::uint64_t size) {
    JOT_ASSERT(size <= bytes_.size());
    update_mappings(size, std::string(bytes_.size() - size, '\0'));
    unsynced_.push_back({size, ""});
    bytes_.resize(size);
}

void MemoryContent::sync() {
    for (const auto& write : unsynced_) persist(write.offset, write.bytes);
    unsynced_.clear();
}

void MemoryContent::damage(std::uint64_t offset) {
    bytes_.at(offset) ^= 1;
    if (offset < synced_.size()) synced_[offset] ^= 1;
    for (auto& write : unsynced_)
        if (offset >= write.offset && offset - write.offset < write.bytes.size())
            write.bytes[offset - write.offset] ^= 1;
    update_mappings(offset, bytes_.substr(offset, 1));
}

void MemoryContent::lose_unsynced(const Random& random) {
    enum Outcome : std::uint8_t { lost, kept, torn, count };
    mappings_.clear();
    if (unsynced_.empty()) return;
    for (const auto& write : unsynced_) {
        const auto outcome = random(count);
        if (outcome == kept) persist(write.offset, write.bytes);
        if (outcome == torn) persist_some_sectors(write, random);
    }
    unsynced_.clear();
    bytes_ = synced_;
}

void MemoryContent::update_mappings(std::uint64_t offset, std::string_view bytes) {
    for (const auto& copy : mappings_) {
        const auto data = copy.data.lock();
        if (!data || offset >= copy.bytes_max) continue;
        const auto visible = bytes.substr(0, copy.bytes_max - offset);
        JOT_ASSERT(offset + visible.size() <= copy.reserved_bytes);  // see `growth_max`
        visible.copy(data.get() + offset, visible.size());
    }
}

void MemoryContent::persist(std::uint64_t offset, std::string_view bytes) {
    if (bytes.empty() || synced_.size() < offset) synced_.resize(offset);
    synced_.replace(offset, bytes.size(), bytes);
}

void MemoryContent::persist_some_sectors(const Write& write, const Random& random) {
    constexpr std::uint64_t kSectorBytes = 512;
    const auto end = write.offset + write.bytes.size();
    // The new size can reach the disk without the data.
    if (random(2) == 1 && synced_.size() < end) synced_.resize(end);
    for (auto at = write.offset; at < end;) {
        const auto count = kSectorBytes - at % kSectorBytes;
        if (random(2) == 1) persist(at, write.bytes.substr(at - write.offset, count));
        at += count;
    }
}

}  // namespace disk
