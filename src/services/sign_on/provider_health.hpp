// SPDX-License-Identifier: Apache-2.0
// What the status says about the provider.  It follows from the node's regular checks, which need
// nobody to sign in, and from the requests for people, which alone test the client secret.
#pragma once
#include <cstdint>
#include <mutex>
#include <string>

#include "base/id.hpp"
#include "oidc/account.hpp"

namespace sign_on {

/// Any thread may call it.
class ProviderHealth {
  public:
    /// This many failures in a row are an outage, which counts for this long after the last one.
    static constexpr std::int64_t kOutageFailures = 3;
    static constexpr std::int64_t kOutageSeconds = 300;

    /// `failure` is empty if the check has succeeded.
    void note_check(std::string failure);
    /// The provider has vouched for an account.
    void note_success();
    /// Requires: its kind is `unavailable` or `misconfigured`.
    void note_failure(const oidc::Failure& failure, base::Time now);
    void note_new_secret();

    /// Returns an empty text if the provider works.
    [[nodiscard]] std::string find_problem(base::Time now) const;

  private:
    struct Outage {
        std::string reason;
        std::int64_t failures = 0;
        base::Time until;
    };

    mutable std::mutex mutex_;
    std::string failed_check_;
    std::string mistake_;  // that the operator must correct, so time does not end it
    Outage outage_;
};

}  // namespace sign_on
