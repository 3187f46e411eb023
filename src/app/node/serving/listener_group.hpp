// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "api/events/event_cursor.hpp"
#include "http/detached_connection.hpp"

namespace node {

/// Listeners of `GET /v1/events` that share a number of slots and a budget of processor time.
///
/// A client is an address or a wallet.  It may use all slots that are free, because it can be a
/// proxy.  If none is free, a new listener displaces the oldest one of the client with the most
/// slots, unless its own client would then have more than that one.
///
/// Any thread may call `has_slot` and `add`.  One thread calls the other functions.
class ListenerGroup {
  public:
    using Time = std::chrono::steady_clock::time_point;
    /// Is asked before each message to a listener.  If it returns false, the stream ends.
    using MayListen = std::function<bool()>;
    static constexpr std::chrono::seconds kHeartbeat{15};    // after the last message
    static constexpr std::chrono::seconds kSendTimeout{30};  // for one batch of events

    /// Requires: `slots` is at least 1.
    explicit ListenerGroup(std::size_t slots) : free_slots_{slots} {}

    [[nodiscard]] bool has_slot(const std::string& client);
    /// Closes the connection if there is no slot.
    void add(const std::string& client, api::EventCursor cursor,
             std::unique_ptr<http::DetachedConnection> connection, MayListen may_listen = nullptr);

    /// Lets `serve` see the listeners that were added.  Update the index afterwards, so that none
    /// of them has seen a newer view.  Returns their number.
    std::size_t begin_round();
    /// The listeners take turns until none can continue, or `budget` has passed.  The next call
    /// begins with the listener whose turn it is.
    void serve(api::EventIndex& index, Time now, std::chrono::milliseconds budget);

  private:
    class Listener;
    using Listeners = std::vector<std::shared_ptr<Listener>>;  // oldest first

    Listeners* find_displaceable(const std::string& client);
    void remove(const std::shared_ptr<Listener>& listener);

    std::deque<std::weak_ptr<Listener>> turns_;
    std::mutex mutex_;  // guards the members below
    std::size_t free_slots_;
    std::map<std::string, Listeners> by_client_;
    std::vector<std::weak_ptr<Listener>> added_;
};

}  // namespace node
