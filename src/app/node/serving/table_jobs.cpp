// SPDX-License-Identifier: Apache-2.0
#include "node/serving/table_jobs.hpp"

#include <pthread.h>

#include <charconv>
#include <utility>

#include "api/access/credentials.hpp"
#include "api/functions/dry_run.hpp"
#include "api/records/old_blocks.hpp"
#include "api/respond.hpp"
#include "client/node.hpp"
#include "contract/contract.hpp"
#include "design/service.hpp"
#include "ledger/functions.hpp"
#include "node/serving/line_stream.hpp"
#include "node/tick.hpp"
#include "os/random.hpp"
#include "plain_api/refusal.hpp"
#include "statement_files/service.hpp"
#include "tables/exports/export_service.hpp"
#include "tables/table_call.hpp"
#include "tables/table_service.hpp"

namespace node {

using plain_api::ask_to_repeat;

namespace {

/// All callers without a login share one slot, which is not among those of the members.
constexpr const char* kSlotOfStrangers = "strangers";

bool has_login(const api::Caller& caller) { return caller.wallet || caller.has_api_key; }

}  // namespace

http::HttpReply to_client_reply(api::Response response) {
    http::HttpReply reply{response.status, std::move(response.type), std::move(response.body)};
    for (const auto& [name, value] : response.headers)
        if (name == "Retry-After")
            std::from_chars(value.data(), value.data() + value.size(), reply.retry_after_seconds);
    return reply;
}

http::Reply wait_for_reply(const http::Handler& dispatch, const api::Request& request,
                           const std::function<void()>& meanwhile) {
    const auto promise = std::make_shared<std::promise<http::Reply>>();
    auto future = promise->get_future();
    // As for any http::Respond, only the first call counts.
    dispatch(request, [promise, once = std::make_shared<std::once_flag>()](http::Reply reply) {
        std::call_once(*once, [&] { promise->set_value(std::move(reply)); });
    });
    while (future.wait_for(std::chrono::milliseconds{100}) != std::future_status::ready)
        meanwhile();
    auto reply = future.get();
    reply.finish();
    return reply;
}

/// Frees the slot of a caller when it is destroyed.
class TableJobs::Slot {
  public:
    Slot(TableJobs& jobs, std::string caller) : jobs_{jobs}, caller_{std::move(caller)} {}
    Slot(const Slot&) = delete;
    Slot& operator=(const Slot&) = delete;
    ~Slot() {
        const std::scoped_lock lock{jobs_.callers_mutex_};
        jobs_.callers_.erase(caller_);
    }

  private:
    TableJobs& jobs_;
    std::string caller_;
};

/// Runs a task, and is its transport: the requests of the task have the rights of the caller.
class TableJobs::Job final : public client::Transport {
  public:
    Job(TableJobs& jobs, std::shared_ptr<Slot> slot, api::Request request,
        const api::TableRequest& what, std::string wallet, std::string body, http::Respond respond)
        : jobs_{jobs},
          kind_{what.kind},
          request_{std::move(request)},
          call_{client::Node{"this node", std::nullopt, *this},
                what.action,
                std::move(wallet),
                std::move(body),
                {},
                has_login(request_.caller)},
          stream_{std::move(respond), jobs.stop_.get_token()},
          slot_{std::move(slot)} {
        request_.task_way = request_.route.policy().read_way;
    }

    void run() {
        pthread_setname_np(pthread_self(), "table");
        try {
            const auto response = jobs_.responses_.admit(serve());
            slot_.reset();  // a client that has the whole response can begin its next job
            stream_.finish(response ? http::Reply{response}
                                    : ask_to_repeat(503, "Other clients are still reading."));
        } catch (const http::ConnectionError&) {
            // The response lacks its last line, so a client that is still there notices.
        }
    }

  private:
    api::Response call_service() {
        using Kind = api::TableRequest::Kind;
        switch (kind_) {
            case Kind::check_import:
            case Kind::workbook: return tables::serve_table(call_);
            case Kind::spreadsheet: return tables::serve_export(call_);
            case Kind::statement: return statement_files::serve_statement(call_);
            case Kind::proposal: return design::serve_proposal(call_);
            case Kind::compile: return design::serve_compiler(call_);
            case Kind::cells: return design::serve_cells(call_);
            case Kind::values: return design::serve_values(call_);
        }
        std::unreachable();
    }

    api::Response serve() {
        call_.stream = std::bind_front(&LineStream::write, &stream_);
        try {
            return tables::report_refusals([this] { return call_service(); });
        } catch (const http::ConnectionError&) {
            if (!is_signed_out_) throw;
            return api::unauthorized("The access token has ended during the check. Log in again.");
        } catch (const std::exception&) {
            // The text of the exception could quote the file.
            jobs_.log_.write("api", "A request with a spreadsheet has failed.",
                             base::Json::object(), logging::Level::warning);
            return api::problem(500, "Internal Server Error",
                                "The node has failed on this file, and may lack memory. Split it.");
        }
    }

    void begin_request(std::string_view method, std::string_view target,
                       const http::HttpBody& body) {
        stream_.keep_alive();
        request_.set_target(method, target);
        request_.content_type = body.type;
        request_.body = body.bytes;
        request_.file_key.clear();
    }

    [[nodiscard]] bool has_caller() const override { return true; }

    http::HttpReply stream(const std::string& /*address*/, const std::string& target,
                           const http::StreamedRequest& download) override {
        constexpr std::uint64_t kDownloadPieceBytes = 256 << 10;
        begin_request("GET", target, {});
        for (const auto& [name, value] : download.headers)
            if (name == "File-Key") request_.file_key = value;
        const auto reply = dispatch();
        if (reply->status != 200) return to_client_reply(*reply);
        if (!reply->body.empty()) download.write_response(reply->body);
        for (auto left = reply.streamed().bytes; left > 0; stream_.keep_alive()) {
            std::string piece(std::min(left, kDownloadPieceBytes), '\0');
            reply.streamed().read_next(piece);
            download.write_response(piece);
            left -= piece.size();
        }
        return {200, {}, {}};
    }

    http::HttpReply send(std::string_view method, const std::string& /*address*/,
                         const std::string& target, const http::HttpBody& body) override {
        begin_request(method, target, body);
        return to_client_reply(api::answer_if_readable([this] {
            return request_.route.policy().subject == api::Subject::dry_run ? dry_run()
                                                                            : *dispatch();
        }));
    }

    api::Response dry_run() {
        const auto now = wall_clock();
        return api::answer_dry_run(request_, *jobs_.view_.get(), now, os::random_bytes, cache_,
                                   jobs_.guards_);
    }

    http::Reply dispatch() {
        auto reply = wait_for_reply(jobs_.dispatch_, request_, [this] { stream_.keep_alive(); });
        // The service would take a refusal for a missing role, and go on without private values.
        is_signed_out_ = call_.has_login && reply->status == 401;
        if (is_signed_out_) throw http::ConnectionError{"Signed out."};
        return reply;
    }

    TableJobs& jobs_;
    api::TableRequest::Kind kind_;
    api::Request request_;  // has the caller
    tables::TableCall call_;
    LineStream stream_;
    std::shared_ptr<Slot> slot_;
    ledger::ValidationCache cache_;
    bool is_signed_out_ = false;
};

TableJobs::TableJobs(const base::Latest<engine::View>& view, const api::Guards& guards,
                     http::Handler dispatch, SharedResponses& responses, const logging::Logger& log)
    : view_{view},
      guards_{guards},
      dispatch_{std::move(dispatch)},
      responses_{responses},
      log_{log} {}

http::UploadDecision TableJobs::accept(api::Request request, const api::TableRequest& what,
                                       std::uint64_t bytes) {
    if (what.action)
        if (auto refusal = refuse_action(request.caller, *what.action))
            return std::unexpected{std::move(*refusal)};
    if (!has_login(request.caller) && bytes > api::kHttpBodyBytesMax)
        return std::unexpected{api::problem(413, "Payload Too Large",
                                            "Without a login, a request has at most 128 KiB.")};
    const auto wallet = request.caller.wallet ? base::text(*request.caller.wallet) : "";
    const auto caller = has_login(request.caller) ? wallet : kSlotOfStrangers;
    if (auto refusal = take_slot(caller)) return std::unexpected{std::move(*refusal)};
    request.body.clear();
    auto receive = [this, slot = std::make_shared<Slot>(*this, caller),
                    request = std::move(request), what,
                    wallet](std::string body, http::Respond respond) mutable {
        const std::scoped_lock lock{threads_mutex_};
        if (stop_.stop_requested())
            return respond(ask_to_repeat(503, "The node is stopping or reopening."));
        start(std::make_unique<Job>(*this, std::move(slot), std::move(request), what, wallet,
                                    std::move(body), std::move(respond)));
    };
    return http::Upload{std::move(receive)};
}

std::optional<api::Response> TableJobs::take_slot(const std::string& caller) {
    const std::scoped_lock lock{callers_mutex_};
    const bool is_stranger = caller == kSlotOfStrangers;
    if (callers_.contains(caller))
        return is_stranger ? ask_to_repeat(503, "The node works on the export of a visitor.")
                           : ask_to_repeat(429, "The node still works on another file of yours.");
    if (!is_stranger && callers_.size() - callers_.count(kSlotOfStrangers) == kSlots)
        return ask_to_repeat(503, "The node works on the files of other members.");
    callers_.insert(caller);
    return std::nullopt;
}

std::optional<api::Response> TableJobs::refuse_action(const api::Caller& caller,
                                                      const std::string& name) {
    const auto view = view_.get();
    const auto& state = view->tip->state;
    const auto owner = caller.wallet ? ledger::find_wallet(state, *caller.wallet) : std::nullopt;
    if (!owner)
        return api::problem(403, "Forbidden",
                            "An import is checked for a wallet. Send its access token.");
    const std::scoped_lock lock{callers_mutex_};
    const auto function =
        contract::is_name(name) ? ledger::find_function(state, name, functions_) : nullptr;
    if (!function) return api::problem(404, "Not Found", "There is no such function.");
    if (auto missing = contract::missing_role(*function, owner->roles))
        return api::refused({base::Fault::missing_role, std::move(*missing)});
    if (const auto valid =
            api::check_receiving_node(base::Json::object(), *function, *owner, *view);
        !valid)
        return api::refused(valid.error());
    return std::nullopt;
}

/// Requires: `threads_mutex_` is locked.
void TableJobs::start(std::unique_ptr<Job> job) {
    threads_.remove_if([](const auto& thread) {
        return thread.wait_for(std::chrono::seconds{0}) == std::future_status::ready;
    });
    threads_.push_back(std::async(
        std::launch::async, [](std::unique_ptr<Job> own) { own->run(); }, std::move(job)));
}

void TableJobs::stop() {
    std::unique_lock lock{threads_mutex_};
    stop_.request_stop();
    const auto threads = std::exchange(threads_, {});  // their destructors wait
    lock.unlock();
}

}  // namespace node
