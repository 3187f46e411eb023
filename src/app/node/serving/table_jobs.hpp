// SPDX-License-Identifier: Apache-2.0
// Runs the services of the endpoints that read and write spreadsheets, and that make statements.
//
// Such a job takes seconds and hundreds of megabytes, so each has a thread of its own, and their
// number is limited.  A job takes its slot when its header arrives, before the node reads the body.
//
// The service checks rows with the code of `jotchain import`, which sends requests to a node.  They
// are answered inside the process, with the credential of the caller.  Over loopback, its token
// would name another origin.  The slots limit these requests, and rates do not.  Dry runs use the
// thread of the job, so those of other clients do not wait for them.
#pragma once
#include <cstdint>
#include <functional>
#include <future>
#include <list>
#include <mutex>
#include <set>
#include <stop_token>
#include <string>

#include "api/admission/guards.hpp"
#include "api/service_requests.hpp"
#include "base/latest.hpp"
#include "engine/view.hpp"
#include "http/http_client.hpp"
#include "http/http_server.hpp"
#include "ledger/apply.hpp"
#include "log/logger.hpp"
#include "node/serving/shared_responses.hpp"

namespace node {

/// Returns what a client would have received.
http::HttpReply to_client_reply(api::Response response);
/// Sends the request of a job.  Calls `meanwhile` ten times a second, which can throw.
http::Reply wait_for_reply(const http::Handler& dispatch, const api::Request& request,
                           const std::function<void()>& meanwhile);

/// Any thread may call it.
class TableJobs {
  public:
    static constexpr std::size_t kSlots = 3;  // a caller can have one

    /// `dispatch` answers a request without charging its caller.
    TableJobs(const base::Latest<engine::View>& view, const api::Guards& guards,
              http::Handler dispatch, SharedResponses& responses, const logging::Logger& log);

    /// Reserves a slot, which the receiver holds and passes on to its job.  The receiver must not
    /// outlive this object.  Requires: the table of endpoints allows the request.
    http::UploadDecision accept(api::Request request, const api::TableRequest& what,
                                std::uint64_t bytes);
    /// Ends all jobs, and waits for their threads.  No job begins afterwards.
    void stop();

  private:
    class Slot;
    class Job;

    std::optional<api::Response> refuse_action(const api::Caller& caller, const std::string& name);
    /// Returns the refusal if the caller can have no slot now.
    std::optional<api::Response> take_slot(const std::string& caller);
    void start(std::unique_ptr<Job> job);

    const base::Latest<engine::View>& view_;
    const api::Guards& guards_;
    const http::Handler dispatch_;
    SharedResponses& responses_;
    const logging::Logger& log_;
    std::stop_source stop_;
    std::mutex callers_mutex_;  // guards the next two members
    std::set<std::string> callers_;
    ledger::ValidationCache functions_;
    std::mutex threads_mutex_;
    std::list<std::future<void>> threads_;
};

}  // namespace node
