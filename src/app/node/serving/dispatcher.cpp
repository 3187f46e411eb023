// SPDX-License-Identifier: Apache-2.0
#include "node/serving/dispatcher.hpp"

#include <chrono>
#include <functional>
#include <future>

#include "api/access/access_log.hpp"
#include "api/access/audience_headers.hpp"
#include "api/access/credentials.hpp"
#include "api/access/outsiders.hpp"
#include "api/access/same_origin.hpp"
#include "api/admission/guards.hpp"
#include "api/handler_checks.hpp"
#include "api/problems.hpp"
#include "api/records/entry_search.hpp"
#include "api/records/old_blocks.hpp"
#include "api/respond.hpp"
#include "api/status/backup_status.hpp"
#include "api/status/health.hpp"
#include "attachments/file_api.hpp"
#include "base/overloaded.hpp"
#include "chain/genesis.hpp"
#include "inbox/inbox.hpp"
#include "inbox/inbox_api.hpp"
#include "node/auth/logins.hpp"
#include "node/auth/metrics_tokens.hpp"
#include "node/checking/check_page_service.hpp"
#include "node/peers/torrent_files.hpp"
#include "node/serving/api_services.hpp"
#include "node/serving/backup_downloads.hpp"
#include "node/serving/batches.hpp"
#include "node/serving/callers.hpp"
#include "node/serving/event_streams.hpp"
#include "node/serving/file_reply.hpp"
#include "node/serving/metrics.hpp"
#include "node/serving/page.hpp"
#include "node/serving/plain_jobs.hpp"
#include "node/serving/shared_responses.hpp"
#include "node/serving/sign_on_endpoints.hpp"
#include "node/serving/table_jobs.hpp"
#include "node/serving/tracker_service.hpp"
#include "node/serving/transaction_waits.hpp"
#include "node/serving/tunnel_reply.hpp"
#include "own_views/view_service.hpp"
#include "published/published_service.hpp"
#include "read_log/read_service.hpp"
#include "service_accounts/service.hpp"

namespace node {

namespace {

using OnAnswer = std::function<void(engine::Answer)>;

http::Respond reserve_connection(http::Respond respond) {
    return [send = std::move(respond)](http::Reply reply) {
        reply.mark_signed_in();
        send(std::move(reply));
    };
}

/// A query that still waits when the node stops gets no answer, so the wait has an end.
api::AskReadModel wait_for_answers(read_model::ReadModel* lists) {
    return [lists](const api::Caller& caller, api::Query query) {
        const auto answer = std::make_shared<std::promise<api::Response>>();
        auto future = answer->get_future();
        api::Request request;
        request.caller = caller;
        if (lists != nullptr)
            lists->ask(request, std::move(query), [answer](api::Response response) {
                answer->set_value(std::move(response));
            });
        if (lists == nullptr ||
            future.wait_for(std::chrono::seconds{10}) != std::future_status::ready)
            return api::problem(503, "Service Unavailable");
        return future.get();
    };
}

}  // namespace

struct Dispatcher::Impl {
    ApiOptions options;
    EventQueue& queue;
    const base::Latest<engine::View>& view;
    const base::Latest<api::NodeInfo>& info;
    Metrics& metrics;
    const logging::Logger& log;
    const Heartbeat& heartbeat;
    const bool is_closed = chain::is_closed(*view.get()->genesis);
    Logins logins{options.home, options.api_key, options.rate};
    service_accounts::Service accounts{{.home = options.home,
                                        .data_keys = options.data_keys,
                                        .rate = options.rate,
                                        .now = [this] { return options.clock->now(); },
                                        .view = view,
                                        .log = log}};
    Callers callers{options, view, logins, accounts};
    SharedResponses responses;
    SharedResponses responses_to_strangers;  // who may read slowly, and must leave room for staff
    read_log::ReadService reads{options.home, options.read_log_days,
                                [this] { return options.clock->now(); }, view, log};
    const api::Guards guards{[this] { return info.get(); }, wait_for_answers(options.lists)};
    ApiServices services{options.home, options.rate, options.mail, *options.clock,
                         view,         info,         guards,       log};
    attachments::FileApi files{options.files, is_closed, options.swarm_port};
    TrackerService tracker{files, options.swarm_port};
    // The answer to a submission can arrive after the API has closed.
    std::shared_ptr<TransactionWaits> waits = std::make_shared<TransactionWaits>(
        view, std::bind_front(&attachments::FileApi::is_copying, files));
    EventStreams events{view, info, [this] { return services.join_revision(); }};
    TableJobs tables{view, guards, std::bind_front(&Impl::dispatch_for_job, this), responses, log};
    PlainJobs plain{
        {.home = options.home,
         .clock = *options.clock,
         .view = view,
         .dispatch = std::bind_front(&Impl::dispatch_for_plain_job, this),
         .open_signer = std::bind_front(&service_accounts::Service::open_signer, &accounts),
         .responses = responses,
         .log = log,
         .data_keys = options.data_keys}};
    BackupDownloads backups{options.home, log};
    own_views::ViewService saved_views{options.home, options.lists, view, log};
    published::PublishedService published_views{options.lists, options.entries, options.rate, view,
                                                log};
    const std::unique_ptr<SignOnEndpoints> sign_on =
        options.sign_on == nullptr
            ? nullptr
            : std::make_unique<SignOnEndpoints>(*options.sign_on, queue, logins, view, info, log);
    CheckPageService check_page{options.public_origin,
                                {.directory = options.home + "/site",
                                 .key = options.key,
                                 .dispatch = std::bind_front(&Impl::dispatch_and_wait, this),
                                 .view = view,
                                 .info = info,
                                 .log = log}};

    Impl(ApiOptions o, EventQueue& q, const base::Latest<engine::View>& v,
         const base::Latest<api::NodeInfo>& i, Metrics& m, const logging::Logger& l,
         const Heartbeat& h)
        : options{std::move(o)}, queue{q}, view{v}, info{i}, metrics{m}, log{l}, heartbeat{h} {
        files.set_listener(std::bind_front(&TransactionWaits::update, waits));
    }

    void stop() {
        check_page.stop();
        if (options.entries != nullptr) options.entries->stop();
        waits->stop();
        tables.stop();
        plain.stop();
        accounts.stop();
        backups.stop();
        saved_views.stop();
        published_views.stop();
        if (options.lists != nullptr) options.lists->stop_answering();
        reads.stop();
    }

    void handle(api::Request request, http::Respond respond) {
        if (auto response = admit(request, request.body.size()))
            return respond(std::move(*response));
        if (request.caller.wallet || request.caller.has_api_key)
            respond = reserve_connection(std::move(respond));
        respond = files.with_copies(request, std::move(respond));
        if (request.audience() == api::Audience::strangers) {
            auto with_slot = callers.take_stranger_slot(request, respond);
            if (!with_slot) return respond(std::move(with_slot.error()));
            respond = std::move(*with_slot);
        }
        respond = reads.watch(request, std::move(respond));
        if (auto refusal = open_tickets(request)) return respond(std::move(*refusal));
        dispatch_and_wait(request, respond);
    }

    [[nodiscard]] http::Respond add_audience_headers(const api::Request& request,
                                                     const http::Respond& respond) const {
        if (request.audience() == api::Audience::members) return respond;
        return
            [headers = api::AudienceHeaders{request, options.cors_origins, options.frame_origins},
             respond](http::Reply reply) {
                reply.finish();
                reply.set_own_headers(headers.list_for(*reply));
                respond(std::move(reply));
            };
    }

    /// Waits for a transaction if the request has the parameter `wait`.
    void dispatch_and_wait(const api::Request& request, const http::Respond& respond) {
        const auto wait = api::parse_wait(request);
        if (!wait) return respond(api::bad_request(wait.error()));
        if (!*wait) return dispatch(request, respond);
        const auto [goal, seconds, id] = **wait;
        const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds{seconds};
        TransactionWaits::Waiter waiter{
            id.value_or(base::EntryId{}),     goal, deadline, request.client,
            unless_revoked(request, respond), {}};
        if (id) return wait_for_transaction(request, std::move(waiter));
        dispatch(request, respond, wait_if_accepted(std::move(waiter)));
    }

    /// In a closed network, a wallet that is revoked while it waits gets no answer but 401.
    [[nodiscard]] http::Respond unless_revoked(const api::Request& request,
                                               const http::Respond& respond) const {
        if (!is_closed || !request.caller.wallet) return respond;
        return [&view = view, id = *request.caller.wallet, respond](http::Reply reply) {
            const auto now = view.get();  // null if the API has closed meanwhile
            if (now == nullptr) return respond(busy());
            const auto wallet = ledger::find_wallet(now->tip->state, id);
            if (wallet && !wallet->revoked) return respond(std::move(reply));
            respond(
                api::unauthorized("The access token has ended, because its wallet was revoked."));
        };
    }

    /// In a closed network, a stream of events ends with the token of its listener.
    ListenerGroup::MayListen while_signed_in(const api::Caller& caller) {
        if (!is_closed || caller.has_api_key) return nullptr;
        return [this, caller] { return callers.is_active(caller); };
    }

    /// A transaction that is not in memory may be about to arrive, or be in an old block.  The
    /// search for it can take seconds, so the request waits meanwhile.
    void wait_for_transaction(const api::Request& request, TransactionWaits::Waiter waiter) {
        const auto id = waiter.id;
        const auto respond = waiter.respond;
        waiter.respond_if_unknown = [this, request, respond] {
            if (auto error = api::catch_unreadable([&] { dispatch(request, respond); }))
                respond(std::move(*error));
        };
        const auto ticket = waits->add(std::move(waiter));
        if (!ticket || api::is_in_memory(*view.get(), id)) return;
        dispatch(request, [&view = view, waits = waits, id, ticket, respond](http::Reply found) {
            const bool is_answer = found->status == 200 || found->status == 400;
            if (!is_answer || api::is_in_memory(*view.get(), id)) return;
            respond(std::move(found));
            waits->cancel(*ticket);
        });
    }

    [[nodiscard]] OnAnswer wait_if_accepted(TransactionWaits::Waiter waiter) const {
        auto respond = answer_with(waiter.respond);
        return [waits = waits, waiter = std::move(waiter),
                respond = std::move(respond)](engine::Answer answer) mutable {
            const auto* accepted = std::get_if<engine::Acceptance>(&answer);
            if (accepted == nullptr) return respond(std::move(answer));
            waiter.id = accepted->id;
            waiter.respond_if_unknown = std::bind_front(respond, answer);
            waits->add(std::move(waiter));
        };
    }

    /// Checks the header as `handle` does, so only a member or an open form can make the node keep
    /// a body that is larger than a batch.
    http::UploadDecision accept_upload(api::Request request, std::uint64_t bytes) {
        if (request.route.policy().body.bytes <= api::kHttpBodyBytesMax)
            return std::unexpected{api::problem(413, "Payload Too Large",
                                                "The body of this request has at most 128 KiB.")};
        http::UploadDecision decision;
        if (auto error =
                api::catch_unreadable([&] { decision = find_receiver(std::move(request), bytes); }))
            return std::unexpected{std::move(*error)};
        return decision;
    }

    http::UploadDecision find_receiver(api::Request request, std::uint64_t bytes) {
        if (auto refusal = admit(request, bytes)) return std::unexpected{std::move(*refusal)};
        const auto policy = request.route.policy();
        // The handler of a batch needs the body.  The others only name their service.
        auto outcome = policy.subject == api::Subject::batch
                           ? api::Outcome{api::SubmitBatch{}}
                           : api::respond(request, *view.get(), *present_info());
        if (auto* refusal = std::get_if<api::Response>(&outcome))
            return std::unexpected{std::move(*refusal)};
        if (std::holds_alternative<api::PublishedRequest>(outcome))
            return accept_form(std::move(request), bytes);
        if (bytes > policy.body.bytes)
            return std::unexpected{
                api::problem(413, "Payload Too Large", std::string{policy.body.refusal})};
        if (const auto* what = std::get_if<api::TableRequest>(&outcome))
            return tables.accept(request, *what, bytes);
        if (std::holds_alternative<api::AttachmentRequest>(outcome))
            return files.accept(request, bytes);
        return http::Upload{[this, request = std::move(request)](
                                std::string body, const http::Respond& respond) mutable {
            request.body = std::move(body);
            auto error = api::catch_unreadable([&] {
                if (auto refusal = open_tickets(request)) return respond(std::move(*refusal));
                dispatch(request, respond);
            });
            if (error) respond(std::move(*error));
        }};
    }

    /// The body arrives in parts, so that a slow phone has time for its files.
    http::UploadDecision accept_form(api::Request request, std::uint64_t bytes) {
        auto slot = published_views.admit_upload(request, bytes);
        if (!slot) return std::unexpected{std::move(slot.error())};
        const auto whole = std::make_shared<api::Request>(std::move(request));
        whole->body.reserve(bytes);
        const auto append = [whole](std::string_view part) { whole->body += part; };
        return http::Upload{
            [this, whole, append, held = std::move(*slot)](const std::string& rest,
                                                           const http::Respond& respond) {
                append(rest);
                const auto release = [held, respond](http::Reply reply) {
                    respond(std::move(reply));
                };
                if (auto error = api::catch_unreadable([&] { dispatch(*whole, release); }))
                    respond(std::move(*error));
            },
            append};
    }

    std::optional<api::Response> open_tickets(api::Request& request) const {
        return sign_on ? sign_on->service().open_tickets(request) : std::nullopt;
    }

    api::Response ask_logins(api::LoginRequest what, const api::Request& request,
                             const chain::ValidBlock& tip) {
        const bool is_logout = what == api::LoginRequest::log_out;
        auto call = callers.make_login_call(request, tip);
        if (sign_on && request.caller.has_api_key &&
            (is_logout || what == api::LoginRequest::sessions))
            call.sign_on_sessions = sign_on->service().list_sessions();
        auto response = logins.respond(what, call);
        log_access(request, response);
        if (sign_on && is_logout && response.status == 200)
            sign_on->service().follow_logout(request);
        return response;
    }

    void ask_sign_on(api::SignOnRequest what, const api::Request& request,
                     const http::Respond& respond) {
        if (sign_on == nullptr)
            return respond(
                api::problem(api::kSignOnOff,
                             "Sign in with a wallet, or ask at the node of your organisation."));
        sign_on->submit(what, request,
                        callers.make_login_call(request, *view.get()->tip).context.origins,
                        respond);
    }

    /// Finds and charges the caller.  Returns the response if the request goes no further.
    std::optional<api::Response> admit(api::Request& request, std::size_t body_bytes) {
        // Before the rate limit, so that a page of another site cannot use up the user's budget.
        if (auto refusal = api::refuse_foreign_page(request, options.names, options.origins,
                                                    options.cors_origins))
            return refusal;
        // A published view is the same for all, whatever credential a client sends.
        if (request.audience() == api::Audience::strangers) request.authorization.clear();
        if (const auto bearer = api::find_bearer(request);
            bearer && MetricsTokens::has_prefix(*bearer)) {
            if (auto refusal = callers.refuse_metrics_token(request, *bearer)) return refusal;
            return metrics.scrape(*view.get(), *info.get(), heartbeat);
        }
        const auto policy = request.route.policy();
        if (options.only_status && !policy.works_during_rebuild) return rebuilding();
        // These answers cost no more than a refusal.  Strangers who share the address of the
        // checker must not be able to make a check fail.
        if (policy.is_health_check)
            return std::get<api::Response>(api::respond(request, *view.get(), *present_info()));
        if (options.only_status && is_closed) {
            request.caller.has_api_key =
                api::is_same_secret(api::find_bearer(request).value_or(""), options.api_key);
            if (!request.caller.has_api_key && api::find_bearer(request)) return rebuilding();
        }
        auto invalid_credential = options.only_status ? std::nullopt : callers.identify(request);
        if (auto refusal = callers.charge(request, body_bytes)) return refusal;
        return invalid_credential ? invalid_credential : api::refuse_outsider(request, *view.get());
    }

    /// The token is checked again, because it may have been revoked since the job began.
    void dispatch_for_job(api::Request request, const http::Respond& respond) {
        if (auto refusal = callers.identify(request)) return respond(std::move(*refusal));
        const auto watched = reads.watch(request, respond);
        dispatch_and_wait(request, watched);
    }

    /// The job keeps the notes for the log of reads, because it decides what its caller gets.
    void dispatch_for_plain_job(api::Request request, const http::Respond& respond) {
        auto notes = request.caller.reads;
        if (auto refusal = callers.identify(request)) return respond(std::move(*refusal));
        request.caller.reads = std::move(notes);
        request.caller.follows_removals = true;
        dispatch_and_wait(request, respond);
    }

    /// If the request is a command, `on_answer` can take over the answer of the engine.
    void dispatch(const api::Request& request, const http::Respond& respond,
                  OnAnswer on_answer = {}) {
        const auto now = view.get();
        const std::string target = request.path + '?' + request.query;
        const bool shared = api::depends_only_on_state(request);
        if (shared)
            if (auto same = responses.find(now->tip, target)) return respond(std::move(same));
        auto outcome = api::respond(request, *now, *present_info());
        std::visit(
            base::Overloaded{
                [&](api::Response& response) {
                    log_access(request, response);
                    auto sent = shared ? responses.add(now->tip, target, std::move(response))
                                       : responses.admit(std::move(response));
                    respond(if_admitted(std::move(sent)));
                },
                [&](api::Command& command) {
                    if (!on_answer) on_answer = answer_with(respond);
                    if (auto* token = std::get_if<api::SubmitToken>(&command))
                        return submit_alone(std::move(*token), on_answer, respond);
                    if (!queue.push(ApiCommand{std::move(command), std::move(on_answer)}))
                        respond(busy());
                },
                [&](api::SubmitBatch& batch) { submit_together(std::move(batch), respond); },
                [&](api::Query& query) { ask_read_model(request, std::move(query), respond); },
                [&](api::OwnViewRequest what) {
                    ask_read_model(request, saved_views.make_query(what, request), respond);
                },
                [&](api::InboxRequest what) {
                    ask_read_model(request, inbox::make_query(*options.entries, what, request),
                                   respond);
                },
                [&](api::AccountRequest what) { accounts.answer(what, request, respond); },
                [&](api::PlainRequest what) { plain.answer(what, request, respond); },
                [&](api::PublishedRequest what) { ask_published(what, request, respond); },
                [&](api::CheckRequest what) { ask_check_page(what, request, respond); },
                [&](api::ReadLogRequest) { reads.answer(request, respond); },
                [&](api::LoginRequest what) { respond(ask_logins(what, request, *now->tip)); },
                [&](api::SignOnRequest what) { ask_sign_on(what, request, respond); },
                [&](api::FunctionRequest& what) { respond(services.describe(what)); },
                [&](api::WorkerRequest what) { ask_worker(what, request, respond); },
                [&](api::TableRequest& what) {
                    auto upload = tables.accept(request, what, request.body.size());
                    if (!upload) return respond(std::move(upload.error()));
                    upload->receive(request.body, respond);
                },
                [&](api::AttachmentRequest& what) { files.answer(what, request, respond); },
                [&](api::BackupRequest what) {
                    const auto& state = now->tip->state;
                    backups.answer(what, request.body,
                                   api::describe_client(request, request.caller.wallet, state),
                                   respond);
                },
                [&](api::SeededFile& file) {
                    respond(
                        reply_with_file(seeded_file_path(options.home, file.name), request.range));
                },
                [&](api::EventRequest& what) {
                    respond(events.open(request, std::move(what), while_signed_in(request.caller)));
                },
                [&](api::PageFile& file) { respond(page(file.name, request.if_none_match)); },
                [&](api::MetricsRequest) { respond(metrics.scrape(*now, *info.get(), heartbeat)); },
                [&](api::TunnelRequest& what) {
                    respond(open_tunnel(options.bridge, request, std::move(what)));
                },
                [&](api::TrackerRequest) { respond(tracker.announce(request, *info.get())); }},
            outcome);
    }

    /// Each transaction of a client passes the inbox, because it may accept an entry.
    void submit_alone(api::SubmitToken token, const OnAnswer& on_answer,
                      const http::Respond& respond) {
        const auto send = [this, on_answer, respond](api::SubmitBatch claimed,
                                                     const inbox::Inbox::Release& release) {
            if (claimed.refusal) return respond(std::move(*claimed.refusal));
            const auto finish = [release, on_answer](engine::Answer answer) {
                if (!std::holds_alternative<engine::Acceptance>(answer)) release(0);
                on_answer(std::move(answer));
            };
            if (queue.push(ApiCommand{std::move(claimed.tokens.front()), finish})) return;
            release(0);
            respond(busy());
        };
        guards.prepare(token, *view.get());
        api::SubmitBatch batch;
        batch.tokens.push_back(std::move(token));
        options.entries->claim(std::move(batch), send);
    }

    void submit_together(api::SubmitBatch batch, const http::Respond& respond) {
        for (auto& token : batch.tokens) guards.prepare(token, *view.get());
        options.entries->claim(
            std::move(batch), [this, respond](api::SubmitBatch claimed, auto release) {
                submit_batch(std::move(claimed), queue, respond, has_backups(), std::move(release));
            });
    }

    /// A loop that hangs cannot publish this fact itself.
    [[nodiscard]] std::shared_ptr<const api::NodeInfo> present_info() const {
        const auto seconds = heartbeat.silence().count();
        if (seconds < api::kLoopStepSecondsMax) return info.get();
        auto stalled = std::make_shared<api::NodeInfo>(*info.get());
        stalled->stalled_seconds = seconds;
        return stalled;
    }

    void log_access(const api::Request& request, const api::Response& response) const {
        if (const auto line = api::describe_access(request, response, view.get()->tip->state))
            log.write("access", *line);
    }

    SharedResponses& room_for(const api::Request& request) {
        return request.audience() == api::Audience::strangers ? responses_to_strangers : responses;
    }

    void ask_published(api::PublishedRequest what, const api::Request& request,
                       const http::Respond& respond) {
        published_views.answer(
            what, request,
            [&room = room_for(request), respond](api::Response response) {
                respond(if_admitted(room.admit(std::move(response))));
            },
            [this, respond](const api::Picture& picture) {
                respond(files.answer_picture(picture));
            });
    }

    void ask_check_page(api::CheckRequest what, const api::Request& request,
                        const http::Respond& respond) {
        auto answer = check_page.answer(what, request);
        if (auto* query = std::get_if<api::Query>(&answer))
            return ask_read_model(request, std::move(*query), respond);
        respond(if_admitted(room_for(request).admit(std::move(std::get<api::Response>(answer)))));
    }

    void ask_read_model(const api::Request& request, api::Query query,
                        const http::Respond& respond) {
        const auto finish = [this, request, respond](api::Response response) {
            // Private values are not sent without their line in the log.
            if (auto error = api::catch_unreadable([&] { log_access(request, response); }))
                response = std::move(*error);
            respond(if_admitted(responses.admit(std::move(response))));
        };
        if (options.lists == nullptr && query.slow_answer)
            return finish(query.slow_answer(*view.get()));
        if (options.lists == nullptr)
            return finish(query.without_read_model.value_or(
                api::problem(501, "Not Implemented",
                             "This node has no lists and histories, because it runs with "
                             "--read-model off. Ask another node.")));
        options.lists->ask(request, std::move(query), finish);
    }

    [[nodiscard]] bool has_backups() const {
        return api::has_working_backups(*info.get(), options.clock->now());
    }

    /// The response may explain why a contract failed.  For this, the source of the contract is
    /// compiled, which would take too long for the thread of the engine.
    [[nodiscard]] OnAnswer answer_with(const http::Respond& respond) const {
        return [respond, is_covered = has_backups()](engine::Answer answer) {
            respond(http::Reply{
                std::function<api::Response()>{[answer = std::move(answer), is_covered] {
                    return api::answer_if_readable(
                        [&] { return api::to_response(answer, is_covered); });
                }}});
        };
    }

    void ask_worker(api::WorkerRequest what, const api::Request& request,
                    const http::Respond& respond) {
        std::optional<api::Response> for_outsider;
        const bool asks_to_join = what == api::WorkerRequest::add_join_request ||
                                  what == api::WorkerRequest::add_organisation_request;
        if (asks_to_join && api::is_outsider(request, *view.get())) {
            for_outsider =
                api::answer_outsider_join(what, request, *view.get(), options.clock->now());
            if (for_outsider->status != 202) return respond(std::move(*for_outsider));
        }
        services.submit(what, request, [this, respond, for_outsider](api::Response response) {
            // Only a full list and a failure of the node are no verdict on the token.
            if (for_outsider && (response.status == 202 || response.body.contains(R"("rule":)")))
                response = *for_outsider;
            respond(if_admitted(responses.admit(std::move(response))));
        });
    }

    static api::Response rebuilding() {
        auto response = api::problem(
            503, "Service Unavailable",
            "The node rebuilds its state from its blocks. `jotchain status` shows the progress.");
        response.headers.emplace_back("Retry-After", "2");
        return response;
    }

    static api::Response busy() {
        return api::problem(503, "Service Unavailable", "The node is busy. Try again.");
    }

    /// `admitted` is the result of SharedResponses.
    static http::Reply if_admitted(std::shared_ptr<const api::Response> admitted) {
        if (admitted) return admitted;
        auto response = api::problem(503, "Service Unavailable",
                                     "Other clients are still reading large responses. Try again.");
        response.headers.emplace_back("Retry-After", "5");
        return response;
    }
};

Dispatcher::Dispatcher(ApiOptions options, EventQueue& queue,
                       const base::Latest<engine::View>& view,
                       const base::Latest<api::NodeInfo>& info, Metrics& metrics,
                       const logging::Logger& log, const Heartbeat& heartbeat)
    : impl_{
          std::make_unique<Impl>(std::move(options), queue, view, info, metrics, log, heartbeat)} {}
Dispatcher::~Dispatcher() = default;

void Dispatcher::handle(const api::Request& request, const http::Respond& respond) {
    const auto send = impl_->add_audience_headers(request, respond);
    if (auto error = api::catch_unreadable([&] { impl_->handle(request, send); }))
        send(std::move(*error));
}

http::UploadDecision Dispatcher::accept_upload(const api::Request& request, std::uint64_t bytes) {
    auto decision = impl_->accept_upload(request, bytes);
    if (decision) return decision;
    auto& refusal = decision.error();
    for (auto& header :
         api::AudienceHeaders{request, impl_->options.cors_origins, impl_->options.frame_origins}
             .list_for(refusal))
        refusal.headers.push_back(std::move(header));
    return decision;
}

void Dispatcher::set_ports(int port, int local_port) { impl_->callers.set_ports(port, local_port); }

void Dispatcher::begin_own_work() { impl_->check_page.start(); }
void Dispatcher::stop() { impl_->stop(); }
void Dispatcher::update_waits() { impl_->waits->update(); }
void Dispatcher::add_join_request(std::string token, const std::string& address) {
    auto host = address.substr(0, address.rfind(':'));
    if (host.starts_with('[')) host = host.substr(1, host.size() - 2);
    const api::Request request{"POST",           "/v1/join-requests", "",
                               std::move(token), std::move(host),     ""};
    impl_->services.submit(api::WorkerRequest::add_join_request, request,
                           [](const api::Response&) {});
}

void Dispatcher::describe(api::NodeInfo& info) const {
    info.read_log = impl_->reads.info();
    info.service_accounts = impl_->accounts.list_wallets();
    info.has_unconfirmed_keys = impl_->accounts.has_unconfirmed_keys();
    info.unavailable_views = impl_->published_views.list_unavailable();
    info.is_check_page_failing = impl_->check_page.has_problem();
    if (impl_->sign_on)
        info.sign_on = std::make_shared<api::SignOnInfo>(impl_->sign_on->service().info());
}

}  // namespace node
