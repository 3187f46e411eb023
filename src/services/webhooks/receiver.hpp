// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <optional>
#include <stop_token>
#include <string>

#include "http/outside_request.hpp"
#include "webhooks/webhook_files.hpp"

namespace webhooks {

struct Event {
    std::string id;
    std::string body;
};
Event event_of(const api::Change& change);
/// Returns an event of the type `webhook.test`, with a new id.
Event test_event(const Webhook& webhook);

/// Why a receiver has not accepted an event.
struct Failure {
    std::string reason;                     // has no text of the receiver, and not its address
    std::chrono::seconds retry_after = {};  // for which it has asked
    bool is_gone = false;                   // it wants no more requests
};

/// The connection to the address of a webhook.
class Receiver {
  public:
    explicit Receiver(const Webhook& webhook) : secret_{webhook.secret}, connection_{webhook.url} {}

    /// Signs and sends the event once.  Ends soon after a stop.
    std::optional<Failure> send(const Event& event, const std::stop_token& stop);

  private:
    std::string secret_;
    http::OutsideConnection connection_;
};

/// Returns how long to wait after this number of failures in a row.
std::chrono::seconds pause_after(std::int64_t failures, const Failure& last);

}  // namespace webhooks
