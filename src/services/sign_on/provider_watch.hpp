// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <filesystem>
#include <optional>
#include <stop_token>
#include <string>

#include "base/latest.hpp"
#include "oidc/provider.hpp"
#include "os/worker.hpp"
#include "sign_on/node_access.hpp"
#include "sign_on/provider_health.hpp"
#include "sign_on/refusals.hpp"

namespace sign_on {

/// Checks the provider on a thread of its own, and logs its failures.  Any thread may call it.
class ProviderWatch {
  public:
    /// The arguments must outlive this object.
    ProviderWatch(const NodeAccess& node, const oidc::Provider& provider);

    void note_success();
    /// Notes the failure of a request for a person, and returns what that person is told.
    Refusal report(const oidc::Failure& failure);
    /// Waits for nothing.
    [[nodiscard]] std::optional<Refusal> find_problem() const;

  private:
    os::Worker::Pause run_round(const std::stop_token& stop);
    void log_once(const std::string& reason);

    const NodeAccess& node_;
    const oidc::Provider& provider_;
    ProviderHealth health_;
    base::Latest<std::string> logged_;
    // Only the thread uses these three.
    base::Time checked_;
    bool has_failed_ = false;
    std::filesystem::file_time_type secret_written_;
    os::Worker worker_;
};

}  // namespace sign_on
