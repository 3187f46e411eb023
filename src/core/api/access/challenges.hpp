// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "base/id.hpp"

namespace api {

/// Issues the challenges that wallets sign to log in, and accepts each of them once.
///
/// Anyone can ask for challenges.  If the node stored them, a stranger could displace those of
/// members.  So a challenge contains its own expiry and an authentication tag, and the node stores
/// it only after a registered wallet has signed it.  Not thread-safe.
class Challenges {
  public:
    static constexpr std::int64_t kSeconds = 120;
    static constexpr std::size_t kRandomBytes = 16;

    /// `secret` must be new at each start, because the used challenges are not saved.
    explicit Challenges(std::string secret) : secret_{std::move(secret)} {}

    /// Requires: `random` has kRandomBytes.
    [[nodiscard]] std::string issue(std::string_view random, base::Time now) const;
    /// Returns whether this object has issued the challenge, and it is neither expired nor used.
    [[nodiscard]] bool is_open(const std::string& nonce, base::Time now) const;
    /// Requires: `is_open`.
    void mark_used(const std::string& nonce, base::Time now);

  private:
    [[nodiscard]] std::string tag_of(std::string_view content) const;

    std::string secret_;
    std::map<std::string, base::Time> used_;  // with a time at which each has expired
};

}  // namespace api
