// SPDX-License-Identifier: Apache-2.0
#include "ledger/private_values/key_directory.hpp"

#include <algorithm>
#include <numeric>

namespace ledger {

namespace {

constexpr std::uint64_t kKeysPerBucket = 6;

/// The high bits of a prefix choose its bucket, so the filter uses the low ones.
std::uint64_t filter_bits_of(std::uint64_t prefix) {
    std::uint64_t bits = 0;
    for (int i = 0; i < 4; ++i, prefix /= 64) bits |= std::uint64_t{1} << (prefix % 64);
    return bits;
}

}  // namespace

KeyDirectory::KeyDirectory(std::uint64_t count,
                           const std::function<std::uint64_t(std::uint64_t)>& prefix_at)
    : filters_((count / kKeysPerBucket) + 2),  // The width of a single bucket would overflow.
      begins_(filters_.size() + 1),
      bucket_width_{(UINT64_MAX / filters_.size()) + 1} {
    for (std::uint64_t position = 0; position < count; ++position) {
        const auto prefix = prefix_at(position);
        const auto bucket = prefix / bucket_width_;
        filters_[bucket] |= filter_bits_of(prefix);
        ++begins_[bucket + 1];
    }
    std::partial_sum(begins_.begin(), begins_.end(), begins_.begin());
}

bool KeyDirectory::may_have(std::uint64_t prefix) const {
    const auto bits = filter_bits_of(prefix);
    return (filters_[prefix / bucket_width_] & bits) == bits;
}

KeyRange KeyDirectory::find_range(std::uint64_t prefix) const {
    const auto bucket = prefix / bucket_width_;
    const auto lowest = bucket * bucket_width_;
    return {begins_[bucket], begins_[bucket + 1], lowest,
            lowest + std::min(bucket_width_, UINT64_MAX - lowest)};
}

}  // namespace ledger
