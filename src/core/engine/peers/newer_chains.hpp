// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstdint>
#include <map>

#include "base/id.hpp"
#include "base/waits.hpp"

namespace engine {

/// What members claim about their chains when they connect.  A node that lacks those blocks may not
/// know of a revocation, so in a closed network it holds back pending transactions.
///
/// A claim proves nothing.  So it counts for a few seconds, and once in ten minutes for a wallet.
class NewerChains {
  public:
    static constexpr std::int64_t kWaitSeconds = 5;
    static constexpr std::int64_t kIntervalSeconds = 600;

    void add(const base::WalletId& member, base::Height height, base::Time now) {
        std::erase_if(claims_, [&](const auto& claim) {
            return base::seconds_since(claim.second.time, now) >= kIntervalSeconds;
        });
        claims_.try_emplace(member, Claim{height, now});
    }

    [[nodiscard]] bool has_claim_above(base::Height own, base::Time now) const {
        return std::ranges::any_of(claims_, [&](const auto& claim) {
            const auto age = now.seconds - claim.second.time.seconds;
            return claim.second.height > own && age >= 0 && age <= kWaitSeconds;
        });
    }

  private:
    struct Claim {
        base::Height height;
        base::Time time;
    };

    std::map<base::WalletId, Claim> claims_;
};

}  // namespace engine
