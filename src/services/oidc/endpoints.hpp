// SPDX-License-Identifier: Apache-2.0
// The requests to a provider, and what is remembered between them.
#pragma once
#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <utility>

#include "base/bucket.hpp"
#include "oidc/discovery.hpp"
#include "oidc/signature.hpp"

namespace oidc {

/// Any thread may call it.  It holds no lock during a request, so nobody waits for another's.
class Endpoints {
  public:
    explicit Endpoints(std::shared_ptr<const Settings> settings) : settings_{std::move(settings)} {}

    Result<Metadata> discover(std::int64_t now, const std::stop_token& stop);
    /// Fetches the metadata, even if it is remembered.
    [[nodiscard]] Result<void> check(const std::stop_token& stop) const;
    /// Adds the client's authentication to the form.  Its first member is `grant_type`.
    Result<base::Json> request_tokens(const Metadata& metadata, const Parameters& form,
                                      const std::stop_token& stop);
    /// Fetches the provider's keys again if none of the known ones verifies the signature.
    Result<void> verify(const Metadata& metadata, const Signature& signature, std::int64_t now,
                        const std::stop_token& stop);
    /// Fails with `if_denied` if the provider does not accept its own access token.
    static Result<base::Json> request_userinfo(const Metadata& metadata, const std::string& token,
                                               Failure::Kind if_denied,
                                               const std::stop_token& stop);

  private:
    /// After this time, a key that the provider has withdrawn no longer verifies.
    static constexpr std::int64_t kKeepSeconds = 3'600;
    /// Unknown keys cause three requests at once, and then one in this time.
    static constexpr std::int64_t kRefetchSeconds = 60;

    template <class Value>
    struct Kept {
        Value value = {};
        std::int64_t until = 0;
        [[nodiscard]] bool is_current(std::int64_t now) const {
            return now < until && now >= until - 2 * kKeepSeconds;  // a clock can be set back
        }
    };

    std::shared_ptr<const Settings> settings_;
    std::atomic<bool> prefers_form_ = false;  // the provider has accepted the secret only there
    std::mutex mutex_;                        // for the members below
    Kept<Metadata> metadata_;
    Kept<base::Json> keys_;
    base::Bucket refetches_{1, 3 * kRefetchSeconds, 0};
};

}  // namespace oidc
