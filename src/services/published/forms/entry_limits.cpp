// SPDX-License-Identifier: Apache-2.0
#include "published/forms/entry_limits.hpp"

#include <algorithm>

#include "api/access/address_key.hpp"
#include "api/access/limits.hpp"

namespace published {

namespace {

/// A bucket fills by the second, so an entry costs as many units as an hour has seconds.
constexpr std::int64_t kEntryCost = 3'600;
constexpr std::int64_t kHourlyEntriesMax = 250'000;  // that a bucket can hold
constexpr std::int64_t kDailyFileBytes = 100'000'000;
constexpr std::int64_t kFileBytesPerSecond = kDailyFileBytes / 86'400;

}  // namespace

EntryLimits::EntryLimits(std::int64_t rate)
    : per_hour_{std::min((rate + 3) / 4, kHourlyEntriesMax)} {}

bool EntryLimits::take(const std::string& address, std::int64_t now_ms) {
    if (per_hour_ == 0) return true;
    const std::scoped_lock lock{mutex_};
    // Against a sender with that many addresses, only the size of the inbox is a limit.
    if (buckets_.size() > api::kAddressesMax) buckets_.clear();
    const auto place =
        buckets_.try_emplace(api::address_key(address), per_hour_, per_hour_ * kEntryCost, now_ms);
    return place.first->second.take(kEntryCost, now_ms);
}

bool EntryLimits::take_files(const std::string& address, std::int64_t weight, std::int64_t now_ms) {
    if (per_hour_ == 0 || weight == 0) return true;
    const std::scoped_lock lock{mutex_};
    if (file_buckets_.size() > api::kAddressesMax) file_buckets_.clear();
    const auto place = file_buckets_.try_emplace(api::address_key(address), kFileBytesPerSecond,
                                                 kDailyFileBytes, now_ms);
    return place.first->second.take(weight, now_ms);
}

}  // namespace published
