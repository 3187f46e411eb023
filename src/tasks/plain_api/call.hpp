// SPDX-License-Identifier: Apache-2.0
// The entry of the plain API, which docs/API.md describes.
#pragma once
#include <cstdint>
#include <functional>
#include <string>

#include "api/request.hpp"
#include "api/service_requests.hpp"
#include "base/json.hpp"
#include "client/node.hpp"
#include "ledger/state.hpp"
#include "plain_api/attempt_store.hpp"
#include "plain_api/turns.hpp"

namespace plain_api {

/// What the node gives to one request.
struct Call {
    const api::Request& request;
    /// It has the rights of the caller, and is the only source of records.  Its transport and its
    /// clock throw Refusal when the time of the request is over, or the node stops.
    client::Node node;
    const ledger::State& state;  // for the descriptions of tables and actions
    /// Returns a token of the caller's service account.  Throws Refusal.
    std::function<std::string(std::int64_t seq, const base::Json& sealed_action)> sign;
    /// All requests share these two.  Turns are taken in this order: an idempotency key, a record,
    /// the numbers of a wallet.
    Turns& turns;
    AttemptStore& attempts;

    /// It is empty for the operator.
    [[nodiscard]] std::string wallet() const;
};

/// Waits for blocks, so it needs a thread of its own.  Throws only for a failure of the machine.
api::Response serve(api::PlainRequest what, const Call& call);

}  // namespace plain_api
