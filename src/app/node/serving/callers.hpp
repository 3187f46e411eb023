// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "api/access/limits.hpp"
#include "api/access/stranger_limits.hpp"
#include "base/bucket.hpp"
#include "node/auth/logins.hpp"
#include "node/auth/metrics_tokens.hpp"
#include "node/auth/own_origins.hpp"
#include "node/serving/dispatcher.hpp"
#include "service_accounts/service.hpp"

namespace node {

/// Finds out who has sent a request, whatever kind of credential it has, and charges the budget of
/// that caller.  Any thread may call it.
class Callers {
  public:
    /// All arguments must outlive this object.
    Callers(const ApiOptions& options, const base::Latest<engine::View>& view, Logins& logins,
            service_accounts::Service& accounts);

    /// Sets the ports that logins must name.
    void set_ports(int port, int local_port);
    [[nodiscard]] Logins::Call make_login_call(const api::Request& request,
                                               const chain::ValidBlock& tip) const;

    /// Sets the caller.  Returns the refusal if the request has a credential that is not valid.
    std::optional<api::Response> identify(api::Request& request);
    /// Returns false if the access token or the API key has ended since `identify` accepted it.
    bool is_active(const api::Caller& caller);
    /// Returns 429 if the budget is used up.
    std::optional<api::Response> charge(const api::Request& request, std::size_t body_bytes);
    /// The result holds one of the slots for strangers until it is destroyed.
    std::expected<http::Respond, api::Response> take_stranger_slot(const api::Request& request,
                                                                   const http::Respond& respond);
    /// Verifies and charges a metrics token.  Returns nullopt if it may have the metrics.
    std::optional<api::Response> refuse_metrics_token(const api::Request& request,
                                                      std::string_view token);

  private:
    api::StrangerLimits& choose_stranger_limits(const api::Request& request);
    bool charge_scrape(const std::string& token_name);
    [[nodiscard]] std::int64_t steady_ms() const;

    const client::Clock& clock_;
    const base::Latest<engine::View>& view_;
    Logins& logins_;
    service_accounts::Service& accounts_;
    const bool is_closed_;
    const OwnOrigins origins_;
    MetricsTokens metrics_tokens_;
    std::atomic<int> port_ = 0;  // the threads of a server start before it can be asked
    std::atomic<int> local_port_ = 0;
    std::mutex mutex_;  // guards the members below
    api::Limits addresses_;
    api::Limits page_files_;
    api::StrangerLimits strangers_;
    api::StrangerLimits pictures_;
    base::Buckets scrapes_;
};

}  // namespace node
