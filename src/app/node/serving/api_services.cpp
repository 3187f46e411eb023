// SPDX-License-Identifier: Apache-2.0
#include "node/serving/api_services.hpp"

#include <system_error>
#include <utility>

#include "api/contracts/parsed_registers.hpp"
#include "api/functions/dry_run.hpp"
#include "api/json_response.hpp"
#include "api/records/old_blocks.hpp"
#include "api/status/attention.hpp"
#include "chain/next_block.hpp"
#include "mail/mail_service.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"
#include "store/small_file.hpp"

namespace node {

ApiServices::ApiServices(const std::string& home, std::int64_t rate, mail::MailService* daily_mail,
                         const client::Clock& clock, const base::Latest<engine::View>& view,
                         const base::Latest<api::NodeInfo>& info, const api::Guards& guards,
                         const logging::Logger& log)
    : path_{home + '/' + api::kJoinRequestsFile},
      mail_{daily_mail},
      clock_{clock},
      view_{view},
      info_{info},
      guards_{guards},
      log_{log},
      join_requests_{load_join_requests(),
                     [this](const std::string& text) { save_join_requests(text); }},
      worker_{rate} {}

std::string ApiServices::load_join_requests() const {
    try {
        return os::read_file(path_, api::JoinRequests::kSavedBytesMax).value_or("");
    } catch (const std::system_error& error) {
        warn("The requests to join are lost", error);
        return {};
    }
}

void ApiServices::save_join_requests(const std::string& text) {
    store::write_small_file(path_, text);
    ++join_revision_;
}

void ApiServices::warn(const std::string& what, const std::exception& error) const {
    log_.write("api", what + ": " + error.what(), base::Json::object(), logging::Level::warning);
}

std::shared_ptr<const api::Response> ApiServices::describe(const api::FunctionRequest& request) {
    const std::scoped_lock lock{catalog_mutex_};
    return catalog_.respond(request, *view_.get()->tip);
}

void ApiServices::submit(api::WorkerRequest what, const api::Request& request,
                         ApiWorker::Done done) {
    auto task = [this, what, request] {
        try {
            return api::answer_if_readable([&] { return answer(what, request); });
        } catch (const std::exception& error) {
            warn("A request to the API has failed", error);
            return api::problem(500, "Internal Server Error",
                                "The log of the node has the reason.");
        }
    };
    worker_.submit(request, std::move(task), std::move(done));
}

api::Response ApiServices::answer(api::WorkerRequest what, const api::Request& request) {
    using enum api::WorkerRequest;
    const auto view = view_.get();
    const auto& tip = *view->tip;
    const auto now = clock_.now();
    if (what != dry_run && what != parse_register)
        join_requests_.remove_finished(view->final->state, now);
    const auto list = [&] { return join_requests_.list(tip.state, now); };
    switch (what) {
        case dry_run:
            return api::answer_dry_run(request, *view, now, os::random_bytes, cache_, guards_);
        case parse_register: return api::answer_posted_contract(request, tip.state);
        case attention:
            return api::answer_attention(request.query, *view, now, list(), cache_, refusals_,
                                         replacements_, contracts_, *info_.get());
        case list_join_requests:
            return api::json_response(base::Json::object({{"join_requests", list()}}));
        case add_join_request:
        case add_organisation_request:
            return join_requests_.add(what, request, chain::next_block_context(tip, now), cache_);
        case find_join_request: return join_requests_.find(request, tip.state, now);
        case decline_join_requests: return join_requests_.decline(request, tip.state);
        case describe_mail:
        case subscribe_mail:
        case confirm_mail:
        case unsubscribe_mail:
            return mail_ != nullptr ? mail_->answer(what, request, now)
                                    : mail::answer_mail_request({what, request, now}, nullptr);
    }
    std::unreachable();
}

}  // namespace node
