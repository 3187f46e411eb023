// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "api/request.hpp"
#include "base/bucket.hpp"

namespace api {

inline constexpr std::int64_t kRatePerSecond = 200;  // units for each client address
inline constexpr std::int64_t kRateBurstSeconds = 5;
/// A first visit loads about 70 files, and a browser does not ask again for one that was refused.
inline constexpr std::int64_t kPageFilesPerUnit = 10;
inline constexpr std::int64_t kReadCost = 1;
inline constexpr std::int64_t kCommandCost = 4;  // verifies a signature and runs a contract
inline constexpr std::size_t kBatchBytesPerUnit = 65'536;
inline constexpr std::size_t kAddressesMax = 4'096;

/// Returns the units that a request costs.  The size of its body is known before the node reads it.
std::int64_t cost_of(const Request& request, std::size_t body_bytes);

/// Takes the units, or returns the seconds until the budget allows that.  A batch can leave a debt,
/// because the budget of a low rate could never pay for it.
std::optional<std::int64_t> spend_units(base::Bucket& budget, std::int64_t cost,
                                        std::int64_t now_ms);

/// Limits how many requests a client address can send: each address has a token bucket.  Not
/// thread-safe.
class Limits {
  public:
    /// `per_second` is the number of units that each address gets; 0 means no limit.
    explicit Limits(std::int64_t per_second = kRatePerSecond) : per_second_{per_second} {}

    /// Charges the client `cost` units.  If its budget is used up, returns the number of seconds
    /// (at least 1) after which it can try again, otherwise nullopt.  All IPv6 addresses with the
    /// same first 64 bits share a bucket, because one subscriber usually has them all.
    std::optional<std::int64_t> charge(const Request& request, std::int64_t cost,
                                       std::int64_t now_ms);
    [[nodiscard]] std::size_t addresses() const { return buckets_.size(); }

  private:
    void remove_full_buckets(std::int64_t now_ms);

    std::int64_t per_second_;
    std::map<std::string, base::Bucket> buckets_;
};

/// 429 (RFC 6585) with Retry-After.
Response too_many_requests(std::int64_t seconds);

}  // namespace api
