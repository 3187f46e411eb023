// SPDX-License-Identifier: Apache-2.0
#include "node/serving/plain_jobs.hpp"

#include <pthread.h>

#include <chrono>
#include <cstdint>
#include <stdexcept>
#include <system_error>
#include <thread>
#include <utility>

#include "api/records/old_blocks.hpp"
#include "api/records/read_notes.hpp"
#include "client/transactions.hpp"
#include "node/serving/table_jobs.hpp"
#include "plain_api/call.hpp"
#include "plain_api/refusal.hpp"
#include "service_accounts/guard.hpp"

namespace node {

/// The transport, the clock and the signer of one request.
class PlainJobs::Job final : public client::Transport, public client::Clock {
  public:
    Job(PlainJobs& jobs, const api::Request& request)
        : jobs_{jobs}, request_{request}, inner_{request} {
        inner_.if_none_match.clear();
    }

    api::Response serve(api::PlainRequest what) {
        return plain_api::serve(what,
                                {request_, client::Node{"this node", std::nullopt, *this, *this},
                                 view_->tip->state, jobs_.parts_.view,
                                 std::bind_front(&Job::sign, this), jobs_.turns_, jobs_.attempts_});
    }

  private:
    static constexpr std::chrono::seconds kTime{25};  // the HTTP server answers 504 after 30 s
    static constexpr std::chrono::milliseconds kPause{50};

    std::string sign(std::int64_t seq, const base::Json& sealed_action) {
        base::Json::Array actions(1, sealed_action);
        const auto view = jobs_.parts_.view.get();
        if (auto refusal = service_accounts::refuse_actions(actions, view->tip->state))
            throw plain_api::Refusal{std::move(*refusal)};
        const auto signer = jobs_.parts_.open_signer(request_.caller);
        if (!signer) throw plain_api::Refusal{signer.error()};
        return client::sign_unique(**signer, view->tip->network, seq, std::move(actions), now());
    }

    void throw_if_ended() const {
        if (jobs_.stop_.stop_requested())
            throw plain_api::Refusal{
                plain_api::ask_to_repeat(503, "The node is stopping or reopening.")};
        if (steady_now() > deadline_)
            throw plain_api::Refusal{plain_api::ask_to_repeat(
                503, "The request has not ended within 25 s. The node is busy, or the table is too "
                     "large to be read at once.")};
    }

    [[nodiscard]] base::Time now() const override { return jobs_.parts_.clock.now(); }
    [[nodiscard]] Instant steady_now() const override { return std::chrono::steady_clock::now(); }
    void sleep_for(Duration duration) override {
        throw_if_ended();
        std::this_thread::sleep_for(duration);
    }

    [[nodiscard]] bool has_caller() const override { return true; }

    http::HttpReply stream(const std::string& /*address*/, const std::string& /*target*/,
                           const http::StreamedRequest& /*request*/) override {
        throw std::logic_error{"The plain API transfers no files."};
    }

    /// Repeats a read while the read model is behind, because a spreadsheet program would not.
    http::HttpReply send(std::string_view method, const std::string& /*address*/,
                         const std::string& target, const http::HttpBody& body) override {
        inner_.set_target(method, target);
        inner_.content_type = body.type;
        inner_.body = body.bytes;
        for (;; sleep_for(kPause)) {
            auto reply = to_client_reply(api::answer_if_readable([this] { return dispatch(); }));
            if (reply.status != 503 || !inner_.is_safe() || steady_now() + kTime / 2 > deadline_)
                return reply;
        }
    }

    /// The log of reads gets the notes only with the answer of the job.  A write answers with what
    /// it has read last.
    api::Response dispatch() {
        auto& shown = *request_.caller.reads;
        if (!request_.is_safe()) shown = {};
        throw_if_ended();
        inner_.caller.reads = std::make_shared<api::ReadNotes>();
        const auto reply =
            wait_for_reply(jobs_.parts_.dispatch, inner_, [this] { throw_if_ended(); });
        if (reply->status == 200) shown.add_all(*inner_.caller.reads);
        return *reply;
    }

    PlainJobs& jobs_;
    const api::Request& request_;
    api::Request inner_;  // has the credential
    const std::shared_ptr<const engine::View> view_ = jobs_.parts_.view.get();
    const Instant deadline_ = std::chrono::steady_clock::now() + kTime;
};

PlainJobs::PlainJobs(Parts parts)
    : parts_{std::move(parts)}, attempts_{parts_.home + "/idempotency", parts_.data_keys} {
    expiry_.start(
        {"idempotency", [this](const std::stop_token&) { return remove_expired_attempts(); }});
}

PlainJobs::~PlainJobs() { stop(); }

void PlainJobs::answer(api::PlainRequest what, const api::Request& request,
                       const http::Respond& respond) {
    using plain_api::ask_to_repeat;
    const std::scoped_lock lock{mutex_};
    auto& slots = slots_of(request);
    if (stop_.stop_requested())
        return respond(ask_to_repeat(503, "The node is stopping or reopening."));
    if (slots.count(request.caller.wallet) == kSlotsPerCaller)
        return respond(ask_to_repeat(429, "Too many of your requests are running at once."));
    if (slots.size() == kSlots)
        return respond(ask_to_repeat(503, "The node works on the requests of other programs."));
    threads_.remove_if([](const auto& thread) {
        return thread.wait_for(std::chrono::seconds{0}) == std::future_status::ready;
    });
    // The future keeps the arguments, so the thread takes the body and the key away from it.
    const auto start = [this, what](api::Request&& given, http::Respond&& send) {
        run(what, api::Request{std::move(given)}, http::Respond{std::move(send)});
    };
    threads_.push_back(std::async(std::launch::async, start, request, respond));
    slots.insert(request.caller.wallet);
}

void PlainJobs::run(api::PlainRequest what, const api::Request& request,
                    const http::Respond& respond) {
    pthread_setname_np(pthread_self(), "plain");
    auto response = api::problem(500, "Internal Server Error", "The node's log says what failed.");
    try {
        response = api::answer_if_readable([&] { return Job{*this, request}.serve(what); });
    } catch (const std::system_error& error) {
        warn(std::string{"A request of the plain API has failed: "} + error.what());
    } catch (const std::exception&) {
        warn("A request of the plain API has failed.");  // the text could quote a value
    }
    {
        const std::scoped_lock lock{mutex_};
        auto& slots = slots_of(request);
        slots.erase(slots.find(request.caller.wallet));
    }
    // A write that has applied must not get an error.
    if (!request.is_safe()) return respond(std::move(response));
    const auto sent = parts_.responses.admit(std::move(response));
    respond(sent ? http::Reply{sent}
                 : plain_api::ask_to_repeat(503, "Other clients are still reading."));
}

PlainJobs::Slots& PlainJobs::slots_of(const api::Request& request) {
    return request.is_safe() ? readers_ : writers_;
}

os::Worker::Pause PlainJobs::remove_expired_attempts() {
    try {
        attempts_.remove_expired(parts_.clock.now());
    } catch (const std::system_error& error) {
        warn(std::string{"Cannot remove old idempotency keys: "} + error.what());
    }
    return {{}, std::chrono::hours{1}};
}

void PlainJobs::warn(const std::string& text) const {
    parts_.log.write("api", text, base::Json::object(), logging::Level::warning);
}

void PlainJobs::stop() {
    expiry_.stop();
    std::unique_lock lock{mutex_};
    stop_.request_stop();
    const auto threads = std::exchange(threads_, {});  // their destructors wait
    lock.unlock();
}

}  // namespace node
