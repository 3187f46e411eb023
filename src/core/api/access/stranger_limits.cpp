// SPDX-License-Identifier: Apache-2.0
#include "api/access/stranger_limits.hpp"

namespace api {

namespace {

/// Rounds up, because a rate of 0 means no limit.
std::int64_t divide_rate(std::int64_t rate, std::int64_t parts) {
    return (rate + parts - 1) / parts;
}

Response too_many_strangers() {
    auto response = problem(429, "Too Many Requests",
                            "The published views of this node have too many readers. Wait 1 s.");
    response.headers.emplace_back("Retry-After", "1");
    return response;
}

}  // namespace

StrangerLimits::StrangerLimits(std::int64_t rate, int waiting_max)
    : waiting_max_{waiting_max}, addresses_{divide_rate(rate, 10)} {
    if (const auto half = divide_rate(rate, 2); half > 0)
        all_.emplace(half, half * kRateBurstSeconds, 0);
}

/// The address pays first, so that its refused requests take nothing from other strangers.
std::optional<Response> StrangerLimits::charge(const Request& request, std::int64_t now_ms) {
    if (const auto seconds = addresses_.charge(request, kReadCost, now_ms))
        return too_many_requests(*seconds);
    if (all_ && !all_->take(kReadCost, now_ms)) return too_many_strangers();
    return std::nullopt;
}

std::expected<StrangerLimits::Slot, Response> StrangerLimits::take_slot() {
    if (waiting_.use_count() > waiting_max_) return std::unexpected{too_many_strangers()};
    return std::make_shared<const Slot>(waiting_);  // so that its copies count once
}

}  // namespace api
