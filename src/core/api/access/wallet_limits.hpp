// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "api/access/limits.hpp"
#include "base/bucket.hpp"

namespace api {

/// Limits the requests of wallets that have logged in.  A wallet has the same budget as an address,
/// and can spend a quarter of it on one endpoint.  More tokens or more addresses do not increase
/// the budget.  The functions return 429 if it is used up.  Not thread-safe.
class WalletLimits {
  public:
    static constexpr std::int64_t kLoginBurst = 30;  // then one login per second

    /// `per_second` is the number of units that each wallet gets; 0 means no limit.
    explicit WalletLimits(std::int64_t per_second)
        : is_limited_{per_second > 0},
          wallets_{make_buckets(per_second)},
          routes_{make_buckets(per_second / 4)} {}

    /// `route` is the path in the table of endpoints.  Requires: the caller has a wallet.
    std::optional<Response> charge(const Request& request, std::string_view route,
                                   std::int64_t cost, std::int64_t now_ms) {
        if (!is_limited_) return std::nullopt;
        const auto wallet = base::text(*request.caller.wallet);
        auto& of_route = routes_.of(wallet + std::string{route}, now_ms);
        if (auto refusal = take(of_route, cost, now_ms, "requests to this endpoint"))
            return refusal;
        return take(wallets_.of(wallet, now_ms), cost, now_ms, "requests");
    }

    /// A new access token costs a signature and a write to the disk, so this limit always applies.
    std::optional<Response> charge_login(const std::string& payer, std::int64_t now_ms) {
        return take(logins_.of(payer, now_ms), 1, now_ms, "logins");
    }

  private:
    static base::Buckets make_buckets(std::int64_t per_second) {
        const auto rate = std::max<std::int64_t>(per_second, 1);
        return {rate, rate * kRateBurstSeconds};
    }

    static std::optional<Response> take(base::Bucket& bucket, std::int64_t cost,
                                        std::int64_t now_ms, const std::string& what) {
        const auto wait = spend_units(bucket, cost, now_ms);
        if (!wait) return std::nullopt;
        const auto seconds = std::to_string(*wait);
        auto response =
            problem(429, "Too Many Requests",
                    "This wallet has sent too many " + what + ". Wait " + seconds + " s.");
        response.headers.emplace_back("Retry-After", seconds);
        return response;
    }

    bool is_limited_;
    base::Buckets wallets_;
    base::Buckets routes_;
    base::Buckets logins_{1, kLoginBurst};
};

}  // namespace api
