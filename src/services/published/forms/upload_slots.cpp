// SPDX-License-Identifier: Apache-2.0
#include "published/forms/upload_slots.hpp"

#include "api/access/address_key.hpp"

namespace published {

std::shared_ptr<void> UploadSlots::take(const std::string& address, std::uint64_t bytes) {
    const auto key = api::address_key(address);
    {
        const std::scoped_lock lock{mutex_};
        if (bytes > kBytesMax - bytes_ ||
            (by_address_.contains(key) && by_address_.at(key) == kSlotsPerAddress))
            return nullptr;
        bytes_ += bytes;
        ++by_address_[key];
    }
    return {this, [all = shared_from_this(), key, bytes](void*) { all->release(key, bytes); }};
}

void UploadSlots::release(const std::string& key, std::uint64_t bytes) {
    const std::scoped_lock lock{mutex_};
    bytes_ -= bytes;
    if (--by_address_.at(key) == 0) by_address_.erase(key);
}

}  // namespace published
