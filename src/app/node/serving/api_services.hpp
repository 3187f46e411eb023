// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <mutex>

#include "api/access/join_requests.hpp"
#include "api/admission/guards.hpp"
#include "api/contracts/contract_reviews.hpp"
#include "api/functions/function_catalog.hpp"
#include "api/records/refusal_search.hpp"
#include "api/status/key_replacements.hpp"
#include "api/status/node_info.hpp"
#include "base/latest.hpp"
#include "client/clock.hpp"
#include "engine/view.hpp"
#include "log/logger.hpp"
#include "node/serving/api_worker.hpp"

namespace mail {
class MailService;
}

namespace node {

/// Answers the requests of api/service_requests.hpp, and keeps the file `join_requests.txt`.  Any
/// thread may call it.
class ApiServices {
  public:
    /// See ApiWorker for `rate`.  `daily_mail` may be null.
    ApiServices(const std::string& home, std::int64_t rate, mail::MailService* daily_mail,
                const client::Clock& clock, const base::Latest<engine::View>& view,
                const base::Latest<api::NodeInfo>& info, const api::Guards& guards,
                const logging::Logger& log);

    std::shared_ptr<const api::Response> describe(const api::FunctionRequest& request);
    /// Returns at once.  Requires: the table of endpoints allows the request.
    void submit(api::WorkerRequest what, const api::Request& request, ApiWorker::Done done);
    /// A number that changes with the requests to join.
    [[nodiscard]] std::uint64_t join_revision() const { return join_revision_; }

  private:
    [[nodiscard]] std::string load_join_requests() const;
    void save_join_requests(const std::string& text);
    void warn(const std::string& what, const std::exception& error) const;
    api::Response answer(api::WorkerRequest what, const api::Request& request);

    const std::string path_;
    mail::MailService* const mail_;
    const client::Clock& clock_;
    const base::Latest<engine::View>& view_;
    const base::Latest<api::NodeInfo>& info_;
    const api::Guards& guards_;
    const logging::Logger& log_;
    std::atomic<std::uint64_t> join_revision_ = 0;
    std::mutex catalog_mutex_;
    api::FunctionCatalog catalog_;
    // Only the thread of the worker uses the next five members.
    ledger::ValidationCache cache_;
    api::RefusalSearch refusals_;
    api::KeyReplacements replacements_;
    api::ContractReviews contracts_;
    api::JoinRequests join_requests_;
    ApiWorker worker_;
};

}  // namespace node
