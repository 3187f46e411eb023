// SPDX-License-Identifier: Apache-2.0
#include "test_node/local_api.hpp"

#include <gtest/gtest.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <functional>
#include <future>
#include <mutex>
#include <stdexcept>
#include <thread>
#include <utility>

#include "api/records/transaction_wait.hpp"
#include "base/loose_json.hpp"
#include "http/detached_connection.hpp"
#include "http/http_server.hpp"
#include "http/http_tls.hpp"
#include "inbox/mark.hpp"
#include "os/file.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"
#include "tests/keys/test_keys.hpp"

namespace test_node {

namespace {

constexpr std::chrono::milliseconds kWaitStep{100};

/// As for any http::Respond, only the first call counts.
http::Respond respond_to(std::promise<http::Reply> promise) {
    return [shared = std::make_shared<std::promise<http::Reply>>(std::move(promise)),
            once = std::make_shared<std::once_flag>()](http::Reply reply) {
        std::call_once(*once, [&] { shared->set_value(std::move(reply)); });
    };
}

bool has_marked_token(const api::Request& request) {
    if (request.route.policy().subject != api::Subject::batch)
        return inbox::find_mark(request.body).has_value();
    const auto body = base::parse_json(request.body).value_or(base::Json{});
    return std::ranges::any_of(base::loose::list_texts(body, "transactions"),
                               [](const auto& text) { return inbox::find_mark(text).has_value(); });
}

api::Response read_stream(const http::Reply& reply, bool has_status) {
    constexpr std::size_t kPieceBytes = 64 << 10;
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
        os::throw_errno("Cannot create a pair of sockets");
    const os::File own_end{ends[0]};
    reply.take_over()(std::make_unique<http::DetachedConnection>(ends[1], nullptr));
    auto response = *reply;
    while (os::read_some(own_end, kPieceBytes, response.body))
        if (response.type == "text/event-stream" && response.body.ends_with("\n\n") &&
            (!has_status || response.body.contains("event: status\n")))
            break;
    return response;
}

AnswerObserver& answer_observer() {
    static AnswerObserver observer;
    return observer;
}

}  // namespace

LocalApi::LocalApi(const std::string& home, const chain::Chain& first_blocks, jose::Signer& key)
    : acceptances_{std::make_shared<node::AcceptanceFile>(home, log_)},
      host_{first_blocks, key, std::bind_front(&LocalApi::publish, this)} {
    auto info = std::make_shared<api::NodeInfo>();
    info->alone = true;
    info->started = host_.now();
    info->task = api::NodeInfo::Task::mine;
    info->wallet = base::text(key.key().id());
    info_.set(std::move(info));
    // Without this file, the first login would generate a key.
    os::write_file(home + "/sessions.key", test_keys::private_der("grace"), 0600);
    lists_.emplace(home + "/read_model.db", view(),
                   [](const std::string& warning) { ADD_FAILURE() << warning; });
    entries_.emplace(inbox::NodeAccess{home, host_.data_keys(), view_, info_, log_});
    dispatcher_.emplace(node::ApiOptions{.address = "127.0.0.1",
                                         .home = home,
                                         .api_key = os::random_bytes(32),
                                         .origins = {kOrigin},
                                         .lists = &*lists_,
                                         .data_keys = host_.data_keys(),
                                         .entries = &*entries_,
                                         .clock = &host_},
                        host_.queue(), view_, info_, metrics_, log_, heartbeat_);
}

LocalApi::~LocalApi() {
    dispatcher_->stop();
    dispatcher_.reset();  // it uses the clock and the queue of the host
}

void LocalApi::publish(std::shared_ptr<const engine::View> next) {
    next = node::add_acceptances(*next, acceptances_);
    if (lists_) lists_->follow(next);
    view_.set(std::move(next));
    if (dispatcher_) dispatcher_->update_waits();
}

/// A client would wait for the read model on the clock of the test.  The load of the machine would
/// then change the times and the heights of blocks.
void observe_answers(AnswerObserver observer) { answer_observer() = std::move(observer); }

api::Response LocalApi::answer(const api::Request& request) {
    constexpr int kAttemptsMax = 60;
    const auto height = view()->tip->height();
    if (request.route.policy().subject == api::Subject::dry_run) {
        const auto body = base::parse_json(request.body).value_or(base::Json{});
        tried_actions_ +=
            std::ssize(base::loose::items_or_none(base::loose::member_or_null(body, "actions")));
    }
    if (request.path == "/v1/status") {  // A real node does this with each tick.
        auto info = std::make_shared<api::NodeInfo>(*info_.get());
        dispatcher_->describe(*info);
        info_.set(std::move(info));
    }
    for (int attempt = 1;; ++attempt) {
        auto response = answer_once(request);
        if (response.status != 503 || !response.body.contains("read model") ||
            attempt == kAttemptsMax) {
            if (answer_observer()) answer_observer()(height, request, response);
            return response;
        }
        std::this_thread::sleep_for(kWaitStep);
    }
}

api::Response LocalApi::answer_once(api::Request request) {
    const auto wait = api::parse_wait(request).value_or(std::nullopt);
    const auto deadline = host_.steady_now() + std::chrono::seconds{wait ? wait->seconds : 0};
    const auto sleep_until = [&](const auto& is_over) {
        while (host_.steady_now() < deadline && !is_over()) host_.sleep_for(kWaitStep);
    };
    if (wait && wait->id) {
        sleep_until([&] { return api::is_wait_over(*view(), *wait->id, wait->goal); });
        request.query.insert(0, "timeout=0&");  // the dispatcher would wait in real time
    }
    const bool job_submits = request.audience() == api::Audience::programs && !request.is_safe();
    const bool inbox_submits = has_marked_token(request);
    const bool has_status = request.query.contains("status=true");
    std::promise<http::Reply> promise;
    auto future = promise.get_future();
    dispatch(std::move(request), respond_to(std::move(promise)));
    if (job_submits) run_for_job(future);
    while (inbox_submits && !host_.owes_answer() && (!wait || host_.is_idle()) &&
           future.wait_for(std::chrono::milliseconds{1}) != std::future_status::ready)
        host_.run();
    host_.run();
    while (host_.owes_answer()) host_.sleep_for(kWaitStep);
    if (wait && !wait->id)
        sleep_until(
            [&] { return future.wait_for(std::chrono::seconds{0}) == std::future_status::ready; });
    auto reply = future.get();
    if (reply.take_over()) return read_stream(reply, has_status);
    if (reply.streamed().read_next)
        throw std::logic_error{"The node of a unit test cannot send a file."};
    reply.finish();
    auto response = *reply;
    for (const auto& header : reply.own_headers()) response.headers.push_back(header);
    return response;
}

/// The job has a thread of its own.  The clock advances only while the engine has work, so the
/// speed of that thread does not change the times of blocks.
void LocalApi::run_for_job(const std::future<http::Reply>& reply) {
    while (reply.wait_for(std::chrono::milliseconds{1}) != std::future_status::ready) {
        host_.run();
        while (host_.owes_answer() || !host_.is_idle()) host_.sleep_for(kWaitStep);
    }
}

void LocalApi::dispatch(api::Request request, const http::Respond& respond) {
    heartbeat_.beat();
    if (request.body.size() <= api::kHttpBodyBytesMax) return dispatcher_->handle(request, respond);
    auto body = std::exchange(request.body, {});
    auto upload = dispatcher_->accept_upload(request, body.size());
    if (!upload) return respond(std::move(upload.error()));
    upload->receive(std::move(body), respond);
}

}  // namespace test_node
