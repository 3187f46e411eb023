// SPDX-License-Identifier: Apache-2.0
#include "node/serving/sign_on_endpoints.hpp"

#include <chrono>
#include <future>
#include <memory>
#include <utility>

#include "api/records/old_blocks.hpp"
#include "backup/records.hpp"
#include "node/tick.hpp"

namespace node {

namespace {

/// The loop answers no command while it closes the API, so the wait also ends with a stop.
api::Response submit_and_wait(EventQueue& queue, const std::stop_token& stop, std::string token) {
    const auto promise = std::make_shared<std::promise<engine::Answer>>();
    auto answer = promise->get_future();
    const auto on_answer = [promise](engine::Answer value) {
        promise->set_value(std::move(value));
    };
    if (queue.push(ApiCommand{api::SubmitToken{std::move(token)}, on_answer}))
        while (!stop.stop_requested())
            if (answer.wait_for(std::chrono::milliseconds{100}) == std::future_status::ready)
                return api::to_response(answer.get());
    return api::problem(503, "Service Unavailable", "The node is busy. Try again.");
}

}  // namespace

SignOnEndpoints::SignOnEndpoints(const Options& options, EventQueue& queue, Logins& logins,
                                 const base::Latest<engine::View>& view,
                                 const base::Latest<api::NodeInfo>& info,
                                 const logging::Logger& log)
    : log_{log},
      service_{
          {.settings = options.sign_on,
           .home = options.home,
           .data_keys = options.data_keys,
           .view = view,
           .info = info,
           .log = log,
           .stop = stop_.get_token(),
           .now = wall_clock,
           .has_backup = [&options] { return backup::read_last_backup(options.home).has_value(); },
           .submit = std::bind_front(submit_and_wait, std::ref(queue), stop_.get_token()),
           .issue_token =
               [&logins, &view](const ledger::AccessClaims& claims) {
                   return logins.issue_for_session(claims, view.get()->tip->height());
               },
           .revoke_tokens = std::bind_front(&Logins::revoke, &logins)}},
      strangers_{ApiWorker{options.api_rate}, ApiWorker{options.api_rate}},
      sessions_{ApiWorker{options.api_rate}, ApiWorker{options.api_rate},
                ApiWorker{options.api_rate}, ApiWorker{options.api_rate}},
      signatures_{options.api_rate},
      managers_{options.api_rate} {}

ApiWorker& SignOnEndpoints::choose_worker(api::SignOnRequest what, const api::Caller& payer) {
    using enum api::SignOnRequest;
    switch (what) {
        case begin:
        case finish:
        case renew:
        case confirm:
        case link:
            if (payer.wallet) return sessions_.at(payer.wallet->hash[0] % sessions_.size());
            return strangers_.at(stranger_turn_++ % strangers_.size());
        case end:
        case sign:
        case token:
        case take_over: return signatures_;
        case approve:
        case decline:
        case describe: return managers_;
    }
    std::unreachable();
}

void SignOnEndpoints::submit(api::SignOnRequest what, const api::Request& request,
                             std::vector<std::string> origins, ApiWorker::Done done) {
    // A session counts as its wallet, also while it has no access token.
    api::Request payer;
    payer.client = request.client;
    payer.caller = request.caller;
    if (const auto person = service_.find_person(what, request)) payer.caller.wallet = person;
    auto task = [this, what, request, origins = std::move(origins)] {
        try {
            return api::answer_if_readable([&] { return service_.answer(what, request, origins); });
        } catch (const std::exception& error) {
            log_.write("sign_on",
                       std::string{"A request of single sign-on has failed: "} + error.what(),
                       base::Json::object(), logging::Level::warning);
            return api::problem(500, "Internal Server Error",
                                "The log of the node has the reason.");
        }
    };
    choose_worker(what, payer.caller).submit(payer, std::move(task), std::move(done));
}

}  // namespace node
