// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <atomic>
#include <cstdint>
#include <stop_token>
#include <string>
#include <vector>

#include "node/auth/logins.hpp"
#include "node/event_queue.hpp"
#include "node/options.hpp"
#include "node/serving/api_worker.hpp"
#include "sign_on/service.hpp"

namespace node {

/// Connects single sign-on with the node, and gives it threads of its own.  Strangers, sessions,
/// signatures and managers each have theirs, so a provider that hangs delays only those who need
/// it.  All requests of one person to the provider use one thread.  Any thread may call it.
class SignOnEndpoints {
  public:
    /// The arguments must outlive this object.  Requires: the options have `sign_on`.
    SignOnEndpoints(const Options& options, EventQueue& queue, Logins& logins,
                    const base::Latest<engine::View>& view, const base::Latest<api::NodeInfo>& info,
                    const logging::Logger& log);
    ~SignOnEndpoints() { stop_.request_stop(); }
    SignOnEndpoints(const SignOnEndpoints&) = delete;
    SignOnEndpoints& operator=(const SignOnEndpoints&) = delete;

    /// Returns at once.  Requires: the table of endpoints allows the request.
    void submit(api::SignOnRequest what, const api::Request& request,
                std::vector<std::string> origins, ApiWorker::Done done);
    sign_on::Service& service() { return service_; }

  private:
    ApiWorker& choose_worker(api::SignOnRequest what, const api::Caller& payer);

    const logging::Logger& log_;
    std::stop_source stop_;
    sign_on::Service service_;
    std::atomic<std::size_t> stranger_turn_ = 0;
    std::array<ApiWorker, 2> strangers_;
    std::array<ApiWorker, 4> sessions_;
    ApiWorker signatures_;
    ApiWorker managers_;
};

}  // namespace node
