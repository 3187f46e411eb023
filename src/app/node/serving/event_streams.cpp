// SPDX-License-Identifier: Apache-2.0
#include "node/serving/event_streams.hpp"

#include <pthread.h>
#include <sys/resource.h>

#include <algorithm>
#include <utility>

#include "api/status/status.hpp"
#include "http/addresses.hpp"

namespace node {

namespace {

constexpr std::chrono::milliseconds kPauseBetweenRounds{100};
constexpr std::chrono::seconds kPauseBetweenStatuses{1};
constexpr std::chrono::milliseconds kGroupBudget{20};  // in each round

/// The swarm has already raised the limit of file descriptors if the system allows that.
rlim_t count_spare_descriptors() {
    constexpr rlim_t kReserved = 2'048;  // for peers, other requests and files
    rlimit limit{};
    ::getrlimit(RLIMIT_NOFILE, &limit);
    return limit.rlim_cur - std::min(limit.rlim_cur, kReserved);
}

std::size_t count_slots_for_strangers() {
    return std::clamp<rlim_t>(count_spare_descriptors() / 2, 16, 1'024);
}

std::size_t count_slots_for_signed_in() {
    const auto spare = count_spare_descriptors();
    return std::clamp<rlim_t>(spare - std::min<rlim_t>(spare, count_slots_for_strangers()), 16,
                              4'096);
}

/// Returns the name under which the slots of this caller are counted.
std::string listener_client(const api::Request& http) {
    if (http.caller.has_api_key) return "api.key";
    return http.caller.wallet ? base::text(*http.caller.wallet) : http::address_group(http.client);
}

api::Response too_many_listeners(bool is_signed_in) {
    auto response = api::problem(
        503, "Service Unavailable",
        std::string{"Too many clients listen to the events of this node. "} +
            (is_signed_in ? "Close other streams" : "Sign in") + ", or try again later.");
    response.headers.emplace_back("Retry-After", "5");
    return response;
}

}  // namespace

EventStreams::EventStreams(const base::Latest<engine::View>& view,
                           const base::Latest<api::NodeInfo>& info,
                           std::function<std::uint64_t()> attention)
    : view_{view},
      info_{info},
      attention_{std::move(attention)},
      signed_in_{count_slots_for_signed_in()},
      strangers_{count_slots_for_strangers()},
      thread_{[this](const std::stop_token& stop) { run(stop); }} {}

http::Reply EventStreams::open(const api::Request& http, api::EventRequest request,
                               ListenerGroup::MayListen may_listen) {
    const bool is_signed_in = http.caller.has_api_key || http.caller.wallet;
    auto* group = is_signed_in ? &signed_in_ : &strangers_;
    const auto client = listener_client(http);
    if (!group->has_slot(client)) return too_many_listeners(is_signed_in);
    // The position is fixed before the header is sent.  So a client that reads records after the
    // header misses no change.
    const api::EventCursor cursor{std::move(request), *view_.get(), attention_()};
    // Without X-Accel-Buffering, nginx would delay the events.
    api::Response header{
        200, "text/event-stream", "", {{"Cache-Control", "no-store"}, {"X-Accel-Buffering", "no"}}};
    return {std::move(header), [=](std::unique_ptr<http::DetachedConnection> connection) {
                group->add(client, cursor, std::move(connection), may_listen);
            }};
}

void EventStreams::run(const std::stop_token& stop) {
    pthread_setname_np(pthread_self(), "events");
    api::EventIndex index;
    std::chrono::steady_clock::time_point next_status;
    while (!stop.stop_requested()) {
        const bool has_new = signed_in_.begin_round() + strangers_.begin_round() > 0;
        index.update(view_.get(), attention_());
        const auto now = std::chrono::steady_clock::now();
        const bool is_due = now >= next_status;
        if (is_due) next_status = now + kPauseBetweenStatuses;
        if (const auto info = info_.get(); info != nullptr && (is_due || has_new))
            index.set_status(base::write_json(api::summarise_status(index.view(), *info)), is_due);
        else
            index.set_status(index.status(), false);
        signed_in_.serve(index, now, kGroupBudget);
        strangers_.serve(index, now, kGroupBudget);
        std::this_thread::sleep_for(kPauseBetweenRounds);
    }
}

}  // namespace node
