// SPDX-License-Identifier: Apache-2.0
#include "api/access/limits.hpp"

#include <algorithm>
#include <utility>

#include "api/access/address_key.hpp"

namespace api {

std::int64_t cost_of(const Request& request, std::size_t body_bytes) {
    const auto policy = request.route.policy();
    switch (policy.cost) {
        case Cost::by_method: return request.is_safe() ? kReadCost : kCommandCost;
        case Cost::read: return kReadCost;
        case Cost::by_size: {
            const auto bytes = std::min<std::uint64_t>(body_bytes, policy.body.bytes);
            return kCommandCost + static_cast<std::int64_t>(bytes / kBatchBytesPerUnit);
        }
    }
    std::unreachable();
}

std::optional<std::int64_t> Limits::charge(const Request& request, std::int64_t cost,
                                           std::int64_t now_ms) {
    if (per_second_ == 0) return std::nullopt;
    const auto key = address_key(request.client);
    auto at = buckets_.find(key);
    if (at == buckets_.end()) {
        if (buckets_.size() >= kAddressesMax) remove_full_buckets(now_ms);
        const auto burst = std::max(per_second_ * kRateBurstSeconds, kCommandCost);
        at = buckets_.emplace(key, base::Bucket{per_second_, burst, now_ms}).first;
    }
    return spend_units(at->second, cost, now_ms);
}

std::optional<std::int64_t> spend_units(base::Bucket& budget, std::int64_t cost,
                                        std::int64_t now_ms) {
    if (const auto ms = budget.wait_ms(std::min(cost, kCommandCost), now_ms); ms > 0)
        return (ms + 999) / 1'000;
    budget.overdraw(cost, now_ms);
    return std::nullopt;
}

/// A new bucket is full, so removing a full one changes nothing.  If none is full, an attacker uses
/// thousands of addresses, and limits per address cannot stop that.  Then all buckets are removed,
/// so that the memory stays bounded.
void Limits::remove_full_buckets(std::int64_t now_ms) {
    std::erase_if(buckets_, [now_ms](const auto& entry) { return entry.second.full(now_ms); });
    if (buckets_.size() >= kAddressesMax) buckets_.clear();
}

Response too_many_requests(std::int64_t seconds) {
    auto response =
        problem(429, "Too Many Requests",
                "This address has sent too many requests. Wait " + std::to_string(seconds) + " s.");
    response.headers.emplace_back("Retry-After", std::to_string(seconds));
    return response;
}

}  // namespace api
