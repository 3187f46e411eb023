// SPDX-License-Identifier: Apache-2.0
// The entry of the plain API, which docs/API.md describes.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "api/request.hpp"
#include "api/service_requests.hpp"
#include "base/json.hpp"
#include "base/latest.hpp"
#include "client/node.hpp"
#include "engine/view.hpp"
#include "ledger/state.hpp"
#include "plain_api/attempt_store.hpp"
#include "plain_api/turns.hpp"

namespace plain_api {

/// As the parameter `at`, it reads changes that are not final too.
inline constexpr std::string_view kNewestBlock = "newest";

/// What the node gives to one request.
struct Call {
    const api::Request& request;
    /// It has the rights of the caller, and is the only source of records.  Its transport and its
    /// clock throw Refusal when the time of the request is over, or the node stops.
    client::Node node;
    const ledger::State& state;               // for the descriptions of tables and actions
    const base::Latest<engine::View>& views;  // to see which blocks are final
    /// Returns a token of the caller's service account.  Throws Refusal.
    std::function<std::string(std::int64_t seq, const base::Json& sealed_action)> sign;
    /// All requests share these two.  Turns are taken in this order: an idempotency key, a record,
    /// the numbers of a wallet.
    Turns& turns;
    AttemptStore& attempts;
    std::optional<base::Height> at = {};  // of the block that is read in place of the newest one

    /// It is empty for the operator.
    [[nodiscard]] std::string wallet() const;
};

/// Waits for blocks, so it needs a thread of its own.  Throws only for a failure of the machine.
api::Response serve(api::PlainRequest what, const Call& call);

}  // namespace plain_api
