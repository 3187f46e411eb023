// SPDX-License-Identifier: Apache-2.0
#include "webhooks/receiver.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <ctime>

#include "base/time_text.hpp"
#include "os/random.hpp"
#include "webhooks/signature.hpp"

namespace webhooks {

using base::Json;

namespace {

constexpr std::chrono::seconds kRetryPauseMax{300};

base::Time time_of_attempt() { return {static_cast<std::int64_t>(std::time(nullptr))}; }

std::string event_body(const char* type, base::Time time, const Json& data) {
    return base::write_json(
        Json::object({{"data", data}, {"timestamp", base::utc_text(time)}, {"type", type}}));
}

}  // namespace

Event event_of(const api::Change& change) {
    const auto& data = change.document;
    return {change.position.text(),
            event_body(data.find("value") != nullptr ? "record.changed" : "record.deleted",
                       {*data.find("time")->integer()}, data)};
}

Event test_event(const Webhook& webhook) {
    return {"test-" + base::hex(os::random_bytes(8)),
            event_body("webhook.test", time_of_attempt(), Json::object({{"name", webhook.name}}))};
}

std::optional<Failure> Receiver::send(const Event& event, const std::stop_token& stop) {
    const auto time = time_of_attempt();
    try {
        const auto reply = connection_.post(
            {"application/json", event.body},
            {"webhook-id: " + event.id, "webhook-timestamp: " + std::to_string(time.seconds),
             "webhook-signature: " + sign(secret_, event.id, time, event.body)},
            stop);
        if (reply.status / 100 == 2) return std::nullopt;
        const char* remark = reply.retry_after_seconds > 0 ? ", and has asked for a pause" : "";
        if (reply.status / 100 == 3) remark = ", and no redirect is followed";
        return Failure{
            fmt::format("The receiver has answered with the status {}{}.", reply.status, remark),
            std::chrono::seconds{std::max(reply.retry_after_seconds, 0)}, reply.status == 410};
    } catch (const http::ConnectionError& error) {
        return Failure{std::string{"No complete answer has arrived: "} + error.what()};
    }
}

std::chrono::seconds pause_after(std::int64_t failures, const Failure& last) {
    const std::chrono::seconds doubled{1 << std::clamp<std::int64_t>(failures - 1, 0, 16)};
    return std::max(std::min(doubled, kRetryPauseMax), last.retry_after);
}

}  // namespace webhooks
