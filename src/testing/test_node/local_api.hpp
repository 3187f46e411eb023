// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <string>

#include "api/request.hpp"
#include "base/latest.hpp"
#include "chain/chain.hpp"
#include "inbox/inbox.hpp"
#include "log/logger.hpp"
#include "node/serving/acceptance_file.hpp"
#include "node/serving/dispatcher.hpp"
#include "node/serving/metrics.hpp"
#include "read_model/read_model.hpp"
#include "test_node/lone_host.hpp"

namespace test_node {

/// Logins name this origin.  No machine can have its name (RFC 6761).
inline constexpr const char* kOrigin = "https://node.invalid:8443";

/// Gets each answer of each LocalApi, with the height of the chain before the request.
using AnswerObserver =
    std::function<void(base::Height height, const api::Request&, const api::Response&)>;
/// Requires: no LocalApi exists yet.
void observe_answers(AnswerObserver observer);

/// Takes the place of node::ApiServer: it connects the node's own dispatcher and read model with a
/// LoneHost.  Their threads are real, but a request returns only when it has its response.
class LocalApi {
  public:
    /// `home` is an empty directory.
    LocalApi(const std::string& home, const chain::Chain& first_blocks, jose::Signer& key);
    ~LocalApi();

    /// Advances the clock while the request waits.  A streamed response is returned whole, but a
    /// stream of events ends after its first message, or with `status=true` after all past events.
    api::Response answer(const api::Request& request);
    [[nodiscard]] client::Clock& clock() { return host_; }
    [[nodiscard]] std::shared_ptr<const engine::View> view() const { return view_.get(); }
    [[nodiscard]] inbox::Inbox& entries() { return *entries_; }
    /// Counts the actions that the engine has executed, and those of dry runs.
    [[nodiscard]] std::int64_t count_executions() const {
        return host_.count_contract_calls() + tried_actions_;
    }
    [[nodiscard]] std::int64_t count_private_syncs() const { return host_.count_private_syncs(); }

  private:
    void publish(std::shared_ptr<const engine::View> next);
    api::Response answer_once(api::Request request);
    void run_for_job(const std::future<http::Reply>& reply);
    void dispatch(api::Request request, const http::Respond& respond);

    logging::Logger log_{logging::Logger::Style::silent};
    node::ServiceManager manager_;
    node::Heartbeat heartbeat_{manager_};
    node::Metrics metrics_;
    std::shared_ptr<node::AcceptanceFile> acceptances_;
    base::Latest<engine::View> view_;
    base::Latest<api::NodeInfo> info_;
    std::int64_t tried_actions_ = 0;
    // These three need the first view of the host.
    std::optional<read_model::ReadModel> lists_;
    std::optional<inbox::Inbox> entries_;
    std::optional<node::Dispatcher> dispatcher_;
    LoneHost host_;
};

}  // namespace test_node
