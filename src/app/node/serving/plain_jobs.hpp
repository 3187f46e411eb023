// SPDX-License-Identifier: Apache-2.0
// Runs the requests of the plain API (module `plain_api`).
//
// As in TableJobs, each has a thread, and asks the node's own handlers with the credential of its
// caller.  A write mostly waits for blocks, so many can run.  Reads have slots of their own.
#pragma once
#include <cstddef>
#include <expected>
#include <functional>
#include <future>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <stop_token>
#include <string>

#include "api/service_requests.hpp"
#include "base/latest.hpp"
#include "client/clock.hpp"
#include "engine/view.hpp"
#include "http/http_server.hpp"
#include "jose/jws.hpp"
#include "log/logger.hpp"
#include "node/serving/shared_responses.hpp"
#include "os/worker.hpp"
#include "plain_api/attempt_store.hpp"
#include "plain_api/turns.hpp"

namespace node {

/// Any thread may call it.
class PlainJobs {
  public:
    /// Reads and writes each have this many.  Half of the connections remain for other requests.
    static constexpr std::size_t kSlots = api::kHttpConnectionsMax / 4;
    static constexpr std::size_t kSlotsPerCaller = kSlots / 2;

    using OpenSigner = std::function<std::expected<std::shared_ptr<jose::Signer>, api::Response>(
        const api::Caller&)>;

    struct Parts {
        std::string home;
        const client::Clock& clock;
        const base::Latest<engine::View>& view;
        http::Handler dispatch;  // answers a request without charging its caller
        OpenSigner open_signer;
        SharedResponses& responses;
        const logging::Logger& log;
        std::shared_ptr<const jose::DataKeys> data_keys;
    };

    explicit PlainJobs(Parts parts);
    ~PlainJobs();

    void answer(api::PlainRequest what, const api::Request& request, const http::Respond& respond);
    /// Ends all jobs, and waits for their threads.  No job begins afterwards.
    void stop();

  private:
    class Job;
    using Slots = std::multiset<std::optional<base::WalletId>>;

    void run(api::PlainRequest what, const api::Request& request, const http::Respond& respond);
    Slots& slots_of(const api::Request& request);
    os::Worker::Pause remove_expired_attempts();
    void warn(const std::string& text) const;

    const Parts parts_;
    plain_api::Turns turns_;
    plain_api::AttemptStore attempts_;
    std::stop_source stop_;
    std::mutex mutex_;  // guards the next three members
    Slots readers_;
    Slots writers_;
    std::list<std::future<void>> threads_;
    os::Worker expiry_;
};

}  // namespace node
