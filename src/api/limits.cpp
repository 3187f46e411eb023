// SPDX-License-Identifier: Apache-2.0
#include "api/limits.hpp"

#include <algorithm>

namespace api {

namespace {

/// The first four groups of an IPv6 address, or the whole IPv4 address.  If `::` stands for some of
/// the four groups, the key is the text before it.
std::string key_of(const std::string& client) {
    std::size_t end = 0;
    for (int groups = 0; groups < 4; ++groups) {
        end = client.find(':', end);
        if (end == std::string::npos) return client;
        if (client.compare(end, 2, "::") == 0) return client.substr(0, end);
        ++end;
    }
    return client.substr(0, end - 1);
}

}  // namespace

std::optional<std::int64_t> Limits::charge(const Request& request, std::int64_t now_ms) {
    if (per_second_ == 0) return std::nullopt;
    const auto key = key_of(request.client);
    auto at = buckets_.find(key);
    if (at == buckets_.end()) {
        if (buckets_.size() >= kAddressesMax) remove_full_buckets(now_ms);
        const auto burst = std::max(per_second_ * kRateBurstSeconds, kCommandCost);
        at = buckets_.emplace(key, base::Bucket{per_second_, burst, now_ms}).first;
    }
    const auto cost = request.method == "POST" ? kCommandCost : kReadCost;
    if (at->second.take(cost, now_ms)) return std::nullopt;
    return std::max<std::int64_t>((at->second.wait_ms(cost, now_ms) + 999) / 1'000, 1);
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
